/** What the readers share: Junos' notations, and the configuration that an object inherits from groups. */
import type { Found, Unread } from "../../family.ts";
import { ipVersionOf } from "../../kinds/fields.ts";
import { splitName } from "../../kinds/interface.ts";
import type { Kind } from "../../kinds/kind.ts";
import { plainAddress } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import type { StatusSubject } from "../../status.ts";
import { fromTemplate } from "../../mapping/unread-fields.ts";
import { type Obstacles, obstacles, schemaObstacles, unreadBecause } from "../../mapping/whole-objects.ts";

export type Read<Spec> = Found<Spec> | Unread;

export interface Candidate {
  readonly subject: StatusSubject;
  readonly nodes: readonly ConfigNode[];
  /** Why `fields` would describe the object wrongly. */
  readonly obstacle: Obstacles | undefined;
}

/** Junos takes values that no resource does, such as variables, so the kind's schema decides. */
export function described<Spec>(kind: Kind<Spec>, { subject, nodes, obstacle }: Candidate, fields: object): Read<Spec> {
  if (obstacle !== undefined) return { ...subject, nodes, ...unreadBecause(obstacle) };
  const parsed = kind.schema.safeParse(withoutUndefined(fields));
  if (parsed.success) return { spec: parsed.data, nodes };
  return { ...subject, nodes, ...unreadBecause(schemaObstacles(parsed.error)) };
}

function withoutUndefined(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutUndefined);
  if (typeof value !== "object" || value === null) return value;
  const given = Object.entries(value).filter(([, each]) => each !== undefined);
  return Object.fromEntries(given.map(([key, each]) => [key, withoutUndefined(each)]));
}

export function keysOf(node: ConfigNode, list: string): string[] {
  return node.entries(list).map(({ key }) => key);
}

/** Junos reads an address without a length as a host route. */
export function prefixWithLength(prefix: string): string {
  const [address = "", length = ipVersionOf(prefix) === "ipv4" ? "32" : "128"] = prefix.split("/");
  return `${plainAddress(address)}/${length}`;
}

/** Protocols name the unit. Keywords and addresses stay as they are. */
export function unitName(name: string): string {
  const { port, unit } = splitName(name);
  return name === "all" || !/^[a-z]/u.test(name) ? name : `${port}.${String(unit)}`;
}

/** Resources call unit 0 by the name of its port. */
export function resourceName(unit: string): string {
  return unit.replace(/^([a-z].*)\.0$/u, "$1");
}

/** Its path in words, such as `interfaces interface lo0 unit 0`. */
export function statementText({ path }: ConfigNode): string {
  return path
    .slice(1)
    .flatMap((step) => [step.name, ...(step.kind === "entry" ? step.keys.map(({ value }) => value) : [])])
    .join(" ");
}

/** Names the statements below `node` whose paths, without keys, `known` does not match. */
export function unknownStatement(node: ConfigNode, known: RegExp, prefix = ""): readonly string[] | undefined {
  return obstacles(
    ...node.children().map((child) => {
      const path = prefix + child.name;
      if (child.children().length > 0) return unknownStatement(child, known, `${path}/`);
      return !known.test(path) && `the kind has no field for "${path.replaceAll("/", " ")}"`;
    }),
  );
}

/** Matches the shell wildcards of groups and interface ranges. In a range, `[10-12]` is a span of numbers. */
export function matchesPattern(pattern: string, name: string): boolean {
  const parts = pattern.match(/\[[^\]]*\]|./gu) ?? [];
  let ends = new Set([0]);
  for (const part of parts) {
    const next = new Set<number>();
    for (const start of ends)
      for (let end = start; end <= name.length; end++) if (matchesPart(part, name.slice(start, end))) next.add(end);
    ends = next;
  }
  return ends.has(name.length);
}

function matchesPart(part: string, text: string): boolean {
  if (part === "*") return true;
  if (part.length === 1) return part === "?" ? text.length === 1 : part === text;
  const [, from, to] = /^\[(\d+)-(\d+)\]$/u.exec(part) ?? [];
  if (from !== undefined) return /^\d+$/u.test(text) && Number(text) >= Number(from) && Number(text) <= Number(to);
  // Any other class is taken to match, which at worst leaves an object unread.
  return text.length === 1 || /^\d+$/u.test(text);
}

/** Names an applied group that has one of `paths` below `node`. Without paths, anything at or below it counts. */
export function inheritedFrom(root: ConfigNode, node: ConfigNode, paths: readonly string[] = [""]): string | undefined {
  const group = root
    .entries("configuration/groups")
    .find(
      (each) =>
        counterparts(each, node).some((other) => paths.some((path) => hasStatement(other, path))) &&
        isApplied(root, node, each.key),
    );
  return group && fromTemplate(`group ${group.key} (apply-groups)`);
}

/** The nodes that correspond to `node` in the groups that apply to it. */
export function inGroups(root: ConfigNode, node: ConfigNode): ConfigNode[] {
  return root.entries("configuration/groups").flatMap((group) => {
    const found = counterparts(group, node);
    return found.length > 0 && isApplied(root, node, group.key) ? found : [];
  });
}

export function hasStatement(node: ConfigNode, path: string): boolean {
  return node.exists(path) || node.entries(path).length > 0;
}

function counterparts(group: ConfigNode, node: ConfigNode): ConfigNode[] {
  let found = [group];
  for (const step of node.path.slice(1)) {
    const key = step.kind === "entry" ? step.keys[0]?.value : undefined;
    const matches = (each: ConfigNode): boolean =>
      each.key === key || (/^<.*>$/u.test(each.key) && matchesPattern(each.key.slice(1, -1), key ?? ""));
    found = found.flatMap((each) => (key === undefined ? each.at(step.name) : each.entries(step.name).filter(matches)));
  }
  return found;
}

function isApplied(root: ConfigNode, node: ConfigNode, group: string): boolean {
  // `${node}` stands for the group of each cluster member.
  const names = (at: ConfigNode, list: string): boolean =>
    keysOf(at, list).some((each) => each === group || (each.includes("{node}") && /^node\d$/u.test(group)));
  const isAppliedIn = (at: ConfigNode): boolean => names(at, "apply-groups") || at.children().some(isAppliedIn);
  let [at, applies] = [root, false];
  for (const step of node.path) {
    at = at.at(step.name, ...(step.kind === "entry" ? step.keys.map(({ value }) => value) : []));
    applies = names(at, "apply-groups") || (applies && !names(at, "apply-groups-except"));
  }
  return applies || isAppliedIn(node);
}

/** Names an interface range that contains the port and has one of `paths`. */
export function rangeOf(root: ConfigNode, port: string, paths: readonly string[]): string | undefined {
  return rangeWith(root, port, (range) => paths.some((path) => hasStatement(range, path)));
}

/** The same for paths below one of the port's units. */
export function rangeOfUnit(
  root: ConfigNode,
  port: ConfigNode,
  unit: ConfigNode,
  paths: readonly string[],
): string | undefined {
  const anyPath = [...paths, "apply-groups"];
  return rangeWith(root, port.key, (range) => anyPath.some((path) => hasStatement(range.at("unit", unit.key), path)));
}

/** A range that applies groups may have any statement. */
function rangeWith(root: ConfigNode, port: string, isWanted: (range: ConfigNode) => boolean): string | undefined {
  const range = interfaceTemplates(root, "interface-range").find(
    (each) =>
      (isWanted(each) || hasStatement(each, "apply-groups")) &&
      (keysOf(each, "member").some((pattern) => matchesPattern(pattern, port)) ||
        each.entries("member-range").some((span) => isBetween(span.key, port, span.value("end-range") ?? span.key))),
  );
  return range && fromTemplate(`interface-range ${range.key}`);
}

function isBetween(first: string, port: string, last: string): boolean {
  const padded = (name: string): string => name.replaceAll(/\d+/gu, (number) => number.padStart(5, "0"));
  return padded(first) <= padded(port) && padded(port) <= padded(last);
}

/** The interface ranges, and the entries of these lists in groups. */
export function interfaceTemplates(root: ConfigNode, ...lists: readonly string[]): ConfigNode[] {
  return [
    ...root.entries("configuration/interfaces/interface-range"),
    ...root
      .entries("configuration/groups")
      .flatMap((group) => lists.flatMap((list) => group.entries(`interfaces/${list}`))),
  ];
}

/** A filter resource states the whole object, which it cannot if a group adds to it. */
export function refuseInherited(root: ConfigNode, filter: ConfigNode): void {
  const reason = inheritedFrom(root, filter);
  if (reason !== undefined) root.refuse("InvalidArgument", "name", `${reason}; remove it from that group first`);
}

/** Sets one of several empty leafs that exclude each other. */
export function choose(node: ConfigNode, chosen: string, all: readonly string[], field: string): void {
  node.set(chosen, true, field);
  for (const other of all) if (other !== chosen && node.exists(other)) node.for(field).remove(other);
}

export function isExpression(policy: string): boolean {
  return /[(!&|]/u.test(policy);
}
