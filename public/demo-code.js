// @ts-check
/**
 * Keeps the code in the demo authenticator panel up to date. The server lists the next few codes in the attribute
 * `data-upcoming`. The element with that attribute contains a countdown to the next code, and a link to reload the page
 * once all listed codes have expired.
 */

/** @param {Element} status */
function start(status) {
  const panel = status.closest(".demo-panel");
  const digits = panel?.querySelector(".digits");
  const button = panel?.querySelector("button");
  const countdown = status.querySelector("[data-left]");
  const reload = status.querySelector("a");
  if (!digits || !button || !countdown || !reload) return;
  const upcoming = (status.getAttribute("data-upcoming") ?? "").split(" ");
  const periodMs = Number(countdown.getAttribute("data-again")) * 1000;
  // Use `Date.now()` rather than `performance.now()`, because it keeps running while the computer sleeps.
  const firstChange = Date.now() + Number(countdown.getAttribute("data-left")) * 1000;
  let shown = "";

  const update = () => {
    const index = Math.floor((Date.now() - firstChange) / periodMs);
    const code = upcoming[index];
    if (code && code !== shown) {
      shown = code;
      button.value = code;
      button.disabled = false;
      panel?.querySelector(".pill")?.remove();
      digits.textContent = `${code.slice(0, code.length / 2)}\u00a0${code.slice(code.length / 2)}`;
    }
    const hasRunOut = index >= upcoming.length;
    button.hidden = hasRunOut;
    reload.hidden = !hasRunOut;
    // A timer stops while the computer sleeps, so look at the clock every second.
    if (!hasRunOut) setTimeout(update, Math.min(1000, firstChange + (index + 1) * periodMs - Date.now()));
  };
  update();
}

for (const status of document.querySelectorAll("[data-upcoming]")) start(status);
