/** Turns edits into a proposal. An edit owns nothing; like a later put, it overrides what services require. */
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import { isConfigured } from "../../model/item.ts";
import { formatInstancePath, subtreeRoots } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import type { Steps } from "../../model/steps.ts";
import { schemaAlong } from "../../plan/schema-along.ts";
import type { Yield } from "../compile/yield.ts";
import { type DesiredState, type DeviceId, MANUAL_EDIT, type Setter } from "../desired-state.ts";
import { existsByItself, explainPut, structuralItem, yieldItem } from "../ownership/draft/assert-yields.ts";
import { conflictsOf } from "../ownership/checks/conflicts.ts";
import { deleteNodes } from "../ownership/draft/delete-nodes.ts";
import { type DeviceDraft, draftsOf } from "../ownership/draft/device-draft.ts";
import { endOtherCases } from "../ownership/draft/end-other-cases.ts";
import { followEntries } from "../ownership/draft/follow-entries.ts";
import type { Explanation } from "../ownership/explanation.ts";
import { structuralOverrides } from "../ownership/checks/overrides.ts";
import { placeEntries, placedLists } from "../ownership/draft/placement.ts";
import type { DeviceRequest } from "../ownership/device-wish.ts";
import { type Proposal, proposalOf } from "../ownership/propose.ts";
import { statusWrites } from "../ownership/put-statuses.ts";
import { editProblem } from "./compile-edit.ts";
import type { CompiledEdit } from "./edit.ts";
import { keyProblems } from "../ownership/checks/key-references.ts";

/** Needs the same state as `propose`. Deleting a node that none of the devices has is an error. */
export function* proposeEdit(
  state: DesiredState,
  schemas: ReadonlyMap<DeviceId, Schema>,
  edits: ReadonlyMap<DeviceId, CompiledEdit>,
  actor: string,
): Steps<Result<Proposal>> {
  const drafts = draftsOf(state, schemas);
  const explained: (readonly Explanation[])[] = [];
  const requests = new Map<DeviceId, DeviceRequest>();
  for (const [id, draft] of drafts) {
    const edit = edits.get(id);
    if (edit === undefined) continue;
    yield;
    const applied = applyEdit(draft, edit, { kind: "edit", actor }, state.services);
    if (applied.kind === "error") return applied;
    explained.push(applied.value);
    const asserted = [...edit.yields.map(({ text }) => text), ...placedLists(edit.yields), ...edit.clear];
    if (asserted.length + draft.touched().length > 0) requests.set(id, { asserted, clear: edit.clear });
  }
  const explanations = explained.flat();
  const [first] = edits.values();
  if (explanations.length === 0 && first?.yields.length === 0) return failure([nothingToDo(first)]);
  const statuses = statusWrites(state, drafts, [], { kind: "submission", writers: () => MANUAL_EDIT });
  const writes = { services: [], definitions: [], statuses };
  return ok(yield* proposalOf(state, { drafts, explanations, requests, writes }));
}

function nothingToDo({ clear: [path] }: CompiledEdit): Diagnostic {
  if (path === undefined)
    return editProblem("not-set", "the value holds no configuration", "to delete nodes, use tenure delete");
  return editProblem(
    "not-set",
    `the desired configuration has nothing at ${path}`,
    "tenure show DEVICE; a node that was added out of band is deleted by tenure plan create",
  );
}

function applyEdit(
  draft: DeviceDraft,
  { yields, clear }: CompiledEdit,
  setBy: Setter,
  services: DesiredState["services"],
): Result<readonly Explanation[]> {
  const { schema, base } = draft;
  const conflicts = conflictsOf(
    yields.map((each) => ({ device: base.name, schema, yield: each, instance: each.writer })),
  );
  if (conflicts.length > 0) return failure(conflicts.map((each) => ({ ...each, remedy: "remove one of them" })));
  const explain: Explanation[] = [];
  const kept = new Set(clear.length === 0 ? [] : yields.flatMap(({ text }) => subtreeRoots(text)));
  const surplus = clear
    .flatMap((root) => draft.subtree(root))
    .filter((path) => !kept.has(path) && isConfigured(draft.item(path)?.item));
  deleteNodes(draft, surplus, setBy, explain);
  for (const each of yields) writeNode(draft, each, setBy, explain);
  const errors = [...keyProblems(draft, yields), ...placeEntries(draft, yields, () => setBy, explain)];
  followEntries(draft, services);
  return errors.length > 0 ? failure(errors) : ok([...explain, ...structuralOverrides(draft, explain)]);
}

function writeNode(draft: DeviceDraft, node: Yield, setBy: Setter, explain: Explanation[]): void {
  const by = { device: draft.base.device, service: MANUAL_EDIT };
  for (const [index, schema] of schemaAlong(draft.schema, node.path).slice(0, -1).entries()) {
    const ancestor = node.path.slice(0, index + 1);
    const path = formatInstancePath(ancestor);
    if (!existsByItself(schema) || draft.item(path) !== undefined) continue;
    draft.put(structuralItem(draft, ancestor, schema), setBy);
    draft.reorder(ancestor, "append", setBy);
    explain.push({ kind: "created", ...by, path });
  }
  for (const path of endOtherCases(draft, node.path)) explain.push({ kind: "case-ended", ...by, path, by: node.text });
  const before = draft.item(node.text)?.item;
  draft.put(before?.kind === "entry" ? before : yieldItem(draft, node), setBy);
  if (before === undefined) draft.reorder(node.path, "append", setBy);
  explainPut(by.device, node, before, draft.linksAt(node.text), explain);
}
