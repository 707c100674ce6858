/** Turns edits into a proposal. An edit owns nothing; like a later put, it overrides what services require. */
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import { isConfigured } from "../../model/item.ts";
import { isInSubtree, subtreeRoots } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import type { Steps } from "../../model/steps.ts";
import { type DesiredState, type DeviceId, MANUAL_EDIT, type Setter } from "../desired-state.ts";
import { conflictsOf } from "../ownership/checks/conflicts.ts";
import { deleteNodes } from "../ownership/draft/delete-nodes.ts";
import { type DeviceDraft, draftsOf } from "../ownership/draft/device-draft.ts";
import { followEntries } from "../ownership/draft/follow-entries.ts";
import type { Explanation } from "../ownership/explanation.ts";
import { structuralOverrides } from "../ownership/checks/overrides.ts";
import { placeEntries, placedLists } from "../ownership/draft/placement.ts";
import { type DeviceRequest, writtenOrder } from "../ownership/device-wish.ts";
import { type Proposal, proposalOf } from "../ownership/propose.ts";
import { statusWrites } from "../ownership/put-statuses.ts";
import { editProblem } from "./compile-edit.ts";
import type { CompiledEdit } from "./edit.ts";
import { keyProblems } from "../ownership/checks/key-references.ts";
import { addDerivedLines } from "../lines/derived-lines.ts";
import { withStoredYields } from "../lines/stored-yields.ts";
import { writeNode } from "../ownership/draft/write-node.ts";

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
    const given = edits.get(id);
    if (given === undefined) continue;
    yield;
    const edit = asStored(draft, given);
    const applied = yield* applyEdit(draft, edit, { kind: "edit", actor }, state.services);
    if (applied.kind === "error") return applied;
    explained.push(applied.value);
    const asserted = [...edit.yields.map(({ text }) => text), ...placedLists(edit.yields), ...edit.clear];
    if (edit.isWhole === true || asserted.length + draft.touched().length > 0)
      requests.set(id, {
        asserted,
        clear: edit.clear,
        ...writtenOrder(draft, edit.written ?? []),
        ...(edit.counted && { counted: edit.counted }),
      });
  }
  const explanations = explained.flat();
  const [first] = edits.values();
  const missing = first?.isDeletion ? first.clear.filter((_, index) => !deletesAny(index, drafts, edits)) : [];
  if (missing.length > 0) return failure(missing.map(nothingToDo));
  const onlyDeletes = edits.values().every(({ yields, written }) => yields.length === 0 && written === undefined);
  if (explanations.length === 0 && first !== undefined && onlyDeletes) return failure([nothingToDo(first.clear[0])]);
  const statuses = statusWrites(state, drafts, [], { kind: "submission", writers: () => MANUAL_EDIT });
  const writes = { services: [], definitions: [], statuses };
  return ok(yield* proposalOf(state, { drafts, explanations, requests, writes }));
}

/** On a CLI device, setting a default deletes its line. */
function asStored(draft: DeviceDraft, edit: CompiledEdit): CompiledEdit {
  if (edit.written !== undefined) return edit;
  const yields = withStoredYields(draft, [{ yields: edit.yields, before: [] }]).flatMap((each) => each.yields);
  const defaults = yields.flatMap(({ absent, text }) => (absent === true ? text : []));
  return { yields: yields.filter(({ absent }) => absent !== true), clear: [...edit.clear, ...defaults] };
}

/** Some device had configuration at the path with this index. Each device may spell the path in its own way. */
function deletesAny(
  index: number,
  drafts: ReadonlyMap<DeviceId, DeviceDraft>,
  edits: ReadonlyMap<DeviceId, CompiledEdit>,
): boolean {
  return [...drafts].some(([id, draft]) => {
    const root = edits.get(id)?.clear[index];
    return (
      root !== undefined &&
      draft.touched().some((path) => isInSubtree(path, root) && isConfigured(draft.base.items.get(path)?.item))
    );
  });
}

function nothingToDo(path: string | undefined): Diagnostic {
  if (path === undefined)
    return editProblem("not-set", "the value holds no configuration", "to delete nodes, use tenure delete");
  return editProblem(
    "not-set",
    `the desired configuration has nothing at ${path}`,
    "tenure show DEVICE; a node that was added out of band is deleted by tenure plan create --device DEVICE",
  );
}

function* applyEdit(
  draft: DeviceDraft,
  { yields, clear, written }: CompiledEdit,
  setBy: Setter,
  services: DesiredState["services"],
): Steps<Result<readonly Explanation[]>> {
  const { schema, base } = draft;
  const conflicts = conflictsOf(
    yields.map((each) => ({ device: base.name, schema, yield: each, instance: each.writer })),
  );
  if (conflicts.length > 0) return failure(conflicts.map((each) => ({ ...each, remedy: "remove one of them" })));
  yield;
  const explain: Explanation[] = [];
  const kept = new Set(clear.length === 0 ? [] : yields.flatMap(({ text }) => subtreeRoots(text)));
  const surplus = clear
    .flatMap((root) => draft.subtree(root))
    .filter((path) => !kept.has(path) && isConfigured(draft.item(path)?.item));
  yield;
  deleteNodes(draft, surplus, setBy, explain);
  for (const each of yields) {
    yield;
    writeNode(draft, each, setBy, explain);
  }
  if (written === undefined) addDerivedLines(draft, yields, explain, setBy);
  const errors = [...keyProblems(draft, yields), ...placeEntries(draft, yields, () => setBy, explain)];
  followEntries(draft, services);
  return errors.length > 0 ? failure(errors) : ok([...explain, ...structuralOverrides(draft, explain)]);
}
