"""A mail server on 127.0.0.1 that accepts every sender: smtp.py PORT

Goes to the background once it listens, and prints its process ID and its port.
"""

import contextlib
import os
import socketserver
import sys


class Connection(socketserver.StreamRequestHandler):
    def handle(self):
        with contextlib.suppress(ConnectionError):
            self.wfile.write(b"220 mail.example.org\r\n")
            for _ in self.rfile:
                self.wfile.write(b"250 ok\r\n")


socketserver.ThreadingTCPServer.allow_reuse_address = True
server = socketserver.ThreadingTCPServer(("127.0.0.1", int(sys.argv[1])), Connection)
if child := os.fork():
    print(child, server.server_address[1])
else:
    # The caller reads until the output is closed.
    os.close(sys.stdout.fileno())
    server.serve_forever()
