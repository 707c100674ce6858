/**
 * Form data is JSON, but a parameter may be an integer above 2^53 or have a spelling such as `0x8100`. Such a scalar is
 * kept as its YAML text behind a mark. The marks are unpaired surrogates, which no stored document contains.
 */
import { type PositionedValue, usualSpelling } from "../../../../codec/yaml/positioned-value.ts";
import { readYamlDocument } from "../../../../codec/yaml/read-yaml.ts";
import { Verbatim, entriesOf, fieldText } from "../../../../services/discovery/document-text.ts";
import { type FieldPath, mapScalars } from "../../../../services/review/parameter-secrets.ts";

const EXACT = "\ud800";
const UNREADABLE = "\ud801";

function marked(value: unknown, mark: string): string | undefined {
  return typeof value === "string" && value.startsWith(mark) && !value.isWellFormed() ? value.slice(1) : undefined;
}

export function isExact(value: unknown): boolean {
  return marked(value, EXACT) !== undefined;
}

export function formValue(data: PositionedValue): unknown {
  if (data.kind === "sequence") return data.items.map(formValue);
  if (data.kind === "map") return Object.fromEntries(data.entries.map(({ key, value }) => [key, formValue(value)]));
  const { value, written } = data;
  if (written !== undefined) return EXACT + written;
  if (typeof value !== "bigint") return value;
  return Number.isSafeInteger(Number(value)) ? Number(value) : EXACT + String(value);
}

/** Text that is no integer stays a string, which the validator reports. */
export function integerValue(text: string): unknown {
  if (!/^(?:[-+]?\d+|0x[\da-fA-F]+|0o[0-7]+)$/u.test(text)) return text;
  return Number.isSafeInteger(Number(text)) && String(Number(text)) === text ? Number(text) : EXACT + text;
}

export function scalarText(value: unknown): string {
  if (typeof value === "string") return marked(value, EXACT) ?? value;
  return value === undefined || value === null ? "" : JSON.stringify(value);
}

export function yamlValue(text: string): unknown {
  if (text.trim() === "") return undefined;
  const read = readYamlDocument("value", text);
  return read.kind === "ok" ? formValue(read.value) : UNREADABLE + text;
}

export function yamlText(value: unknown): string {
  if (value === undefined || value === null) return "";
  const field = fieldText("v", writtenValue(value)).slice("v:".length, -1);
  return (
    marked(value, UNREADABLE) ?? (field.startsWith("\n") ? field.replaceAll("\n  ", "\n").slice(1) : field.slice(1))
  );
}

/** The fields whose text is not YAML. */
export function unreadablePaths(value: unknown, path: FieldPath = []): readonly FieldPath[] {
  if (marked(value, UNREADABLE) !== undefined) return [path];
  return entriesOf(value).flatMap(([key, each]) => unreadablePaths(each, [...path, key]));
}

/** For `fieldText`. */
export function writtenValue(value: unknown): unknown {
  return mapScalars(value, (scalar) => {
    const text = marked(scalar, EXACT);
    return text === undefined ? scalar : new Verbatim(text);
  });
}

/** For a JSON Schema check, which rounds large integers as the server's does. */
export function checkedValue(value: unknown): unknown {
  return mapScalars(value, (scalar) => {
    const text = marked(scalar, EXACT);
    if (text === undefined) return scalar;
    const usual = usualSpelling(text);
    return usual === "true" || usual === "false" ? usual === "true" : Number(usual);
  });
}
