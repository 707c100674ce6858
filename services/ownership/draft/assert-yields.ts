/**
 * Writes the values that an instance's rules output. The newer write wins regardless of
 * creation order (rule 2). Conflicts within a submission (rule 3) were checked earlier.
 */
import type { Item } from "../../../model/item.ts";
import { type InstancePath, formatInstancePath } from "../../../model/path.ts";
import type { DataSchemaNode } from "../../../model/schema.ts";
import { type Value, sameText } from "../../../model/value.ts";
import { parseValue, simpleTypesOf } from "../../../model/values/canonical-value.ts";
import { schemaAlong } from "../../../plan/schema-along.ts";
import type { Yield } from "../../compile/yield.ts";
import type { ExistedBefore, ServiceLink } from "../../desired-state.ts";
import type { DeviceDraft } from "./device-draft.ts";
import { endOtherCases } from "./end-other-cases.ts";
import type { Explanation } from "../explanation.ts";
import { widerExclusion } from "../../../model/exclusive-list.ts";

/**
 * Writes the rule outputs of one instance on one device into the draft. Returns its links: to the items that its rules
 * name, and (`implied`) to the entries and presence containers created for them. The outputs with a `held`
 * path get their links and are not written.
 */
export function assertYields(
  draft: DeviceDraft,
  service: string,
  yields: readonly Yield[],
  explain: Explanation[],
  held: ReadonlySet<string> = new Set(),
): readonly ServiceLink[] {
  const links = new Map<string, ServiceLink>();
  const earlier = new Map(
    draft
      .linksOf(service)
      .filter(needsNode)
      .map((link) => [`${link.relation} ${link.path}`, link]),
  );
  const setBy = { kind: "service", service } as const;
  const device = draft.base.device;
  const addLink = (link: ServiceLink): void => {
    const key = `${link.relation} ${link.path}`;
    const present = links.get(key);
    // An explicit rule takes precedence over an implied ancestor.
    if (present === undefined || (present.implied && !link.implied)) links.set(key, link);
    else if (present.exclusive !== undefined)
      links.set(key, link.exclusive ? { ...link, exclusive: widerExclusion(present.exclusive, link.exclusive) } : link);
  };

  const existedBefore = (path: string, known: ServiceLink | undefined): ExistedBefore | undefined =>
    known === undefined ? existenceBefore(draft, path) : known.existedBefore;

  // Parents come first, so that an entry with its own rule is created by that rule.
  const owns = oneEach(yields, "owns")
    .filter(needsNode)
    .filter(
      (each) =>
        each.implied !== true ||
        earlier.has(`owns ${each.text}`) ||
        (!held.has(each.text) && lacksKeyTarget(draft, each)),
    )
    .sort((a, b) => a.path.length - b.path.length);
  for (const each of owns) {
    const isHeld = held.has(each.text);
    for (const [index, schema] of schemaAlong(draft.schema, each.path).slice(0, -1).entries()) {
      if (!existsByItself(schema)) continue;
      const ancestor = each.path.slice(0, index + 1);
      const text = formatInstancePath(ancestor);
      const known = earlier.get(`owns ${text}`);
      // An ancestor shared by several instances of a submission is created by all of them, in any order.
      if (draft.isNew(text) && !isHeld)
        addLink(
          ownLink(service, device, text, {
            scope: "subtree",
            implied: true,
            existedBefore: existedBefore(text, known),
            ...chainOf(each),
          }),
        );
      else if (known?.implied === true) addLink(withChainOf(each, known));
      if (isHeld || draft.item(text) !== undefined) continue;
      draft.put(structuralItem(draft, ancestor, schema), setBy);
      draft.reorder(ancestor, "append", setBy);
      explain.push({ kind: "created", device, path: text, service });
    }
    for (const path of isHeld ? [] : endOtherCases(draft, each.path))
      explain.push({ kind: "case-ended", device, path, service, by: each.text });
    const before = draft.item(each.text);
    const others = draft.linksAt(each.text).filter((link) => link.service !== service);
    const known = earlier.get(`owns ${each.text}`);
    addLink({
      ...ownLink(service, device, each.text, {
        scope: each.scope ?? known?.scope ?? (isEntryLike(each.schema) && draft.isNew(each.text) ? "subtree" : "node"),
        implied: each.implied === true,
        existedBefore: existedBefore(each.text, known),
      }),
      value: each.value,
      ...(each.rest && { rest: each.rest }),
      onRemove: each.onRemove,
      ...chainOf(each),
      ...(known?.kept && { kept: true }),
      ...(known?.replaces && { replaces: true }),
      ...(known?.erased && { erased: known.erased }),
    });
    if (isHeld) continue;
    draft.put(yieldItem(draft, each), setBy);
    if (before === undefined) draft.reorder(each.path, "append", setBy);
    explainPut(device, each, before?.item, others, explain);
    const stood = draft.base.items.get(each.text);
    if (known === undefined && stood !== undefined && before !== undefined && isAsWanted(stood.item, each.value))
      explain.push({ kind: "taken", device, path: each.text, service, since: stood.since });
  }

  for (const each of [...oneEach(yields, "depends"), ...yields.filter((one) => !needsNode(one))]) {
    addLink({
      service,
      device,
      path: each.text,
      relation: each.relation,
      ...(each.absent && { absent: true }),
      ...(each.exclusive && { exclusive: each.exclusive }),
      value: each.value,
      scope: "node",
      onRemove: each.onRemove,
      existedBefore: undefined,
      implied: false,
      ...chainOf(each),
    });
  }
  return [...links.values()];
}

function chainOf({ chain }: Yield): Pick<ServiceLink, "chain"> {
  return chain === undefined ? {} : { chain: chain.definitions };
}

function withChainOf(each: Yield, link: ServiceLink): ServiceLink {
  return (each.chain ?? link.chain) === undefined ? link : { ...link, chain: each.chain?.definitions };
}

export function needsNode({ absent }: Pick<ServiceLink, "absent">): boolean {
  return absent !== true;
}

/** An existing entry whose key equals the default of its target is valid without it. */
function lacksKeyTarget(draft: DeviceDraft, { text, path, schema, value }: Yield): boolean {
  const isDefault = schema.kind === "leaf" && value?.kind === "plain" && value.text === schema.defaultText;
  return draft.isNew(text) && (!isDefault || draft.isNew(formatInstancePath(path.slice(0, -2))));
}

/** Merges the outputs for each item. Conflicting ones were refused earlier. */
function oneEach(yields: readonly Yield[], relation: Yield["relation"]): Yield[] {
  const byPath = new Map<string, Yield>();
  for (const each of yields) {
    if (each.relation !== relation) continue;
    const found = byPath.get(each.text);
    const same = found?.implied === true ? undefined : found;
    byPath.set(
      each.text,
      same === undefined ? each : { ...same, scope: same.scope ?? each.scope, value: same.value ?? each.value },
    );
  }
  return [...byPath.values()];
}

/**
 * The item's state before any service owned it. Excludes what this submission created or a former owner left behind.
 */
function existenceBefore(draft: DeviceDraft, path: string): ExistedBefore | undefined {
  const earlier = draft.ownersBefore(path);
  // Thousands of services may share a new entry, such as the IRB port of their units.
  if (earlier.length === 0 && !draft.base.items.has(path)) return undefined;
  const owners = [...draft.linksAt(path).filter((link) => link.relation === "owns"), ...earlier].filter(needsNode);
  if (owners.length > 0) return owners.find((link) => link.existedBefore !== undefined)?.existedBefore;
  const base = draft.base.items.get(path);
  return base === undefined || base.retained ? undefined : { since: base.since, value: itemValue(base.item) };
}

function isAsWanted(stood: Item, wanted: Value | undefined): boolean {
  const value = itemValue(stood);
  return wanted === undefined || (value !== undefined && sameText(value, wanted));
}

export function explainPut(
  device: string,
  each: Yield,
  stood: Item | undefined,
  others: readonly ServiceLink[],
  explain: Explanation[],
): void {
  const { text: path, service, value: after } = each;
  const before = stood === undefined ? undefined : itemValue(stood);
  if (after === undefined) {
    if (stood === undefined) explain.push({ kind: "created", device, path, service });
    return;
  }
  if (before !== undefined && sameText(before, after)) return;
  explain.push({ kind: "set", device, path, service, before, after });
  for (const { service: overridden, value } of others)
    if (value !== undefined && !sameText(value, after))
      explain.push({ kind: "overrides", device, path, service, overridden, before, after });
}

function ownLink(
  service: string,
  device: string,
  path: string,
  rest: Pick<ServiceLink, "scope" | "implied" | "existedBefore" | "chain">,
): ServiceLink {
  return { service, device, path, relation: "owns", value: undefined, onRemove: "delete", ...rest };
}

export function existsByItself(schema: DataSchemaNode): boolean {
  return schema.kind !== "container" || schema.presence;
}

function isEntryLike(schema: DataSchemaNode): boolean {
  return schema.kind === "list" || schema.kind === "container";
}

export function itemValue(item: Item): Value | undefined {
  return item.kind === "leaf" || item.kind === "leaf-list-entry" ? item.value : undefined;
}

export function structuralItem(draft: DeviceDraft, path: InstancePath, schema: DataSchemaNode): Item {
  const text = formatInstancePath(path);
  const last = path.at(-1);
  if (schema.kind !== "list" || last?.kind !== "entry") return { kind: "container", path: text };
  const keyTypes = schema.keys.map((key, index) => {
    const types = simpleTypesOf(key.type);
    const only = types.length === 1 ? types[0] : undefined;
    if (only !== undefined) return only.kind;
    const value = parseValue(key.type, last.keys[index]?.value ?? "", {
      schema: draft.schema,
      form: { kind: "canonical" },
    });
    return value.kind === "ok" ? value.value.type : "string";
  });
  return { kind: "entry", path: text, keyTypes };
}

export function yieldItem(draft: DeviceDraft, each: Yield): Item {
  if (each.opaque !== undefined) return each.opaque;
  if (each.value !== undefined) {
    return each.schema.kind === "leaf"
      ? { kind: "leaf", path: each.text, value: each.value, origin: "set" }
      : { kind: "leaf-list-entry", path: each.text, value: each.value };
  }
  return structuralItem(draft, each.path, each.schema);
}
