/** By default, a removal deletes only what the service created. The nodes that existed before it stay, without an owner. */
import { isWithin, parentPathText } from "../../../model/path.ts";
import type { ServiceLink } from "../../desired-state.ts";
import type { Explanation } from "../explanation.ts";
import { itemValue } from "./assert-yields.ts";
import type { DeviceDraft } from "./device-draft.ts";
import { keepersOf } from "./keep-nodes.ts";
import { restoreNodes } from "./restore-nodes.ts";

/** Takes links that were already taken out of the draft. Explains only the outermost nodes. */
export function leaveExisting(draft: DeviceDraft, ended: readonly ServiceLink[], explain: Explanation[]): void {
  const lists = ended.filter(({ rest }) => rest !== undefined);
  restoreNodes(draft, lists, explain);
  const nodes = ended.filter(({ rest }) => rest === undefined);
  for (const [reason, links] of Map.groupBy(nodes, ({ replaces }) => (replaces ? "replaced" : "existed"))) {
    const paths = new Set(links.map(({ path }) => path));
    for (const { device, path, service } of links) {
      const present = draft.item(path);
      if (present === undefined || isWithin(parentPathText(path), paths)) continue;
      const node = { device, path, service, value: itemValue(present.item), setBy: present.setBy };
      const keepers = keepersOf(draft, path);
      explain.push({ kind: "kept", ...node, reason: keepers.length > 0 ? "linked" : reason, keepers, referrers: [] });
    }
  }
}
