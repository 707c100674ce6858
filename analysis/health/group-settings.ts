/** What a BGP neighbor gains or loses when it joins or leaves a peer group. */
import { blocksOf } from "../links/config-lines.ts";
import { neighborSettings } from "../links/line-peers.ts";
import type { ReachInputs } from "./change-reach.ts";
import type { Setting } from "./changed-settings.ts";
import type { PlannedChange } from "./plan-checks.ts";

/** Only for a platform whose filters are compared by session. The members of a listen range are not known. */
export function differingSettings(
  { before, after }: PlannedChange,
  settings: readonly Setting[],
): ReachInputs["differingSettings"] {
  if (!settings.some(({ words }) => /^router bgp .* neighbor /u.test(words))) return undefined;
  const old = blocksOf(before);
  const now = blocksOf(after);
  if (old.some((block) => block.has(/^bgp listen range /u))) return undefined;
  return (neighbor) => [...neighborSettings(old, neighbor).symmetricDifference(neighborSettings(now, neighbor))];
}
