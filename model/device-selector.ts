/** Device selectors: comma-separated terms that must all hold, such as `role=leaf,site in (ams,fra)`, or a list of names. */
import { LABEL_KEY, LABEL_VALUE, type Labels } from "./device-metadata.ts";
import { type Result, failure, ok } from "./diagnostic.ts";
import { wildcardTest } from "./wildcard.ts";

export interface SelectableDevice {
  readonly name: string;
  readonly labels?: Labels | undefined;
}

interface Term {
  /** Undefined: the device's name. */
  readonly label: string | undefined;
  /** As written. Two terms are compared by their JSON, which shows nothing of the next two fields. */
  readonly patterns: readonly string[];
  readonly values: ReadonlySet<string>;
  readonly wildcards: readonly ((value: string) => boolean)[];
  readonly isNegated: boolean;
}

export type SelectorDiagnosticCode = "selector-syntax" | "selector-empty" | "selector-label" | "selector-limit";

const NAME = /^[A-Za-z0-9][\w.-]*$/u;
const MAX_LENGTH = 4096;
const SHOWN_VALUES = 12;
const MAX_COMPARISONS = 5_000_000;
const KEPT_CHARACTERS = 500_000;

/** Most callers apply a selector to one device at a time. */
const parsed = { byText: new Map<string, Result<readonly Term[]>>(), characters: 0 };

/** A device name has none of these characters. */
export function isSelector(text: string): boolean {
  return /[=!*(,]/u.test(text);
}

/** The names of a list such as `r1,r2`. Any other selector, and a single name, is returned as it is. */
export function namesIn(text: string): readonly string[] {
  return listedNames(text) ?? [text];
}

function listedNames(text: string): readonly string[] | undefined {
  const names = text.split(",").map((name) => name.trim());
  return names.length > 1 && names.every((name) => NAME.test(name)) ? [...new Set(names)] : undefined;
}

export function parseSelector(text: string): Result<readonly Term[]> {
  const known = parsed.byText.get(text);
  if (known !== undefined) return known;
  parsed.characters += text.length;
  if (parsed.characters > KEPT_CHARACTERS) {
    parsed.byText.clear();
    parsed.characters = text.length;
  }
  const terms = readSelector(text);
  parsed.byText.set(text, terms);
  return terms;
}

function readSelector(text: string): Result<readonly Term[]> {
  const names = listedNames(text);
  if (names !== undefined) return ok([{ label: undefined, ...valueTests(names), isNegated: false }]);
  const terms = text.length > MAX_LENGTH ? [undefined] : splitTerms(text).map((term) => parseTerm(term.trim()));
  if (terms.every((term) => term !== undefined)) return ok(terms);
  return selectorError(
    "selector-syntax",
    `invalid selector ${JSON.stringify(text.slice(0, 200))}`,
    "KEY=VALUE, KEY!=VALUE, KEY in (A,B), KEY notin (A,B) or a name with *, joined by commas; or only names, as in r1,r2",
  );
}

/** At the commas outside parentheses. */
function splitTerms(text: string): readonly string[] {
  const terms: string[] = [];
  let end = text.length;
  for (let at = end - 1, isInside = false; at >= 0; at -= 1) {
    if (text[at] === "(" || text[at] === ")") isInside = text[at] === ")";
    if (text[at] !== "," || isInside) continue;
    terms.push(text.slice(at + 1, end));
    end = at;
  }
  return [text.slice(0, end), ...terms.reverse()];
}

function valueTests(patterns: readonly string[]): Pick<Term, "patterns" | "values" | "wildcards"> {
  return {
    patterns,
    values: new Set(patterns),
    wildcards: patterns.filter((each) => each.includes("*")).map(wildcardTest),
  };
}

function parseTerm(text: string): Term | undefined {
  if (/^[\w.*-]+$/u.test(text) && text.includes("*"))
    return { label: undefined, ...valueTests([text]), isNegated: false };
  const match = /^([^\s=!]+)\s*(!=|==?)(.*)$/u.exec(text) ?? /^(\S+)\s+(in|notin)\s*\((.+)\)$/u.exec(text);
  const [, label = "", operator, values = ""] = match ?? [];
  const patterns = values.split(",").map((value) => value.trim());
  if (!LABEL_KEY.test(label) || !patterns.every((each) => LABEL_VALUE.test(each.replaceAll("*", "x"))))
    return undefined;
  return { label, ...valueTests(patterns), isNegated: operator === "!=" || operator === "notin" };
}

/** The label keys that a selector reads. A device name has none. */
export function selectorLabels(nameOrSelector: string): readonly string[] {
  const terms = parseSelector(nameOrSelector);
  return terms.kind === "ok" ? terms.value.flatMap(({ label }) => label ?? []) : [];
}

/** Refuses the names and selectors of one document or request if applying them to this many devices would take too long. */
export function checkSelectorCost(texts: readonly string[], devices: number): Result<undefined> {
  let comparisons = 0;
  for (const text of texts.filter(isSelector)) {
    const terms = parseSelector(text);
    for (const { wildcards } of terms.kind === "ok" ? terms.value : []) comparisons += devices * (1 + wildcards.length);
    if (comparisons > MAX_COMPARISONS)
      return selectorError(
        "selector-limit",
        `these selectors take more than ${String(MAX_COMPARISONS)} comparisons on ${String(devices)} devices`,
        "fewer selectors: use KEY in (A,B), or give the devices a common label",
      );
  }
  return ok(undefined);
}

/** Applies an accepted selector to a part of the inventory, which may lack its labels. */
export function filterDevices<D extends SelectableDevice>(selector: string, devices: readonly D[]): readonly D[] {
  const terms = parseSelector(selector);
  return terms.kind === "ok" ? devices.filter((device) => terms.value.every((term) => matches(term, device))) : [];
}

export function selects(nameOrSelector: string, device: SelectableDevice): boolean {
  return isSelector(nameOrSelector)
    ? filterDevices(nameOrSelector, [device]).length > 0
    : nameOrSelector === device.name;
}

/** The matching devices of the whole inventory, in order. Errors: no match, or a label or listed name that no device has. */
export function selectDevices<D extends SelectableDevice>(
  selector: string,
  devices: readonly D[],
): Result<readonly D[]> {
  const terms = parseSelector(selector);
  if (terms.kind === "error") return terms;
  const missing = listedNames(selector)?.find((name) => !devices.some((device) => device.name === name));
  if (missing !== undefined)
    return selectorError("selector-empty", `there is no device ${missing}`, "names that tenure device list shows");
  const unknown = terms.value.find(
    ({ label, isNegated }) =>
      isNegated && label !== undefined && devices.every((device) => labelOf(device, label) === undefined),
  )?.label;
  if (unknown !== undefined)
    return selectorError(
      "selector-label",
      `selector ${selector}: no device has the label ${unknown}`,
      knownValues(unknown, devices),
    );
  const selected = filterDevices(selector, devices);
  if (selected.length > 0) return ok(selected);
  const unmatched = terms.value.find((term) => !devices.some((device) => matches(term, device)));
  return selectorError(
    "selector-empty",
    `selector ${selector} matches no device`,
    knownValues(unmatched?.label, devices),
  );
}

/** The values in a selector that no device has, as `KEY=VALUE`. One wrong value of a list makes no selector empty. */
export function unusedValues(selector: string, devices: readonly SelectableDevice[]): readonly string[] {
  const terms = parseSelector(selector);
  if (terms.kind === "error") return [];
  return terms.value.flatMap(({ label, patterns }) => {
    if (label === undefined) return [];
    const used = new Set(devices.map((device) => labelOf(device, label)));
    return patterns.filter((value) => !value.includes("*") && !used.has(value)).map((value) => `${label}=${value}`);
  });
}

function matches({ label, values, wildcards, isNegated }: Term, device: SelectableDevice): boolean {
  const value = label === undefined ? device.name : labelOf(device, label);
  return (value !== undefined && (values.has(value) || wildcards.some((test) => test(value)))) !== isNegated;
}

function labelOf({ labels = {} }: SelectableDevice, key: string): string | undefined {
  return Object.hasOwn(labels, key) ? labels[key] : undefined;
}

function knownValues(label: string | undefined, devices: readonly SelectableDevice[]): string {
  const values = new Set(label === undefined ? [] : devices.flatMap((device) => labelOf(device, label) ?? []));
  if (label === "name" && values.size === 0) return "a label before the operator; to name devices, write r1,r2";
  if (label === undefined || values.size === 0) return "names and labels that tenure device list shows";
  return `a value of ${label}: ${[...values].sort().slice(0, SHOWN_VALUES).join(", ")}`;
}

function selectorError(code: SelectorDiagnosticCode, message: string, expected: string): Result<never> {
  return failure([{ code, severity: "error", message, places: [], expected }]);
}
