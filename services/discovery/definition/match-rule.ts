/** Finds the places in a device's configuration that a rule could have produced. */
import { childrenNamed, parseShortPath } from "../../../codec/path/short-path.ts";
import type { PositionedValue } from "../../../codec/yaml/read-yaml.ts";
import { formatSegment } from "../../../model/path.ts";
import type { DataSchemaNode, LeafListSchema, LeafSchema } from "../../../model/schema.ts";
import { simpleTypesOf } from "../../../model/values/canonical-value.ts";
import { schemaAlong } from "../../../plan/schema-along.ts";
import { type Location, ROOT } from "../../../resources/mapping/location.ts";
import type { DeviceConfig } from "../../../resources/read-resources.ts";
import { isKeyMember } from "../../compile/entry-keys.ts";
import { readAsTyped } from "../../compile/leaf-yield.ts";
import type { Rule } from "../../documents/document-types.ts";
import { type Bindings, type Pattern, type PatternReader, literalOf, matchPattern, unknownsOf } from "./patterns.ts";
import { NoMatchError, type Table, distinct, unified } from "./tables.ts";

export interface RuleSource extends DeviceConfig {
  readonly isSecret: (node: DataSchemaNode) => boolean;
}

interface Step {
  readonly schema: DataSchemaNode;
  /** Of a list entry, or the value of a leaf-list entry. */
  readonly keys?: readonly Pattern[] | undefined;
}

/** One data node of a rule. The value of a whole leaf-list is the list. */
interface NodePattern {
  readonly steps: readonly Step[];
  readonly value?: Pattern | undefined;
}

interface Place {
  readonly at: Location;
  readonly bindings: Bindings;
}

/** Stands for a secret until the proof refuses the instance. */
const SOME_SECRET = { secretRef: "env:SECRET" };

/** One table for each data node that the rule names. Throws NoMatchError if the device's modules lack one. */
export function ruleTables(rule: Rule, reader: PatternReader, source: RuleSource): readonly Table[] {
  if (rule.lines !== undefined) throw new NoMatchError("discovery does not read rules with lines");
  const parsed = parseShortPath(source.schema, rule.path, { keys: "as-written" });
  if (parsed.kind === "error") throw new NoMatchError(`${rule.path}: ${parsed.diagnostics[0]?.message ?? ""}`);
  const { path } = parsed.value;
  const steps = schemaAlong(source.schema, path).map((schema, index): Step => {
    const segment = path[index];
    const keys = segment?.kind === "entry" ? segment.keys : segment?.kind === "leaf-list-entry" ? [segment] : undefined;
    return { schema, keys: keys?.map(({ value }) => reader.read(value)) };
  });
  return nodePatterns(steps, rule.value?.data, reader, source).map((node) => tableOf(node, rule, source));
}

function nodePatterns(
  steps: readonly Step[],
  data: PositionedValue | undefined,
  reader: PatternReader,
  source: RuleSource,
): NodePattern[] {
  const last = steps.at(-1);
  if (last === undefined || data === undefined) return [{ steps }];
  const { schema } = last;
  const patternOf = (value: PositionedValue | undefined): Pattern =>
    value?.kind === "scalar" ? reader.read(String(value.value)) : [{ unknown: undefined }];
  const entry = (keys: readonly Pattern[]): Step[] => [...steps.slice(0, -1), { schema, keys }];
  if (schema.kind === "leaf-list" && data.kind === "sequence")
    return data.items.map((item) => ({ steps: entry([patternOf(item)]) }));
  if (schema.kind === "leaf" || schema.kind === "leaf-list") return [{ steps, value: patternOf(data) }];
  if (data.kind === "scalar") {
    const [unknown] = unknownsOf(patternOf(data));
    if (unknown !== undefined) throw new NoMatchError(`parameter ${unknown} is a whole subtree, not a key or a value`);
    return [];
  }
  if (schema.kind === "list" && last.keys === undefined)
    return (data.kind === "map" ? [data] : data.items).flatMap((item) => {
      if (item.kind !== "map") return [{ steps: entry([patternOf(item)]) }];
      const keys = schema.keys.map((key) => patternOf(item.entries.find((each) => isKeyMember(each, key))?.value));
      return nodePatterns(entry(keys), item, reader, source);
    });
  const below = (data.kind === "map" ? data.entries : []).flatMap(({ key, value }) => {
    const [name = "", qualifier] = key.split(":").reverse();
    const [child] = childrenNamed(source.schema, schema, { qualifier, name });
    if (child === undefined) throw new NoMatchError(`no node ${key} below ${schema.schemaPath}`);
    const isKey = child.kind === "leaf" && child.isKey;
    return isKey ? [] : nodePatterns([...steps, { schema: child }], value, reader, source);
  });
  return below.length > 0 ? below : [{ steps }];
}

function tableOf({ steps, value }: NodePattern, rule: Rule, source: RuleSource): Table {
  const unknowns = [...steps.flatMap(({ keys = [] }) => keys), value ?? []].flatMap(unknownsOf);
  let places: readonly Place[] = [{ at: ROOT, bindings: new Map() }];
  for (const step of steps) places = places.flatMap((place) => stepDown(place, step, source));
  const rows = places.flatMap(({ at, bindings: keys }) => {
    const bindings = unified(keys, valueBindings(at, value, source));
    return bindings ? [{ bindings, nodes: rule.relation === "owns" && unknowns.length > 0 ? [at.text] : [] }] : [];
  });
  return distinct({ unknowns: [...new Set(unknowns)], rows });
}

function stepDown({ at, bindings }: Place, { schema, keys }: Step, source: RuleSource): Place[] {
  if (keys === undefined) {
    const segment = { kind: "node", module: schema.module, name: schema.name } as const;
    const text = `${at.text}/${formatSegment(segment, at.schema?.module)}`;
    return [{ at: { path: [...at.path, segment], text, schema }, bindings }];
  }
  const leafs = schema.kind === "list" ? schema.keys : schema.kind === "leaf-list" ? [schema] : [];
  return source.desired.children(at, schema).flatMap((child) => {
    const texts = keysOf(child);
    const all = leafs.reduce<Bindings | undefined>(
      (found, leaf, index) => unified(found, matchLeaf(keys[index] ?? [], leaf, texts[index] ?? "", source)),
      bindings,
    );
    return all === undefined ? [] : [{ at: child, bindings: all }];
  });
}

function valueBindings(at: Location, value: Pattern | undefined, source: RuleSource): Bindings | undefined {
  const { schema, path, text } = at;
  if (value === undefined || schema === undefined || !("type" in schema))
    return source.desired.has(at) ? new Map() : undefined;
  if (schema.kind === "leaf-list") {
    const parent = { path: path.slice(0, -1), text: text.slice(0, text.lastIndexOf("/")), schema: schema.parent };
    const texts = source.desired.children(parent, schema).flatMap(keysOf);
    if (texts.length === 0) return undefined;
    if (literalOf(value) !== undefined) return new Map();
    return matchPattern(value, source.isSecret(schema) ? [SOME_SECRET] : texts);
  }
  const present = source.desired.get(at);
  return present?.value === undefined || present.isDefault
    ? undefined
    : matchLeaf(value, schema, present.value, source);
}

function matchLeaf(
  pattern: Pattern,
  leaf: LeafSchema | LeafListSchema,
  text: string,
  { schema, isSecret }: RuleSource,
): Bindings | undefined {
  if (isSecret(leaf)) return new Map(unknownsOf(pattern).map((unknown) => [unknown, SOME_SECRET]));
  const literal = literalOf(pattern);
  const isMark = simpleTypesOf(leaf.type).every(({ kind }) => kind === "empty");
  if (literal === undefined || isMark) return matchPattern(pattern, isMark ? "true" : text);
  const canonical = readAsTyped(schema, leaf, literal);
  return canonical.kind === "ok" && canonical.value.text === text ? new Map() : undefined;
}

function keysOf({ path }: Location): readonly string[] {
  const last = path.at(-1);
  if (last?.kind === "entry") return last.keys.map(({ value }) => value);
  return last?.kind === "leaf-list-entry" ? [last.value] : [];
}
