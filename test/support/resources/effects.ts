/** The effects and management access of a change from one configuration to another. */
import { formatInstancePath } from "../../../model/path.ts";
import type { Schema } from "../../../model/schema.ts";
import type { DataTree } from "../../../model/tree.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { withoutHarmless } from "../../../plan/documents/plan-document.ts";
import { classifyOperations } from "../../../plan/impact.ts";
import type { ManagementAccess } from "../../../plan/management-path.ts";
import { operationPath } from "../../../plan/operation.ts";
import { overlapsAny, sectionEffects } from "../../../plan/section/effects.ts";
import { changeReader } from "../../../services/resources/read-change.ts";
import { noImpactRules } from "../no-impact-rules.ts";
import { ResourceLab, resource } from "./lab.ts";
import { packed, unpacked } from "../packed-trees.ts";
import { expect } from "vitest";

export type Specs = readonly (readonly [kind: string, spec: object])[];

export async function configured(schema: Schema, specs: Specs): Promise<DataTree> {
  const lab = new ResourceLab(schema);
  await lab.put(specs.map(([kind, spec], index) => resource(kind, `r${String(index)}`, spec)));
  return lab.tree();
}

const messagesOf = ({ effects }) => effects.map(({ message }) => message).sort();

/** Also checks that packed and shared entries, which are not read again, change no effect. */
export function changeOf(
  before: DataTree,
  after: DataTree,
  access: ManagementAccess = { address: undefined, user: "" },
) {
  const { operations } = compare(after, before, { defaultsMode: "explicit" });
  const stored = packed(before);
  const meaning = changeReader(undefined)(before, applyOperations(before, operations))!;
  const managementPaths = meaning.managementPaths(access, [], overlapsAny(operations));
  const whole = changeReader(undefined)(unpacked(stored), unpacked(applyOperations(stored, operations)));
  expect(messagesOf(changeReader(undefined)(stored, applyOperations(stored, operations)))).toEqual(messagesOf(whole));
  return {
    operations: operations.map(operationPath),
    effects: withoutHarmless(sectionEffects(meaning, operations)),
    newPeers: meaning.filters.newPeers?.map(formatInstancePath),
    management: classifyOperations(operations, { ...noImpactRules, managementPaths })
      .filter(({ impact }) => impact === "management-path")
      .map(operationPath),
  };
}
