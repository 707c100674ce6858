/** Tells a device that somebody changed from one that is as it was wanted before desired state changed. */
import { type InstancePath, formatInstancePath, listPath } from "../model/path.ts";
import type { Schema } from "../model/schema.ts";
import { parseCanonicalPath } from "../model/values/canonical-value.ts";
import type { Finding } from "./finding.ts";
import type { Operation } from "./operation.ts";
import { PathIndex } from "../model/paths/path-index.ts";

export interface EarlierGoal {
  /** Revision of the earlier desired state. */
  readonly since: number;
  /** What would bring the device back to it. */
  readonly operations: readonly Operation[];
}

/**
 * The operations, with the cause `recorded` instead of `drift` where the device has just what the earlier goal says: there desired state
 * changed, and the device was not told. Where the device has neither, it is drift.
 */
export function tellRecorded(operations: readonly Operation[], earlier: EarlierGoal): readonly Operation[] {
  const isAsBefore = asBefore(earlier);
  return operations.map((operation) =>
    operation.causes.every(({ kind }) => kind === "drift") && isAsBefore(operation.path, "insert" in operation)
      ? { ...operation, causes: [{ kind: "recorded", since: earlier.since }] }
      : operation,
  );
}

/** The findings of an accepting plan, with `undoes` where it takes back what desired state got since the earlier goal. */
export function tellUndone(schema: Schema, findings: readonly Finding[], earlier: EarlierGoal): readonly Finding[] {
  const isAsBefore = asBefore(earlier);
  return findings.map((finding) => {
    if (finding.kind !== "drift" || finding.scope !== "touched") return finding;
    const parsed = parseCanonicalPath(schema, finding.path);
    return parsed.kind === "ok" && isAsBefore(parsed.value.path, finding.insert !== undefined)
      ? { ...finding, undoes: earlier.since }
      : finding;
  });
}

/** Has the device at and below a path just what the earlier goal says? A `placed` entry stands in a user's order. */
function asBefore({ operations }: EarlierGoal): (path: InstancePath, placed: boolean) => boolean {
  const differing = new PathIndex<"differs">();
  const disordered = new Set<string>();
  for (const { op, path } of operations) {
    differing.add(path, "differs");
    if (op !== "replace") disordered.add(formatInstancePath(listPath(path)));
  }
  return (path, placed) =>
    // A place in a user's order is one value with the others.
    !(placed && disordered.has(formatInstancePath(listPath(path)))) && !differing.overlaps(path);
}
