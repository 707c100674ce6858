import { stringify } from "csv-stringify/sync";

/** Spreadsheets also run a formula after leading blanks, and in full-width characters. */
const FORMULA = /^[\t\r\n]|^[\s\p{Cc}\p{Cf}]*[=+\-@\uFF1D\uFF0B\uFF0D\uFF20]/u;
const NEGATIVE_NUMBER = /^-\d+(?:\.\d+)?$/u;

/** RFC 4180 with LF line ends. A cell that a spreadsheet would run gets a leading `'`. */
export function csv(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const asText = (cell: string): string => (FORMULA.test(cell) && !NEGATIVE_NUMBER.test(cell) ? `'${cell}` : cell);
  // Some locales split at a semicolon or tab, which would start a new cell.
  return stringify(
    [head, ...rows].map((row) => row.map(asText)),
    { quoted_match: /[;\t\r]/u },
  );
}
