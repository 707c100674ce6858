import { type PlanHeader, headerFormat } from "../../../../plan/documents/plan-document.ts";
import type { Rollout } from "../../../../plan/rollout/rollout.ts";
import { readFormat } from "../../../../graph/documents/typed-documents.ts";
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { planContents } from "../../../base/stored/stored-plan.ts";

/** The approved rollout with device ids in its batches. Devices may have been renamed since, so sections link the two. */
export async function storedRollout(store: GraphStore, plan: PlanRecord): Promise<Rollout | undefined> {
  const { options, sections: planned } = await planContents(store, plan);
  if (options.rollout === undefined) return undefined;
  const { rollout, sections } = await readFormat<PlanHeader>(
    (each) => store.documents.getText(each),
    plan.digest,
    headerFormat,
  );
  const ids = new Map(planned.map(({ section, device }) => [section, device]));
  return (
    rollout && {
      ...rollout,
      batches: rollout.batches.map((names) => names.flatMap((name) => ids.get(sections[name] ?? "") ?? [])),
    }
  );
}
