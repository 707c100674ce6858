/** Has a device's running configuration changed since the plan was made? */
import type { DeviceReference } from "../../../../contract/device-reference.ts";
import { digestOf } from "../../../../graph/canonical-json.ts";
import type { DataTree } from "../../../../model/tree.ts";
import { differencesLine } from "../../../../plan/apply/differences.ts";
import { type Live, changesSince } from "../../../../plan/apply/verify-change.ts";
import { operationPath } from "../../../../plan/operation.ts";
import { type StaleReason, checkStale } from "../../../../plan/stale.ts";
import type { ConfigRead } from "../../../../providers/read.ts";
import type { SectionBase } from "../../../inventory/transactions/section-base.ts";
import { contentText } from "../../../../graph/documents/content-trees.ts";
import type { Reason, ReasonCode } from "../../../../plan/review/reason.ts";
import { isUnreadBy } from "./unread-differences.ts";

const SHOWN_PATHS = 5;

const CODES: Readonly<Record<StaleReason["kind"], ReasonCode>> = {
  "module-set": "modules-changed",
  "incomplete-observation": "stale",
  "observation-changed": "running-changed",
};

export interface LiveDevice {
  readonly base: SectionBase;
  readonly device: Pick<DeviceReference, "moduleSet">;
  /** Its running configuration, with secrets as fingerprints. */
  readonly tree: DataTree;
  readonly basicMode: ConfigRead["basicMode"];
  readonly unrelated: "refuse" | "allow";
}

export function staleReasons({ base, device, tree, basicMode, unrelated }: LiveDevice): readonly Reason[] {
  const verdict = checkStale({
    planned: {
      observationDigest: base.plannedContent,
      moduleSet: base.section.moduleSet,
      observed: base.planned,
      expected: base.expected,
      operations: base.operations,
    },
    live: {
      observationDigest: tree === base.planned ? base.plannedContent : digestOf(contentText(tree)),
      moduleSet: device.moduleSet ?? "",
      completeness: "complete",
      tree,
    },
    unrelated,
    compare: { defaultsMode: basicMode, device: base.device },
    softReferences: base.profile.quirks.softReferences,
  });
  if (verdict.kind === "fresh") return [];
  return verdict.reasons.map(
    (each) =>
      changedLinesReason(each, base, { tree, basicMode }) ?? { code: CODES[each.kind], message: reasonLine(each) },
  );
}

/** Undefined except on a CLI device. */
function changedLinesReason(reason: StaleReason, base: SectionBase, live: Live): Reason | undefined {
  if (reason.kind !== "observation-changed" || base.section.cli === undefined) return undefined;
  const paths = new Set(reason.paths.map(({ path }) => path));
  const changes = changesSince(base, base.planned, live).filter((each) => paths.has(operationPath(each)));
  if (changes.length === 0) return undefined;
  const isUnread = isUnreadBy(base, live.tree);
  const made = changes.filter((each) => !isUnread(each));
  if (made.length > 0)
    return {
      code: "running-changed",
      message: `the running configuration changed since the plan: ${differencesLine(made, live.tree)}`,
    };
  return {
    code: "stale",
    message: `Tenure now reads lines, or their order, that it did not read for this plan: ${differencesLine(changes, live.tree)}`,
  };
}

function reasonLine(reason: StaleReason): string {
  switch (reason.kind) {
    case "module-set":
      return "the device advertises different YANG modules";
    case "incomplete-observation":
      return "the device could not be read completely";
    case "observation-changed": {
      if (reason.paths.length === 0) return "the running configuration changed since the plan";
      const shown = reason.paths
        .slice(0, SHOWN_PATHS)
        .map((each) => `${each.path} (expected ${textOf(each.expected)}, found ${textOf(each.found)})`)
        .join(", ");
      const rest = reason.paths.length - SHOWN_PATHS;
      return `the running configuration changed since the plan: ${shown}${rest > 0 ? ` and ${String(rest)} more` : ""}`;
    }
  }
}

function textOf(value: unknown): string {
  return value === undefined ? "nothing" : JSON.stringify(value);
}
