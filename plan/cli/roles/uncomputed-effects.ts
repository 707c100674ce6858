/** Names the changed lines whose effect is unknown. A plan without warnings would otherwise look harmless. */
import { formatInstancePath, isWithin } from "../../../model/path.ts";
import type { DataTree } from "../../../model/tree.ts";
import type { DeviceProfile } from "../../device/device-profile.ts";
import type { SectionEffect } from "../../documents/plan-document.ts";
import { linesText } from "../order/gaps.ts";
import { pathOf } from "../placed-lines.ts";
import { NetworkChange } from "./network-change.ts";
import { SWITCHING_ROLES } from "./network.ts";

const PORT_ROLES = ["interface", "shutdown", "routed", "address", "vrf", "member", "vni", ...SWITCHING_ROLES] as const;

/** The effects of these resource kinds say what their lines do to a session or a route. */
const ROUTING_KIND = /^(?:BGP|StaticRoute)/u;

/** `known` are the effects that the plan has already. */
export function uncomputedEffects(
  profile: DeviceProfile,
  before: DataTree,
  after: DataTree,
  known: readonly SectionEffect[] = [],
): readonly SectionEffect[] {
  const explained = new Set(known.flatMap(({ kind, operations }) => (ROUTING_KIND.test(kind) ? operations : [])));
  const roles = profile.roles ?? { cosmetic: profile.shell?.access?.harmless ?? [] };
  const change = new NetworkChange(roles, before, after);
  const lines = change
    .changed((side) => side.lines)
    .filter((line) => !change.after.has(line, "cosmetic", "vlan", "mstRegion", "route", ...PORT_ROLES))
    .filter((line) => !isWithin(formatInstancePath(pathOf(line)), explained));
  if (lines.length === 0) return [];
  return [{ kind: "unknown", message: `Effects on traffic are not computed for ${linesText(lines)}`, operations: [] }];
}
