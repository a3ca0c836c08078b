// @ts-check
/**
 * Reloads a page that follows a job, such as an import. Unlike a `Refresh` header, it waits while the menu is open, and
 * while the portal does not answer, because the browser's error page would never reload itself.
 */

/** The time between two attempts, in milliseconds. */
const INTERVAL = 2000;

let isLeaving = false;
document.addEventListener("submit", () => (isLeaving = true));

async function reloadIfPossible() {
  // A redirect is not followed, because its target would use up the message with the job's result.
  const response = await fetch(location.href, { redirect: "manual" }).catch(() => null);
  if (isLeaving) return;
  if (response && response.status < 500 && !document.querySelector(".sidebar-menu[open], .account-menu[open]"))
    location.reload();
  else setTimeout(() => void reloadIfPossible(), INTERVAL);
}

setTimeout(() => void reloadIfPossible(), INTERVAL);

export {};
