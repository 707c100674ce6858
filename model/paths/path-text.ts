/** Reads the text that `formatInstancePath` writes. Needs no schema and refuses nothing. */
import { type InstancePath, localName } from "../path.ts";

export interface Step {
  /** The segment as the path has it. */
  readonly segment: string;
  /** With its module, if the path names one. */
  readonly name: string;
  readonly keys: readonly (readonly [name: string, value: string])[];
}

const SEGMENT = /(?:[^/'"]+|'[^']*'|"[^"]*")+/gu;
const PREDICATE = /\[([^\]=]+)=(?:'((?:[^']|'')*)'|"([^"]*)")\]/gu;

export function pathSegments(path: string): readonly string[] {
  return path.match(SEGMENT) ?? [];
}

export function stepOf(segment: string): Step {
  const [name = ""] = segment.split("[", 1);
  if (name === segment) return { segment, name, keys: [] };
  const keys = [...segment.matchAll(PREDICATE)].map(
    ([, key = "", single, double = ""]) => [key, single?.replaceAll("''", "'") ?? double] as const,
  );
  return { segment, name, keys };
}

/** For matching with patterns. The value of a leaf-list entry is its key `.`. */
export function segmentsOf(path: string): InstancePath {
  let module = "";
  return pathSegments(path).map((segment) => {
    const step = stepOf(segment);
    const name = localName(step.name);
    if (name !== step.name) module = step.name.slice(0, -name.length - 1);
    if (step.name === segment) return { kind: "node", module, name };
    return { kind: "entry", module, name, keys: step.keys.map(([key, value]) => ({ name: key, value })) };
  });
}
