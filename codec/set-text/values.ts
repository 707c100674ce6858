/** Values as words, in both directions. */
import type { LeafListSchema, LeafSchema } from "../../model/schema.ts";
import type { Result } from "../../model/diagnostic.ts";
import { localName } from "../../model/path.ts";
import { type Value, displayValue } from "../../model/value.ts";
import { keyReader } from "../path/key-text.ts";
import { storedSpelling } from "./junos-spellings.ts";
import type { SetSyntax, Vendor } from "./syntax.ts";

type Valued = LeafSchema | LeafListSchema;

const BARE_WORD = /^(?!\/$|\.\.$)[\w./:@+-]+$/u;

export function readValue({ schema, vendor }: SetSyntax, leaf: Valued, word: string): Result<Value> {
  return keyReader(schema, { kind: "modules-or-alone" })(leaf, vendor === "junos" ? storedSpelling(leaf, word) : word);
}

/** An identity has its module only where its name is ambiguous. A secret that is redacted is its fingerprint. */
export function valueText(syntax: SetSyntax, leaf: Valued, value: Value): string {
  if (value.kind === "sealed" || value.type !== "identityref") return displayValue(value);
  const short = readValue(syntax, leaf, localName(value.text));
  return short.kind === "ok" && displayValue(short.value) === value.text ? localName(value.text) : value.text;
}

export function asWord(vendor: Vendor, text: string): string {
  return BARE_WORD.test(text) ? text : quoted(vendor, text);
}

/** Junos keeps the backslashes of a regular expression, so they are doubled only before a quote. */
export function quoted(vendor: Vendor, text: string): string {
  if (vendor === "srlinux") return `"${text.replace(/["\\]/gu, "\\$&")}"`;
  const escaped = text.replace(/\\+"?|"/gu, (run: string, at: number) => {
    if (run.endsWith('"')) return `${run.slice(0, -1).repeat(2)}\\"`;
    return at + run.length === text.length ? run.repeat(2) : run;
  });
  return `"${escaped}"`;
}

/** The inverse of `quoted`, for the text between the quotes. */
export function unescaped(vendor: Vendor, text: string): string {
  if (vendor === "srlinux") return text.replace(/\\(["'\\n])/gu, (_, char: string) => (char === "n" ? "\n" : char));
  return text.replace(/\\+"?/gu, (run: string, at: number) => {
    if (run.endsWith('"')) return `${"\\".repeat(run.length / 2 - 1)}"`;
    return at + run.length === text.length ? "\\".repeat(run.length / 2) : run;
  });
}
