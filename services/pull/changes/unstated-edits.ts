/** Names the values that were added to an object of a template, a loop or several documents. No pull can write those. */
import { appendTo } from "../../../model/grouped.ts";
import { isConfigured } from "../../../model/item.ts";
import { isWithin } from "../../../model/path.ts";
import type { ServiceState } from "../../desired-state.ts";
import type { RestNode } from "../../discovery/findings.ts";
import type { DiscoveryTarget } from "../../discovery/trials.ts";
import { isEdited } from "../../discovery/unstated-values.ts";
import { shownPath } from "../public-text.ts";
import type { PullNote } from "../pull-sources.ts";
import { nearestServices } from "./nearest-services.ts";

/** What the device had when it was imported is not named, because a template need not state all of an object. */
export function unstatedEdits(
  { device, desired }: DiscoveryTarget,
  rest: readonly RestNode[],
  services: readonly ServiceState[],
): readonly PullNote[] {
  const lacking = new Set(rest.flatMap(({ path, reason }) => (reason === "no-field" ? path : [])));
  if (lacking.size === 0 || services.length === 0) return [];
  const byService = new Map<string, string[]>();
  for (const [path, each] of desired.items) {
    if (!isEdited(each) || !isConfigured(each.item) || !isWithin(path, lacking)) continue;
    const nearest = nearestServices(desired.links, path);
    const service = services.find(({ name }) => nearest.includes(name));
    if (service !== undefined) appendTo(byService, service.name, path);
  }
  return [...byService].map(([name, [first = "", ...others]]) => {
    const more = others.length === 0 ? "" : ` and ${others.length} more`;
    const message = `${device} has ${shownPath(first)}${more}, which it does not state. Add that to its document or template`;
    return { reason: "differs", subject: `service ${name}`, message };
  });
}
