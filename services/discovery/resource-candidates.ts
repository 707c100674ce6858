/** The objects that a family reads from a device, as resource documents that are still to be proved. */
import { PLAIN_MESSAGES } from "../../model/field-messages.ts";
import { formatInstancePath } from "../../model/path.ts";
import { KINDS, capabilitiesOf } from "../../resources/families.ts";
import type { Found, ModelFamily } from "../../resources/family.ts";
import { vlanRanges } from "../../resources/kinds/notation.ts";
import { replaceableLists, valuesAt } from "../../resources/lists.ts";
import { type DeviceConfig, readResources, subjectOf } from "../../resources/read-resources.ts";
import type { StatusSubject } from "../../resources/status.ts";
import { entriesOf, fieldText, isCollection } from "./document-text.ts";
import { type Skipped, type Subject, type UnreadField, defect } from "./findings.ts";
import type { Candidate } from "./trials.ts";
import { followsRedistribution } from "../../resources/mapping/policy-chain.ts";
import type { ConfigNode } from "../../resources/mapping/config-node.ts";
import { DELETE_OBJECT } from "../instance-details.ts";

/** A discovered document stands for configuration that exists, so deleting the document is meant to delete that. */
export const ON_REMOVE = fieldText("onRemove", DELETE_OBJECT);

export interface ResourceSource {
  readonly family: ModelFamily;
  readonly config: DeviceConfig;
  readonly providerConfig: unknown;
}

export interface ReadObject extends Subject {
  /** Output of the kind's schema. */
  readonly spec: unknown;
  readonly redundant?: readonly string[];
  /** The document's `layout`, if it needs one. */
  readonly layout?: object | undefined;
  /** Paths of its `copiedNodes`. */
  readonly copied?: readonly string[];
  /** Paths of the subtrees that make it up. */
  readonly nodes: readonly string[];
}

export interface ReadObjects {
  readonly objects: readonly ReadObject[];
  readonly skipped: readonly Skipped[];
  readonly unreadFields: readonly UnreadField[];
  /** The objects that were read, and those that were skipped. */
  readonly present: readonly PresentObject[];
}

export function readObjects(kind: string, { family, config, providerConfig }: ResourceSource): ReadObjects {
  const objects: ReadObject[] = [];
  const skipped: Skipped[] = [];
  const unreadFields = fieldsOf({ kind, name: "" }, capabilitiesOf(family).get(kind)?.unsupported);
  const present: PresentObject[] = [];
  try {
    const { found, unread } = readResources(kind, family, config, providerConfig);
    const isAdded = (name: string): boolean => kind === "RoutingPolicy" && followsRedistribution(name);
    for (const each of unread.filter(({ name }) => !isAdded(name))) {
      skipped.push({ kind, name: labelOf(each), reason: "unread", message: each.reason, obstacles: each.obstacles });
      present.push({ kind, name: labelOf(each), nodes: each.nodes, vrf: each.vrf });
    }
    for (const each of found.values()) {
      const { spec } = each;
      const subject = { kind, name: labelOf(subjectOf(kind, spec)) };
      if (isAdded(subject.name)) continue;
      const nodes = pathsOf(each);
      present.push({ ...subject, nodes: each.nodes });
      unreadFields.push(...fieldsOf(subject, each.unreadFields));
      const parsed = KINDS.get(kind)?.schema.safeParse(spec, PLAIN_MESSAGES);
      const issues = parsed?.error?.issues.map(({ path, message }) => `${["spec", ...path].join(".")}: ${message}`);
      if (issues !== undefined)
        skipped.push({ ...subject, reason: "invalid", message: issues.join("; "), obstacles: issues });
      else if (each.unportable !== undefined) skipped.push({ ...subject, reason: "unread", message: each.unportable });
      else {
        const copied = pathsOf({ nodes: each.copiedNodes?.() ?? [] });
        const layout = layoutOf(each, family);
        const redundant = each.redundant?.() ?? [];
        objects.push({ ...subject, spec: parsed?.data, nodes, copied, layout, redundant });
      }
    }
  } catch (error) {
    skipped.push({ kind, name: "", ...defect(error) });
  }
  return { objects, skipped, unreadFields, present };
}

function layoutOf(object: Found, family: ModelFamily): object | undefined {
  const section = object.layout?.();
  return entriesOf(section).length === 0 ? undefined : { [family.name]: section };
}

function pathsOf({ nodes }: Pick<Found, "nodes">): string[] {
  return nodes.map(({ path }) => formatInstancePath(path));
}

function fieldsOf(subject: Subject, reasons: Readonly<Record<string, string>> = {}): UnreadField[] {
  return Object.entries(reasons).map(([field, message]) => ({ ...subject, field, message }));
}

export function resourceCandidate({ kind, name, spec: whole, nodes, layout, redundant = [] }: ReadObject): Candidate {
  const spec = escapedSpec(withoutFields(whole, redundant));
  const short = written(spec, "without-empty-lists");
  const isValid = KINDS.get(kind)?.schema.safeParse(short).success === true;
  const stated = isValid ? short : written(spec);
  const specText = fieldText("spec", stated) + (layout === undefined ? "" : fieldText("layout", escapedSpec(layout)));
  const [body = ON_REMOVE + specText, fallback] = exclusiveValues(kind, stated).map(
    (each) => ON_REMOVE + fieldText("exclusive", each) + specText,
  );
  return { kind, name, nodes, head: fieldText("kind", kind), body, fallback };
}

/** `fields` are dotted paths. */
export function withoutFields(spec: unknown, fields: readonly string[]): unknown {
  const kept = entriesOf(spec).filter(([name]) => !fields.includes(name));
  return Object.fromEntries(
    kept.map(([name, value]) => {
      const inner = fields.filter((field) => field.startsWith(`${name}.`)).map((field) => field.slice(name.length + 1));
      return [name, inner.length === 0 ? value : withoutFields(value, inner)];
    }),
  );
}

/** The values of `exclusive` to try, in order. None for a spec without lists. */
function exclusiveValues(kind: string, spec: unknown): readonly boolean[] {
  const known = KINDS.get(kind);
  const fields = known === undefined ? [] : replaceableLists(known);
  if (!fields.some((field) => valuesAt(spec, field).some(Array.isArray))) return [];
  // `true` would also claim that the device has no other object of the kind.
  return fields.includes("name") ? [false] : [true, false];
}

function labelOf({ name, vrf }: StatusSubject): string {
  return vrf === undefined ? name : `${name} (VRF ${vrf})`.trimStart();
}

/** Every string of a spec is a template, in which `$$` is one dollar sign. */
export function escapedSpec(value: unknown): unknown {
  if (typeof value === "string") return /\$[${]/u.test(value) ? value.replaceAll("$", () => "$$") : value;
  if (Array.isArray(value)) return value.map(escapedSpec);
  return isCollection(value)
    ? Object.fromEntries(entriesOf(value).map(([key, each]) => [key, escapedSpec(each)]))
    : value;
}

export function written(value: unknown, form?: "without-empty-lists"): unknown {
  if (Array.isArray(value)) return value.map((each) => written(each, form));
  if (!isCollection(value)) return value;
  return Object.fromEntries(
    entriesOf(value)
      .filter(([, each]) => form === undefined || !Array.isArray(each) || each.length > 0)
      .map(([key, each]) => [key, key === "vlans" && Array.isArray(each) ? ranges(each) : written(each, form)]),
  );
}

function ranges(ids: readonly unknown[]): (string | number)[] {
  return vlanRanges(ids.map(Number))
    .split(",")
    .map((part) => (part.includes("-") ? part : Number(part)));
}

export interface PresentObject extends Subject {
  readonly nodes: readonly ConfigNode[];
  /** Only for an object that was not read. */
  readonly vrf?: string | undefined;
}
