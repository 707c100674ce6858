/** The HTML of reports. */
import { visibleText } from "../../model/visible-text.ts";

export interface Html {
  readonly markup: string;
}

type Part = string | number | Html | readonly Html[];

/** A template tag that escapes every string, in text and in quoted attributes. */
export function html(literals: TemplateStringsArray, ...parts: readonly Part[]): Html {
  return { markup: literals.map((literal, index) => literal + markupOf(parts[index] ?? "")).join("") };
}

function markupOf(part: Part): string {
  if (typeof part === "object") return "markup" in part ? part.markup : part.map(markupOf).join("");
  return visibleText(String(part)).replace(/[&<>"']/gu, (character) => `&#${String(character.charCodeAt(0))};`);
}

const HEAD = html`<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<style>
body { font: 14px/1.45 system-ui, sans-serif; color: #1b1f24; background: #fff; max-width: 70rem; margin: 2rem auto; padding: 0 1rem; overflow-wrap: anywhere; }
h2 { margin: 2rem 0 .4rem; border-bottom: 1px solid #888; break-after: avoid; }
table { border-collapse: collapse; width: 100%; margin: .8rem 0; }
caption { text-align: left; font-weight: 600; }
th, td { border: 1px solid #bbb; padding: .3rem .5rem; text-align: left; vertical-align: top; }
th { background: #f0f1f3; overflow-wrap: normal; }
td:first-child { min-width: 6rem; }
tr { break-inside: avoid; }
td p { margin: 0; }
dl { display: grid; grid-template-columns: max-content 1fr; gap: .1rem 1rem; }
dt { font-weight: 600; }
dd { margin: 0; }
code { font: 12.5px ui-monospace, monospace; white-space: pre-wrap; }
.verdict { font-size: 1.2rem; font-weight: 600; }
.fail { color: #a40e26; font-weight: 600; }
.unknown { color: #7a4b00; font-weight: 600; }
.pass { color: #116329; }
@media print { body { font-size: 10pt; max-width: none; margin: 0; } a { color: inherit; text-decoration: none; } }
</style>`;

/** One printable page without scripts or external resources. */
export function page(title: string, content: Html): string {
  return html`<!doctype html>
<html lang="en">
<head>
${HEAD}
<title>${title}</title>
</head>
<body>
<main>
${content}
</main>
</body>
</html>
`.markup;
}

export function table(caption: string, head: readonly string[], rows: readonly Html[]): Html {
  if (rows.length === 0) return html``;
  return html`<table><caption>${caption}</caption>
<thead><tr>${head.map((title) => html`<th scope="col">${title}</th>`)}</tr></thead>
<tbody>${rows}</tbody></table>`;
}

export function row(cells: readonly (Html | string | number)[]): Html {
  return html`<tr>${cells.map((cell) => html`<td>${cell}</td>`)}</tr>\n`;
}
