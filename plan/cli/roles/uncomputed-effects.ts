/** Names the changed lines whose effect is unknown. A plan without warnings would otherwise look harmless. */
import { coded } from "../../../model/coded-text.ts";
import { type InstancePath, formatInstancePath, isWithin } from "../../../model/path.ts";
import type { DataTree } from "../../../model/tree.ts";
import type { DeviceProfile } from "../../device/device-profile.ts";
import type { CodedEffect } from "../../documents/plan-document.ts";
import { linesText } from "../order/gaps.ts";
import { pathOf } from "../placed-lines.ts";
import { NetworkChange } from "./network-change.ts";
import { SWITCHING_ROLES } from "./network.ts";

const PORT_ROLES = ["interface", "shutdown", "routed", "address", "vrf", "member", "vni", ...SWITCHING_ROLES] as const;

/** The effects of these kinds say what their lines do to a session or a route. */
const ROUTING_KIND = /^(?:BGP|StaticRoute|outage)/u;

interface Explained {
  /** The effects that the plan has already. */
  readonly known?: readonly CodedEffect[];
  /** The lines of filters that were compared. */
  readonly compared?: readonly InstancePath[];
}

export function uncomputedEffects(
  profile: DeviceProfile,
  before: DataTree,
  after: DataTree,
  { known = [], compared = [] }: Explained = {},
): readonly CodedEffect[] {
  const explained = new Set(known.flatMap(({ kind, operations }) => (ROUTING_KIND.test(kind) ? operations : [])));
  const filterLines = new Set(compared.map(formatInstancePath));
  const roles = profile.roles ?? { cosmetic: profile.shell?.access?.harmless ?? [] };
  const change = new NetworkChange(roles, before, after);
  const lines = change
    .changed((side) => side.lines)
    .filter((line) => !change.after.has(line, "cosmetic", "vlan", "mstRegion", "route", ...PORT_ROLES))
    .filter((line) => {
      const path = formatInstancePath(pathOf(line));
      return !filterLines.has(path) && !isWithin(path, explained);
    });
  if (lines.length === 0) return [];
  const message = `Effects on traffic are not computed for ${linesText(lines)}`;
  return [{ kind: "unknown", ...coded("not-computed", [], message), operations: [] }];
}
