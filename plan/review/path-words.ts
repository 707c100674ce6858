/** Instance paths as a device's command line would show them: `interfaces interface eth0 mtu`. */
import { writtenKeys } from "../../model/keyword-keys.ts";
import { localName } from "../../model/path.ts";
import { type Step, pathSegments, stepOf } from "../../model/paths/path-text.ts";

/** Drops the module from each name, unless a sibling has the same local name. */
export function siblingNames(names: readonly string[]): (name: string) => string {
  const counts = new Map<string, number>();
  for (const name of new Set(names)) counts.set(localName(name), (counts.get(localName(name)) ?? 0) + 1);
  return (name) => (counts.get(localName(name)) === 1 ? localName(name) : name);
}

export function stepWords(
  { name, keys }: Pick<Step, "name" | "keys">,
  shorten: (name: string) => string = localName,
): string {
  return [shorten(name), ...keyWords(keys)].join(" ");
}

/** Several keys have their names, except those of a Junos entry with a keyword: `10.0.0.0/8 upto /24`. */
export function keyWords(
  keys: Step["keys"],
  word: (value: string, key: string) => string = keyWord,
): readonly string[] {
  const unnamed = keys.length > 1 ? writtenKeys(keys) : keys;
  return unnamed?.map(([key, value]) => word(value, key)) ?? keys.map(([key, value]) => `${key}=${word(value, key)}`);
}

export function pathWords(path: string): string {
  const words = pathSegments(path).map((segment) => stepWords(stepOf(segment)));
  return words.length === 0 ? "/" : words.join(" ");
}

/** The list entries around a node, outermost first. */
export function entrySteps(path: string): readonly Step[] {
  return pathSegments(path)
    .map(stepOf)
    .filter(({ keys }) => keys.some(([key]) => key !== "."));
}

/** `entrySteps` in words. A node outside any list counts as its top-level container. */
export function objectSteps(path: string): readonly string[] {
  const entries = entrySteps(path);
  const steps = entries.length > 0 ? entries : pathSegments(path).slice(0, 1).map(stepOf);
  return steps.map((step) => stepWords(step));
}

/** Quoted unless it is one word, so that a key cannot imitate the rest of a line. */
export function keyWord(value: string): string {
  return /^[\w./:@+-]+$/u.test(value) ? value : JSON.stringify(value);
}

/** A word of a printed path, with the quotes that a shell removed from it. A wildcard stays one. */
export function requotedWord(argument: string): string {
  const key = /^[A-Za-z_][\w.-]*=/u.exec(argument)?.[0] ?? "";
  const value = argument.slice(key.length);
  return key + (value === "*" ? value : keyWord(value));
}
