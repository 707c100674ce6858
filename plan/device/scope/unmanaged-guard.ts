/** Finds the unmanaged nodes that the operations of a plan would delete or overwrite. */
import { type InstancePath, formatInstancePath, listPath } from "../../../model/path.ts";
import { type DataTree, findNode } from "../../../model/tree.ts";
import { UnmanagedIndex, type UnmanagedNode } from "../../../model/unmanaged.ts";
import type { PlanSection } from "../../documents/plan-document.ts";
import { type Operation, impliedDeletes, operationPath } from "../../operation.ts";
import { renderGnmiSet } from "../../render/render-gnmi-set.ts";
import { schemaAlong } from "../../schema-along.ts";
import type { ScopedRead } from "./scope-report.ts";
import { implicitlyDeleted } from "./unmanaged-implicit.ts";

export interface PlannedEdit {
  /** The managed configuration before and after the operations. */
  readonly planned: DataTree;
  readonly expected: DataTree;
  readonly operations: readonly Operation[];
}

/** Each affected node, with the cause. */
export function endangeredNodes(
  edit: PlannedEdit,
  unmanaged: readonly UnmanagedNode[],
  protocol: string | undefined,
): ReadonlyMap<UnmanagedNode, string> {
  if (unmanaged.length === 0 || edit.operations.length === 0) return new Map();
  const index = new UnmanagedIndex(unmanaged);
  const found = new Map(implicitlyDeleted(edit.planned, edit.expected, unmanaged));
  const add = (path: string, verb: string): void => {
    for (const node of index.below(path)) found.set(node, `it ${verb} ${path}`);
  };
  if (protocol === "gnmi") for (const path of replacedBySet(edit)) add(formatInstancePath(path), "replaces all of");
  for (const operation of edit.operations) {
    const path = operationPath(operation);
    const covering = index.covering(path);
    if (covering !== undefined) found.set(covering, `it writes ${path}`);
    if (operation.op === "delete") add(path, "deletes");
    for (const implied of impliedDeletes(operation)) add(formatInstancePath(implied.path), "implicitly deletes");
  }
  return found;
}

/** gNMI sets a leaf-list or a reordered list as a whole, and may replace the container of such a list. */
function replacedBySet({ planned, operations }: PlannedEdit): readonly InstancePath[] {
  const set = renderGnmiSet(planned, operations, { reveal: "fingerprint" });
  const leafLists = operations.flatMap(({ path }) => (path.at(-1)?.kind === "leaf-list-entry" ? [listPath(path)] : []));
  const lists = (set.kind === "ok" ? set.value.wholeLists : []).map((list) => {
    const isList = schemaAlong(planned.schema, list).at(-1)?.kind === "list";
    return isList && findNode(planned, list.slice(0, -1))?.kind === "container" ? list.slice(0, -1) : list;
  });
  return [...leafLists, ...lists];
}

/** Unmanaged nodes of a later read that the plan would affect although its reviewers did not see them. */
export function unmanagedStaleness(
  base: PlannedEdit & { readonly section: Pick<PlanSection, "findings" | "write"> },
  { unmanaged = [] }: Pick<ScopedRead, "unmanaged">,
): readonly { readonly path: string; readonly message: string }[] {
  const { findings, write } = base.section;
  const allowed = new Set(
    findings.flatMap((each) => (each.kind === "unmanaged" && each.effect === "deleted" ? [each.path] : [])),
  );
  return [...endangeredNodes(base, unmanaged, write?.protocol)]
    .filter(([{ path }]) => !allowed.has(path))
    .map(([{ path }, cause]) => ({ path, message: `the plan would affect the new unmanaged node ${path}: ${cause}` }));
}
