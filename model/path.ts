/**
 * Instance paths: the identity of an item within a device. A path is a structured value, never a concatenated string;
 * its text form uses RFC 7951 names (module prefix only where it differs from the parent's), canonical key values and
 * keys in schema order. Construction refuses a missing key, so no path can silently widen to a list or to the root.
 */

export interface KeyValue {
  readonly name: string;
  /** Canonical text; the empty string is a legal key. */
  readonly value: string;
}

export type PathSegment =
  /** A container, leaf, anydata - or, where a whole list or leaf-list is meant on purpose (its user order), the list. */
  | { readonly kind: "node"; readonly module: string; readonly name: string }
  | {
      readonly kind: "entry";
      readonly module: string;
      readonly name: string;
      /** Empty for an entry of a list without keys, which has its `position` instead. */
      readonly keys: readonly KeyValue[];
      /** Of an entry of a list without keys (state data only): its place among the entries, from 1. */
      readonly position?: number;
    }
  | {
      readonly kind: "leaf-list-entry";
      readonly module: string;
      readonly name: string;
      readonly value: string;
      /** State data may repeat a value: the place among equal ones, where it is not the first. From 2. */
      readonly position?: number;
    };

/** From the top of the device's data tree downwards. The empty path is the whole device. */
export type InstancePath = readonly PathSegment[];

/** XPath 1.0 literals cannot hold both quotes; our text form then doubles the single quote inside single quotes. */
function quote(value: string): string {
  if (!value.includes("'")) return `'${value}'`;
  if (!value.includes('"')) return `"${value}"`;
  return `'${value.replaceAll("'", "''")}'`;
}

/** `[name='value']`, as segments hold it; `.` names the value of a leaf-list entry. */
export function predicate(name: string, value: string): string {
  return `[${name}=${quote(value)}]`;
}

function positionOf({ position }: { readonly position?: number }): string {
  return position === undefined ? "" : `[${String(position)}]`;
}

/** One segment; `module:` is written when `parentModule` differs from the segment's module. */
export function formatSegment(segment: PathSegment, parentModule: string | undefined): string {
  const name = segment.module === parentModule ? segment.name : `${segment.module}:${segment.name}`;
  switch (segment.kind) {
    case "node":
      return name;
    case "entry":
      return name + segment.keys.map((key) => predicate(key.name, key.value)).join("") + positionOf(segment);
    case "leaf-list-entry":
      return name + predicate(".", segment.value) + positionOf(segment);
  }
}

/** The text form, e.g. `/ietf-interfaces:interfaces/interface[name='eth0']/mtu`; `/` for the whole device. */
export function formatInstancePath(path: InstancePath): string {
  if (path.length === 0) return "/";
  let parentModule: string | undefined;
  let text = "";
  for (const segment of path) {
    text += `/${formatSegment(segment, parentModule)}`;
    parentModule = segment.module;
  }
  return text;
}

/** Strict prefix test: is `ancestor` above `path`? */
export function isAncestorPath(ancestor: InstancePath, path: InstancePath): boolean {
  if (ancestor.length >= path.length) return false;
  return ancestor.every((segment, index) => {
    const other = path[index];
    return other !== undefined && segmentsEqual(segment, other);
  });
}

/** Of an entry the list or leaf-list as a whole, under which its order stands. */
export function listPath(entry: InstancePath): InstancePath {
  const last = entry.at(-1);
  return last === undefined ? entry : [...entry.slice(0, -1), { kind: "node", module: last.module, name: last.name }];
}

/** The closest list entry at or above a node; the node itself where there is none. */
export function holderOf(path: InstancePath): InstancePath {
  const end = path.map(({ kind }) => kind).lastIndexOf("entry");
  return end < 0 ? path : path.slice(0, end + 1);
}

export function segmentsEqual(a: PathSegment, b: PathSegment): boolean {
  return segmentKey(a) === segmentKey(b);
}

/** Text of the parent path; `/` above the first segment. Needs the text form that `formatInstancePath` gives. */
export function parentPathText(text: string): string {
  let quote: string | undefined;
  // From the end, so that only the last segment is read.
  for (let at = text.length - 1; at > 0; at -= 1) {
    const character = text[at];
    if (quote !== undefined) {
      // A doubled quote closes and opens again, which comes to the same.
      if (character === quote) quote = undefined;
    } else if (character === "'" || character === '"') quote = character;
    else if (character === "/") return text.slice(0, at);
  }
  return "/";
}

/** Is `text` the path itself or something below it? Both in the text form of `formatInstancePath`. */
export function isAtOrBelow(text: string, ancestor: string): boolean {
  return ancestor === "/" || text === ancestor || text.startsWith(`${ancestor}/`);
}

/** As `isAtOrBelow`, and a list or leaf-list without a predicate contains its entries. */
export function isInSubtree(text: string, root: string): boolean {
  return isAtOrBelow(text, root) || text.startsWith(`${root}[`);
}

/** Finds the owner of the innermost subtree that holds a path. Of two owners of one root, the first counts. */
export function innermostOwner<Owner>(
  owners: Iterable<Owner>,
  rootsOf: (owner: Owner) => readonly string[],
): (path: string) => Owner | undefined {
  const innermostFirst = [...owners]
    .flatMap((owner) => rootsOf(owner).map((root) => ({ owner, root })))
    .sort((a, b) => b.root.length - a.root.length);
  return (path) => innermostFirst.find(({ root }) => isInSubtree(path, root))?.owner;
}

/** Every root for which `isInSubtree` holds: the path, its ancestors, their lists and `/`. */
export function subtreeRoots(text: string): readonly string[] {
  if (text === "/") return [text];
  const list = listPathText(text);
  return [text, ...(list === text ? [] : [list]), ...subtreeRoots(parentPathText(text))];
}

/** `listPath` for the text form. */
export function listPathText(text: string): string {
  const predicates = text.indexOf("[", parentPathText(text).length);
  return predicates < 0 ? text : text.slice(0, predicates);
}

/** Is the path, or one above it, among these? All in the text form of `formatInstancePath`. */
export function isWithin(text: string, paths: ReadonlySet<string>): boolean {
  for (let path = text; path !== "/"; path = parentPathText(path)) if (paths.has(path)) return true;
  return false;
}

/** Without the root. */
export function pathsAndAncestors(paths: readonly string[]): ReadonlySet<string> {
  const all = new Set<string>();
  for (const path of paths) for (let at = path; at !== "/" && !all.has(at); at = parentPathText(at)) all.add(at);
  return all;
}

/** A string that is equal exactly for equal segments, always module-qualified; the key of children maps. */
export function segmentKey(segment: PathSegment): string {
  return formatSegment(segment, undefined);
}

const PREDICATE = /\[(?:[^\]'"]|'[^']*'|"[^"]*")*\]/g;

/** The path without keys. */
export function schemaPathOf(path: string): string {
  return path.replace(PREDICATE, "");
}

/** A name without its module or prefix. */
export function localName(name: string): string {
  return name.slice(name.indexOf(":") + 1);
}
