/** What each column of a spreadsheet means. */
import { SETTINGS, type Setting, USUAL_LABELS } from "./host.ts";
import { isSecretName } from "../../model/inventory/secret-patterns.ts";

export type Column =
  /** With `isAddress`, the name is also the address of a row that has no other. */
  | { readonly kind: "field"; readonly name: Setting | "name"; readonly isAddress?: boolean }
  | { readonly kind: "label" | "var" | "secret" | "unknown" | "ignore"; readonly name: string };

export const COLUMN_FORMS = `name, ${SETTINGS.join(", ")}, label.KEY, var.NAME or ignore`;

const NAME = /^(?:device|(?:device)?name)$/u;
const ADDRESS = /^(?:mgmt|management|primary)?(?:ip(?:v?[46])?(?:address)?|address)$/u;
const HOST = /^host(?:name)?$/u;

/** Other headers for labels. A column with the label's own name is preferred. */
const LABEL_ALIASES: ReadonlyMap<string, string> = new Map([
  ["status", "status"],
  ["manufacturer", "vendor"],
]);

/** Of several columns with one meaning, a row uses the filled one with the lowest rank. Equal ranks conflict. */
export function rankOf(header: string, mapped: ReadonlyMap<string, string>): number {
  const key = headerKey(header);
  if (mapped.has(key)) return 0;
  if (ADDRESS.test(key)) return key.includes("4") ? 2 : key.includes("6") ? 3 : 1;
  return LABEL_ALIASES.has(key) ? 2 : 1;
}

/** A label by its header alone: nobody has asked for it with `label.KEY`. */
export function isUsualLabel(header: string, mapped: ReadonlyMap<string, string>): boolean {
  const key = headerKey(header);
  return !mapped.has(key) && (USUAL_LABELS.includes(key) || LABEL_ALIASES.has(key));
}

/** Case, spaces and punctuation do not matter in a header. */
export function headerKey(header: string): string {
  return header.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");
}

/** `mapped` gives some headers another meaning, by `headerKey`. */
export function columnsOf(given: readonly string[], mapped: ReadonlyMap<string, string>): readonly Column[] {
  const headers = given.map((header) => mapped.get(headerKey(header)) ?? header);
  const keys = headers.map(headerKey);
  const addresses = given.map((header, at) => (ADDRESS.test(keys[at] ?? "") ? headerKey(header) : ""));
  const nameAt = nameIndex(keys) ?? nameIndex(addresses);
  const hasAddress = keys.some((key) => ADDRESS.test(key));
  return headers.map((header, at): Column => {
    if (at === nameAt) return { kind: "field", name: "name", isAddress: addresses[at] !== "" };
    const isAddress = HOST.test(headerKey(header)) && !hasAddress;
    return isAddress ? { kind: "field", name: "address" } : columnOf(header);
  });
}

function nameIndex(keys: readonly string[]): number | undefined {
  return [NAME, /^hostname$/u, HOST].map((pattern) => keys.findIndex((key) => pattern.test(key))).find((at) => at >= 0);
}

export function columnOf(header: string): Column {
  const key = headerKey(header);
  const [, kind, name] = /^(label|var)s?\s*[.:]\s*(.+)$/iu.exec(header) ?? [];
  if (name !== undefined) return { kind: kind?.toLowerCase() === "var" ? "var" : "label", name };
  if (NAME.test(key)) return { kind: "field", name: "name" };
  const setting = ADDRESS.test(key)
    ? "address"
    : key === "protocol"
      ? "provider"
      : SETTINGS.find((each) => headerKey(each) === key);
  if (setting !== undefined) return { kind: "field", name: setting };
  if (USUAL_LABELS.includes(key) || LABEL_ALIASES.has(key))
    return { kind: "label", name: LABEL_ALIASES.get(key) ?? key };
  if (key === "" || key === "ignore") return { kind: "ignore", name: header };
  return { kind: isSecretName(header) ? "secret" : "unknown", name: header };
}
