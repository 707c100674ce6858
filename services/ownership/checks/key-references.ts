/** A key that is a leafref into its own entry must find its value there. What desired state had before is not judged. */
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { type InstancePath, formatInstancePath, formatSegment, schemaPathOf } from "../../../model/path.ts";
import type { DataSchemaNode, LeafSchema, ListSchema } from "../../../model/schema.ts";
import { keyTargets } from "../../../model/key-targets.ts";
import { schemaAlong } from "../../../plan/schema-along.ts";
import { targetsAlong } from "../../compile/key-yields.ts";
import { ruleProblem } from "../../compile/rule-problem.ts";
import type { Yield } from "../../compile/yield.ts";
import { itemValue } from "../draft/assert-yields.ts";
import type { DeviceDraft } from "../draft/device-draft.ts";
import { onDevices } from "../../device-prefix.ts";

/** Needs a draft in which the yields are written. */
export function keyProblems(draft: DeviceDraft, yields: readonly Yield[]): readonly Diagnostic[] {
  const seen = new Set<string>();
  return yields
    .filter(({ relation, absent }) => relation === "owns" && absent !== true)
    .flatMap((each) => [...differingTarget(draft, each), ...missingTargets(draft, each, seen)]);
}

function differingTarget(
  { schema, base }: DeviceDraft,
  { path, text, value, writer, schema: leaf }: Yield,
): Diagnostic[] {
  if (value?.kind !== "plain" || leaf.parent?.parent?.kind !== "list") return [];
  const key = targetsAlong(schema, path).find((each) => each.leaf === leaf)?.value;
  if (key === undefined || key === value.text) return [];
  const before = base.items.get(text);
  const stood = before && itemValue(before.item);
  if (stood?.kind === "plain" && stood.text === value.text) return [];
  const message = `${text} is ${JSON.stringify(value.text)}, but the key that refers to it is ${JSON.stringify(key)}`;
  const problem = onDevices(base.name, ruleProblem("rule-key", message, writer));
  return [{ ...problem, remedy: "give both the same value, or omit the leaf" }];
}

/** For the keys of new entries whose targets are not filled. */
function missingTargets(draft: DeviceDraft, { path, writer }: Yield, seen: Set<string>): Diagnostic[] {
  return schemaAlong(draft.schema, path).flatMap((list, depth) => {
    const segment = path[depth];
    if (list.kind !== "list" || segment?.kind !== "entry") return [];
    return list.keys.flatMap((key, index) => {
      const target = unfilledTarget(list, key);
      if (target === undefined) return [];
      const entry = formatInstancePath(path.slice(0, depth + 1));
      const value = segment.keys[index]?.value ?? "";
      if (seen.has(`${key.name} ${entry}`) || draft.base.items.has(entry)) return [];
      seen.add(`${key.name} ${entry}`);
      if (hasValue(draft, entry, target, list, value)) return [];
      const leaf = target.map(({ name }) => name).join("/");
      const message = `the key ${key.name} of ${entry} refers to a node that is not set; add ${leaf} with the value ${JSON.stringify(value)}`;
      return [onDevices(draft.base.name, ruleProblem("rule-key", message, writer))];
    });
  });
}

/** The steps from an entry to the target of its key, if that is inside the entry and is no `keyTargets`. */
function unfilledTarget(list: ListSchema, key: LeafSchema): InstancePath | undefined {
  const { type } = key;
  if (type.kind !== "leafref" || !type.requireInstance || !/^\s*\.\.\/(?!\.\.)/u.test(type.path.text)) return undefined;
  const target = type.target();
  if (!target.config || (target.kind === "leaf" && (target.isKey || target.defaultText !== undefined)))
    return undefined;
  if (keyTargets(list).some((each) => each.key === key)) return undefined;
  const steps = [];
  for (let node: DataSchemaNode | undefined = target; node !== list; node = node.parent) {
    if (node === undefined) return undefined;
    steps.unshift({ kind: "node", module: node.module, name: node.name } as const);
  }
  return steps;
}

function hasValue(draft: DeviceDraft, entry: string, target: InstancePath, list: ListSchema, value: string): boolean {
  const steps = target.map((step, index) => `/${formatSegment(step, (target[index - 1] ?? list).module)}`).join("");
  return draft.below(entry).some((path) => {
    const item = draft.item(path)?.item;
    const found = item && itemValue(item);
    const bare = schemaPathOf(path.slice(entry.length));
    return bare === steps && found?.kind === "plain" && found.text === value;
  });
}
