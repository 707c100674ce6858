/** Warns where one document would do different things on its targets. */
import { getOrCreate, grouped } from "../../model/grouped.ts";
import { capabilitiesOf } from "../../resources/families.ts";
import type { FieldMeaning, ResourceNote } from "../../resources/mapping/mapping.ts";
import type { DeviceId } from "../desired-state.ts";
import type { ResourceRule } from "../documents/document-types.ts";
import type { ResourceEdit } from "./resource-edit.ts";

type Edits = ReadonlyMap<DeviceId, readonly ResourceEdit[]>;

/** Takes the edits of one instance. */
export function withTargetWarnings(edits: Edits): Edits {
  const samples = new Map<ResourceRule, Map<string, ResourceEdit>>();
  const meanings = new Map<ResourceRule, Map<string, FieldMeaning>>();
  for (const edit of [...edits.values()].flat()) {
    const { rule } = edit.resource;
    getOrCreate(samples, rule, () => new Map()).set(edit.family.name, edit);
    for (const each of edit.meanings) getOrCreate(meanings, rule, () => new Map()).set(JSON.stringify(each), each);
  }
  const warned = (edit: ResourceEdit): ResourceEdit => ({
    ...edit,
    warnings: [
      ...edit.warnings,
      ...listWarnings(edit, [...(samples.get(edit.resource.rule)?.values() ?? [])]),
      ...edit.meanings.flatMap((each) => meaningWarning(each, [...(meanings.get(edit.resource.rule)?.values() ?? [])])),
    ],
  });
  return new Map([...edits].map(([device, all]) => [device, all.map(warned)]));
}

/** `others` has one edit of the same document for each family among the targets. */
function listWarnings(edit: ResourceEdit, others: readonly ResourceEdit[]): readonly ResourceNote[] {
  const { kind, exclusive } = edit.resource.rule;
  const replaces = ({ family }: ResourceEdit, field: string): boolean =>
    capabilitiesOf(family).get(kind)?.replaces?.(edit.resource.spec, edit.before.spec).includes(field) === true;
  return (exclusive === undefined && others.length > 1 ? edit.unlisted : []).flatMap((field) => {
    const isReplaced = replaces(edit, field);
    const differing = others.flatMap((other) => (replaces(other, field) === isReplaced ? [] : other.family.name));
    const [here, there] = isReplaced ? ["replaces", "adds to"] : ["adds to", "replaces"];
    const message = `${field} ${here} the present list here, but ${there} it on ${differing.join(", ")}; give exclusive: true to replace, or false to add`;
    return differing.length === 0 ? [] : { field, message };
  });
}

/** Values that differ between targets were chosen for them, and are not compared. */
function meaningWarning({ field, value, effect }: FieldMeaning, all: readonly FieldMeaning[]): ResourceNote | [] {
  const differing = all.filter((other) => other.field === field && other.value === value && other.effect !== effect);
  const elsewhere = [...grouped(differing, (other) => other.effect)].map(
    ([text, others]) =>
      `on ${others
        .map(({ platform }) => platform)
        .sort()
        .join(" and ")} it ${text}`,
  );
  return elsewhere.length === 0
    ? []
    : { field, message: `${field} ${value} ${effect} here; ${elsewhere.sort().join("; ")}` };
}
