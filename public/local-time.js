// @ts-check
/** Shows dates and times of day in the viewer's time zone. The page has them in UTC, for browsers without scripts. */

/**
 * Returns the time of day, with the date if it is not today, and with the year if it is not this year.
 * @param {Date} date
 * @param {Date} now
 * @param {string} [zone] an IANA name; by default the viewer's time zone
 * @param {string} [locale] by default the viewer's
 */
export function formatTime(date, now, zone, locale) {
  const day = new Intl.DateTimeFormat("en-CA", { dateStyle: "short", timeZone: zone });
  /** @type {Intl.DateTimeFormatOptions} */
  const options = { hour: "2-digit", minute: "2-digit", timeZone: zone };
  if (day.format(date) !== day.format(now)) {
    options.day = "numeric";
    options.month = "short";
    if (year(date, zone) !== year(now, zone)) options.year = "numeric";
  }
  return new Intl.DateTimeFormat(locale, options).format(date);
}

/**
 * Returns a date without a time.
 * @param {Date} date
 * @param {string} [zone] an IANA name; by default the viewer's time zone
 * @param {string} [locale] by default the viewer's
 */
export function formatDate(date, zone, locale) {
  return new Intl.DateTimeFormat(locale, { dateStyle: "long", timeZone: zone }).format(date);
}

/** @param {Date} date @param {string} [zone] */
function year(date, zone) {
  return new Intl.DateTimeFormat("en-CA", { year: "numeric", timeZone: zone }).format(date);
}

/** Returns the viewer's variant of the page's language if there is one, so that a British reader sees British times. */
function locale() {
  const page = document.documentElement.lang;
  return navigator.languages.find((tag) => tag.split("-")[0] === page) ?? page;
}

function start() {
  for (const time of document.querySelectorAll("time[data-local]")) {
    const date = new Date(time.getAttribute("datetime") ?? "");
    if (Number.isNaN(date.getTime())) continue;
    if (time.getAttribute("data-local") === "date") {
      time.textContent = formatDate(date, undefined, locale());
    } else {
      time.setAttribute("title", time.textContent ?? "");
      time.textContent = formatTime(date, new Date(), undefined, locale());
    }
  }
}

if (typeof document !== "undefined") start();
