/** The out-of-band changes that a plan reports, as the lines of their device. */
import { type DataTree, findNode } from "../../model/tree.ts";
import { applyOperations } from "../compare/apply-operations.ts";
import { operationsFromDocuments } from "../documents/operation-json.ts";
import type { Finding } from "../finding.ts";
import type { Operation } from "../operation.ts";
import { changedLines } from "./changed-lines.ts";

export function withDriftLines(findings: readonly Finding[], running: DataTree): readonly Finding[] {
  const corrections = findings.map((finding) => correctionOf(finding, running));
  const desired = applyOperations(
    running,
    corrections.filter((each) => each !== undefined),
  );
  return findings.map((finding, at) => {
    const path = corrections[at]?.path;
    const lines = path && changedLines(running, desired, path);
    return finding.kind === "drift" && lines !== undefined ? { ...finding, lines } : finding;
  });
}

/** From the values of the finding, which have no clear secret. */
function correctionOf(finding: Finding, running: DataTree): Operation | undefined {
  if (finding.kind !== "drift" || finding.op === "move") return undefined;
  const { path, expected: after, found: before = null } = finding;
  const edit = after === undefined ? ({ op: "delete", before } as const) : ({ op: "create", after } as const);
  const read = operationsFromDocuments(running.schema, [{ ...edit, path, causes: [], impact: "ordinary" }]);
  const [operation] = read.kind === "ok" ? read.value : [];
  const parent = operation?.path.slice(0, -1) ?? [];
  return parent.length === 0 || findNode(running, parent) !== undefined ? operation : undefined;
}
