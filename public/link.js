// @ts-check
/**
 * Posts the secret link with which this page was opened, so that the server can show what the link is for.
 *
 * The link's ticket follows the `#`, which keeps it out of the logs of proxies, but also hides it from the server.
 * Mail scanners run this script too, so posting a link never uses it up.
 */

/**
 * Returns whether the server will find a ticket in a link, whose `=` a mail filter may have encoded.
 * @param {string} link
 */
export const hasTicket = (link) => /ticket(?:=|%3[Dd])/u.test(link);

function postLink() {
  const { href, pathname } = location;
  if (!hasTicket(href)) return;
  // Take the ticket out of the address bar, and so out of the tab's history and the `Referer` header.
  history.replaceState(null, "", location.origin + pathname);

  const form = Object.assign(document.createElement("form"), { method: "post", action: "/forms/link" });
  for (const [name, value] of Object.entries({ page: pathname, link: href }))
    form.append(Object.assign(document.createElement("input"), { type: "hidden", name, value }));
  document.body.append(form);
  form.submit();
}

if (typeof document !== "undefined") {
  postLink();
  // The browser does not load the page again if somebody enters a link that differs only after the `#`.
  addEventListener("hashchange", postLink);
}
