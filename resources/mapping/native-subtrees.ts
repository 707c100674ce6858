/** Converts between data nodes and the spec of a Native resource. It is the same for every family. */
import { type Capability, ownedNodesOnly } from "../family.ts";
import { type ConfigNode, EXISTING_SECRET } from "./config-node.ts";
import { type DataSchemaNode, type Schema, isParentSchema } from "../../model/schema.ts";
import type { NativeSpec, NativeValue } from "../kinds/native.ts";
import type { Scalar } from "./location.ts";
import { childNamed } from "./local-names.ts";
import { ARGUMENT_KEY, KEYWORD_KEY } from "../../model/keyword-keys.ts";
import { type InstancePath, formatSegment } from "../../model/path.ts";
import { isUserOrdered } from "../../model/tree.ts";
import { scanPath } from "../../model/paths/spelled-path.ts";
import { patternSteps } from "../../model/paths/path-pattern.ts";
import { type StatedNode, ownStated } from "./native-ownership.ts";

export const nativeCapability: Capability<NativeSpec> = {
  version: 2,
  read: () => [],
  ensure({ root, spec, exclusive }) {
    // The document is the configuration, so there is nothing to read back.
    root.deviates("");
    const stated: StatedNode[] = [];
    const roots = new Set<string>();
    for (const [index, { path, value = {} }] of spec.subtrees.entries()) {
      const field = `subtrees.${String(index)}`;
      const { node, member } = locate(root.for(`${field}.path`), path, `${field}.path`);
      if (node === undefined) continue;
      roots.add(node.text);
      if (exclusive === true && member === undefined) claim(node);
      collect(node, member === undefined ? value : [member], `${field}.value`, stated);
    }
    ownStated(stated, roots, exclusive === true);
  },
  delete: ownedNodesOnly,
};

/** Each entry of a route map is a subtree of its own, so the claim also covers the other entries of that name. */
function claim(node: ConfigNode): void {
  node.claimSubtree();
  if (isNumberedPart(node)) node.parent.exclusive([node.schema?.id ?? ""], { leaf: "name", values: [node.key] });
}

/** It is keyed by the name of an object and a sequence number. */
function isNumberedPart(node: ConfigNode): boolean {
  return /^name (?:seq|sequence-number|no)$/u.test(keyNames(node).join(" "));
}

/** States one node below `start`, and gives it. Unlike the path of a subtree, `path` may end in a whole list. */
export function stateSetting(start: ConfigNode, path: string, value: NativeValue): ConfigNode | undefined {
  const stated: StatedNode[] = [];
  const [, above, name] = /^(?:(.*)\/)?([\w.:-]+)$/su.exec(path) ?? [];
  const { node, member } =
    name === undefined || above !== undefined ? locate(start, `/${above ?? path}`, "") : { node: start };
  if (node === undefined) return undefined;
  if (name === undefined) collect(node, member === undefined ? value : [member], "", stated);
  else collectMember(node, name, value, "", stated);
  ownStated(stated, new Set(), false);
  return node.at(name ?? "");
}

/** `member` is the value in the path of a leaf-list entry. */
export function locate(root: ConfigNode, path: string, field: string): { node?: ConfigNode; member?: string } {
  const spelled = scanPath(path, "short");
  if (spelled.kind === "error") {
    root.refuse("InvalidArgument", field, spelled.diagnostics.map(({ message }) => message).join("; "));
    return {};
  }
  let node = root;
  for (const segment of spelled.value.segments) {
    const { qualifier, name, predicate } = segment;
    const step = qualifier === undefined ? name : `${qualifier}:${name}`;
    const child = node.at(step);
    if (predicate?.kind === "value" && child.schema?.kind === "leaf-list" && segment === spelled.value.segments.at(-1))
      return { node: child, member: predicate.value };
    const given = predicate?.kind === "keys" ? predicate.keys : [];
    const names = keyNames(child);
    const keys = names.flatMap((key) => given.find((each) => each.name === key)?.value ?? []);
    const fits =
      names.length === 0 ? predicate === undefined : keys.length === names.length && given.length === names.length;
    if (child.schema !== undefined && !fits) {
      root.refuse("InvalidArgument", field, `expected ${name}${names.map((key) => `[${key}=..]`).join("")}`);
      return {};
    }
    node = node.at(step, ...keys);
  }
  return { node };
}

function keyNames({ schema }: ConfigNode): string[] {
  return schema?.kind === "list" ? schema.keys.map(({ name }) => name) : [];
}

function isList(value: NativeValue): value is readonly NativeValue[] {
  return Array.isArray(value);
}

type Members = ReadonlyMap<string, NativeValue>;

function membersOf(value: NativeValue): Members | undefined {
  return typeof value === "object" && !isList(value) ? new Map(Object.entries(value)) : undefined;
}

function collect(at: ConfigNode, value: NativeValue, field: string, stated: StatedNode[]): void {
  const [node, { schema }, members] = [at.for(field), at, membersOf(value)];
  const expect = (form: string): void => {
    node.refuse("InvalidArgument", field, `expected ${form} for ${node.name}`);
  };
  const secretRef = members?.size === 1 ? members.get("secretRef") : undefined;
  // This reports why the node cannot be found.
  if (schema === undefined) node.create();
  else if (schema.kind === "leaf-list") {
    for (const each of isList(value) ? value : [value])
      if (typeof each === "object") expect("a list of values");
      else stated.push({ node: node.member(each), value: each });
  } else if (schema.kind === "leaf") {
    if (schema.isKey) expect("only the path of the entry");
    else if (typeof value !== "object") stated.push({ node, value });
    else if (typeof secretRef === "string") stated.push({ node, value: { secretRef } });
    else expect("one value");
  } else if (members === undefined || !isParentSchema(schema)) expect("a map");
  else {
    if (schema.kind === "list" || schema.presence) stated.push({ node });
    for (const [name, member] of members)
      collectMember(node.for(`${field}.${name}`), name, member, `${field}.${name}`, stated);
  }
}

function collectMember(
  parent: ConfigNode,
  name: string,
  value: NativeValue,
  field: string,
  stated: StatedNode[],
): void {
  const names = keyNames(parent.at(name));
  if (!/^[\w.:-]+$/u.test(name)) parent.refuse("InvalidArgument", field, "expected the name of one node");
  else if (names.length === 0) collect(parent.at(name), value, field, stated);
  else {
    const seen = new Set<string>();
    for (const [index, item] of (isList(value) ? value : [value]).entries()) {
      const members = withKeywordKeys(parent.at(name), membersOf(item) ?? new Map());
      const place = `${field}.${String(index)}`;
      // Junos has keys that are mostly empty.
      const keys = names
        .map((key, at) => members.get(key) ?? (at > 0 ? "" : {}))
        .filter((key) => typeof key !== "object");
      const entry = parent.for(place).at(name, ...keys);
      if (keys.length < names.length)
        parent.refuse("InvalidArgument", place, `an entry of ${name} needs ${names.join(", ")}`);
      else if (entry.text !== "" && seen.has(entry.text))
        parent.refuse("InvalidArgument", place, "an entry is listed twice");
      else collect(entry, Object.fromEntries([...members].filter(([key]) => !names.includes(key))), place, stated);
      seen.add(entry.text);
    }
  }
}

/** A Junos entry has its keyword as a member, as in the device's XML: `upto: /24`, or `exact: true`. */
function withKeywordKeys({ schema }: ConfigNode, members: Members): Members {
  const type = schema?.kind === "list" ? schema.keys.find(({ name }) => name === KEYWORD_KEY)?.type : undefined;
  if (type?.kind !== "enumeration" || members.has(KEYWORD_KEY)) return members;
  const given = [...members].find(([name, value]) => value !== false && type.enums.some((each) => each.name === name));
  if (given === undefined) return members;
  const [keyword, argument] = given;
  const others = [...members].filter(([name]) => name !== keyword);
  return new Map([...others, [KEYWORD_KEY, keyword], [ARGUMENT_KEY, argument === true ? "" : argument]]);
}

export interface NativeReading {
  readonly schema: Schema;
  readonly isSecret: (node: DataSchemaNode) => boolean;
  /** The node belongs to another document. */
  readonly isOmitted: (path: string) => boolean;
  /** At least the entries that are not omitted, in their order. Default: all. */
  readonly entriesOf?: (list: ConfigNode) => readonly ConfigNode[];
}

/** Undefined if a document can state nothing of it. */
export function nativeSubtree(node: ConfigNode, reading: NativeReading): NativeSpec["subtrees"][number] | undefined {
  const steps = nativeSteps(node.path, reading);
  const value = steps && valueOf(node, reading);
  if (steps === undefined || value === undefined) return undefined;
  const isBare = node.schema?.kind === "leaf-list" || membersOf(value)?.size === 0;
  return { path: `/${steps.join("/")}`, ...(!isBare && { value }) };
}

/** With a module name only where it is needed. Undefined if no document can state the node. */
export function nativeSteps(path: InstancePath, reading: NativeReading): readonly string[] | undefined {
  const along = patternSteps(reading.schema, path).map((step) => step.node);
  if (!along.every((each) => isWritable(each, reading))) return undefined;
  return path.map((segment, at) => {
    const isPlain = along[at] !== undefined && stepName(along[at], reading) === segment.name;
    return formatSegment(segment, isPlain ? segment.module : undefined);
  });
}

function stepName(node: DataSchemaNode, { schema }: NativeReading): string {
  return childNamed(schema, node.parent, node.name) === node ? node.name : node.id;
}

function isWritable(node: DataSchemaNode, { isSecret }: NativeReading): boolean {
  if (node.status === "obsolete") return false;
  return node.kind === "list"
    ? !node.keys.some(isSecret)
    : node.kind === "leaf-list"
      ? !isSecret(node)
      : node.kind === "leaf" || node.kind === "container";
}

export function scalar(text: string): Scalar {
  return /^(?:0|[1-9]\d{0,14})$/u.test(text)
    ? Number(text)
    : text === "true" || text === "false"
      ? text === "true"
      : text;
}

function valueOf(node: ConfigNode, reading: NativeReading): NativeValue | undefined {
  const { schema } = node;
  if (schema === undefined || !node.exists() || node.isDefault) return undefined;
  if ("type" in schema)
    return reading.isSecret(schema) ? EXISTING_SECRET : schema.type.kind === "empty" || scalar(node.value("") ?? "");
  const members: [string, NativeValue][] = [];
  for (const child of new Set(node.children().flatMap((each) => each.schema ?? []))) {
    const value = nativeMember(node, child, reading);
    if (value !== undefined) members.push([stepName(child, reading), value]);
  }
  return members.length === 0 && schema.kind === "container" && !schema.presence
    ? undefined
    : Object.fromEntries(members);
}

/** The value of a child, or all entries of a list. Undefined if a document can state nothing of it. */
export function nativeMember(
  parent: ConfigNode,
  child: DataSchemaNode,
  reading: NativeReading,
): NativeValue | undefined {
  if (!isWritable(child, reading) || (child.kind === "leaf" && child.isKey)) return undefined;
  const isMany = child.kind === "list" || child.kind === "leaf-list";
  const node = parent.at(stepName(child, reading));
  const all = isMany ? (reading.entriesOf?.(node) ?? node.entries("")) : [node];
  const nodes = all.filter(({ text }) => !reading.isOmitted(text));
  if (!isUserOrdered(child) && nodes.every(({ key }) => /^\d+$/u.test(key)))
    nodes.sort((a, b) => Number(a.key) - Number(b.key));
  const values = nodes
    .map((each) => (child.kind === "list" ? entryOf(each, reading) : valueOf(each, reading)))
    .filter((each) => each !== undefined);
  return isMany && values.length > 0 ? values : values[0];
}

function entryOf(entry: ConfigNode, reading: NativeReading): NativeValue {
  const names = keyNames(entry);
  const argument = entry.keys[names.indexOf(ARGUMENT_KEY)] ?? "";
  const keys = names.flatMap((name, at): (readonly [string, NativeValue])[] => {
    const key = entry.keys[at] ?? "";
    if (name === KEYWORD_KEY) return [[key, argument === "" || argument]];
    return name === ARGUMENT_KEY || (at > 0 && key === "") ? [] : [[name, scalar(key)]];
  });
  return Object.fromEntries([...keys, ...(membersOf(valueOf(entry, reading) ?? {}) ?? [])]);
}
