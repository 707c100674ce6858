/** The objects that a family reads from a device, as resource documents that are still to be proved. */
import { PLAIN_MESSAGES } from "../../model/field-messages.ts";
import { formatInstancePath } from "../../model/path.ts";
import { KINDS } from "../../resources/families.ts";
import type { ModelFamily } from "../../resources/family.ts";
import { vlanRanges } from "../../resources/kinds/notation.ts";
import { type DeviceConfig, readResources, subjectOf } from "../../resources/read-resources.ts";
import type { StatusSubject } from "../../resources/status.ts";
import { entriesOf, fieldText, isCollection } from "./document-text.ts";
import { type Skipped, type Subject, defect } from "./findings.ts";
import type { Candidate } from "./prove.ts";

export interface ResourceSource {
  readonly family: ModelFamily;
  readonly config: DeviceConfig;
  readonly providerConfig: unknown;
}

export interface ReadObject extends Subject {
  /** Output of the kind's schema. */
  readonly spec: unknown;
  /** Paths of the subtrees that make it up. */
  readonly nodes: readonly string[];
}

export function readObjects(
  kind: string,
  { family, config, providerConfig }: ResourceSource,
): { readonly objects: readonly ReadObject[]; readonly skipped: readonly Skipped[] } {
  const objects: ReadObject[] = [];
  const skipped: Skipped[] = [];
  try {
    const { found, unread } = readResources(kind, family, config, providerConfig);
    for (const each of unread) skipped.push({ kind, name: labelOf(each), reason: "unread", message: each.reason });
    for (const { spec, nodes } of found.values()) {
      const subject = { kind, name: labelOf(subjectOf(kind, spec)) };
      const parsed = KINDS.get(kind)?.schema.safeParse(spec, PLAIN_MESSAGES);
      const issues = parsed?.error?.issues.map(({ path, message }) => `${["spec", ...path].join(".")}: ${message}`);
      if (issues !== undefined) skipped.push({ ...subject, reason: "invalid", message: issues.join("; ") });
      else objects.push({ ...subject, spec: parsed?.data, nodes: nodes.map(({ path }) => formatInstancePath(path)) });
    }
  } catch (error) {
    skipped.push({ kind, name: "", ...defect(error) });
  }
  return { objects, skipped };
}

export function resourceCandidate({ kind, name, spec, nodes }: ReadObject): Candidate {
  const short = written(spec, "without-empty-lists");
  const isValid = KINDS.get(kind)?.schema.safeParse(short).success === true;
  return { kind, name, nodes, head: fieldText("kind", kind), body: fieldText("spec", isValid ? short : written(spec)) };
}

function labelOf({ name, vrf }: StatusSubject): string {
  return vrf === undefined ? name : `${name} (VRF ${vrf})`.trimStart();
}

/** Every string of a spec is a template, in which `$$` is one dollar sign. */
function written(value: unknown, form?: "without-empty-lists"): unknown {
  if (typeof value === "string") return /\$[${]/u.test(value) ? value.replaceAll("$", () => "$$") : value;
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
