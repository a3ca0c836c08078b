import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import java.util.logging.LogManager;
import org.apache.catalina.startup.Tomcat;

/** Reports in the header Area which servlet Tomcat routes a request to. The argument is the port. */
public class PathServer {
    public static void main(String[] args) throws Exception {
        LogManager.getLogManager().reset();
        var tomcat = new Tomcat();
        tomcat.setPort(Integer.parseInt(args[0]));
        tomcat.getConnector().setProperty("address", "127.0.0.1");
        var context = tomcat.addContext("", null);
        Map.of("admin", "/admin/*", "public", "/public/*", "other", "/").forEach((area, pattern) -> {
            Tomcat.addServlet(context, area, new HttpServlet() {
                @Override
                protected void doGet(HttpServletRequest request, HttpServletResponse response) {
                    response.setHeader("Area", area);
                }
            });
            context.addServletMappingDecoded(pattern, area);
        });
        tomcat.start();
        tomcat.getServer().await();
    }
}
