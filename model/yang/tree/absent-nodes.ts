/** Records the data nodes that are left out of a schema, with the statement responsible. */
import { formatPlace } from "../../diagnostic.ts";
import type { Absence } from "../../schema.ts";
import type { DraftNode } from "./draft-node.ts";
import { type YangStatement, argumentOf } from "../statement.ts";
import { FEATURE_REMEDY, REMOVED_BY_FEATURE } from "../../absence.ts";

export class AbsentNodes {
  /** As `Schema.absent`. */
  readonly byParent = new Map<string, Map<string, Absence>>();

  /** A choice or case stands for the data nodes in it. */
  add(parentPath: string, draft: DraftNode, absence: Absence = absenceOf(draft)): void {
    if (draft.keyword === "choice" || draft.keyword === "case") {
      for (const child of draft.children.values()) this.add(parentPath, child, absence);
      return;
    }
    const siblings = this.byParent.get(parentPath) ?? new Map<string, Absence>();
    this.byParent.set(parentPath, siblings.set(draft.id, absence));
  }
}

function absenceOf({ removedBy, keyword, statement }: DraftNode): Absence {
  if (removedBy === undefined)
    return {
      kind: "invalid",
      reason: `its definition has no usable ${keyword === "list" ? "key" : "type"} (${locationOf(statement)})`,
    };
  if (removedBy.keyword === "deviate")
    return {
      kind: "deviation",
      reason: `removed by deviate not-supported (${locationOf(removedBy)})`,
      remedy: "select the modules of the device with --module or --capabilities",
    };
  return {
    kind: "feature",
    reason: `${REMOVED_BY_FEATURE} "${argumentOf(removedBy).replace(/\s+/g, " ")}" (${locationOf(removedBy)})`,
    remedy: FEATURE_REMEDY,
  };
}

function locationOf({ position }: YangStatement): string {
  return formatPlace({ kind: "source", position });
}
