// @ts-check
/**
 * Download and print buttons. They are hidden in the page and shown here. The browser makes the file from the lines in
 * the page (`data-line`), so that a secret that is shown once is also sent only once.
 */

/**
 * Returns a text file with one line for each entry and an empty line between groups.
 * @param {{ text: string, group: unknown }[]} lines
 */
export function file(lines) {
  const out = [];
  let before;
  for (const { text, group } of lines) {
    if (out.length > 0 && group !== before) out.push("");
    out.push(text.replace(/\s+/gu, " ").trim());
    before = group;
  }
  return `${out.join("\r\n")}\r\n`;
}

/** @param {string} name @param {string} text */
function download(name, text) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([text], { type: "text/plain;charset=utf-8" }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 1000);
}

/** @param {Element} source */
function linesOf(source) {
  const lines = [...source.querySelectorAll("[data-line]")];
  return lines.map((line) => ({ text: line.textContent ?? "", group: line.closest("ol, ul") ?? line.parentElement }));
}

function start() {
  for (const root of document.querySelectorAll("[data-download]")) {
    const source = document.getElementById(root.getAttribute("data-of") ?? "");
    if (!source) continue;
    root.querySelector("button")?.addEventListener("click", () => {
      download(root.getAttribute("data-download") ?? "", file(linesOf(source)));
    });
    root.removeAttribute("hidden");
  }
  for (const root of document.querySelectorAll("[data-print]")) {
    root.querySelector("button")?.addEventListener("click", () => print());
    root.removeAttribute("hidden");
  }
}

if (typeof document !== "undefined") start();
