/** A plan sends only its own changes. This names what a device still lacks of an earlier per-device plan. */
import type { GraphStore } from "../../../../graph/store.ts";
import { listPathText, pathsAndAncestors } from "../../../../model/path.ts";
import { deviceRanges } from "../../../../plan/review/device-ranges.ts";
import { pathWords } from "../../../../plan/review/path-words.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { DeviceWrites } from "../../../../services/desired-state.ts";
import type { SectionOutline } from "../pending-change.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { devicesBehind, unfinishedPlans } from "../../../inventory/transactions/unfinished-plans.ts";
import { devicesCatchingUp } from "../lifecycle/plan-questions.ts";
import type { PlanSection } from "../../../../plan/documents/plan-document.ts";

/** One warning for each partial plan. */
export async function missedChangeNotices(
  store: GraphStore,
  sections: readonly SectionOutline[],
): Promise<readonly string[]> {
  const planned = new Map(sections.map((each) => [each.device, each]));
  const notices: string[] = [];
  for await (const earlier of unfinishedPlans(store)) {
    const { view, body, revision } = earlier;
    if (view.state !== PlanState.partial || revision === undefined) continue;
    const shared = body.devices.map(({ device }) => device).filter((id) => planned.has(id));
    const behind = await devicesBehind(store, earlier, shared);
    const names: string[] = [];
    const paths = new Set<string>();
    for (const writes of body.devices) {
      const outline = planned.get(writes.device);
      if (outline === undefined || !behind.has(writes.device)) continue;
      const missed = missedPaths(await storedSection(store, outline.section), writes);
      if (missed.length > 0) names.push(outline.name);
      for (const path of missed) paths.add(path);
    }
    if (names.length === 0) continue;
    const late = new Set(await devicesCatchingUp(store, view));
    notices.push(noticeText(view.plan.plan, names, [...paths], names.every((name) => late.has(name)) ? names : []));
  }
  return notices;
}

/** The drift that the section leaves on nodes which the earlier plan wrote. */
export function missedPaths({ findings }: Pick<PlanSection, "findings">, writes: DeviceWrites): readonly string[] {
  const written = pathsAndAncestors([...writes.put.map(({ item }) => item.path), ...writes.remove]);
  return findings.flatMap((each) => {
    if (each.kind !== "drift" || each.scope !== "unrelated") return [];
    return written.has(each.op === "move" ? listPathText(each.path) : each.path) ? each.path : [];
  });
}

/** A refresh would stop a catch-up, so it is not advised if the devices are `late`. */
function noticeText(
  plan: string,
  devices: readonly string[],
  paths: readonly string[],
  late: readonly string[] = [],
): string {
  const advice =
    late.length === 0
      ? `To send it, run: tenure plan refresh ${plan}`
      : `Tenure sends it to ${deviceRanges(late)} automatically. See: tenure plan show ${plan}`;
  const nodes = namesText(paths.map(pathWords));
  return `${deviceRanges(devices)}: did not get plan ${plan}, and this plan does not send that change to ${nodes}. ${advice}`;
}
