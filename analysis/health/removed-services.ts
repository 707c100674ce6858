/** The VRFs and VPN members that a change removes as a whole. Its review lists their routes as expected losses. */
import type { Reach } from "../../plan/documents/health-check.ts";
import type { Setting } from "./changed-settings.ts";

/** FRR's own `vrf` block is no sign of a VRF, because it exists only while it has a setting. */
const VRF =
  /^(?:(?:native )?vrf (?:definition|instance)|ip vrf|router bgp \S+ (?:> )?vrf|(?:network-instances )?network-instance|configuration routing-instances instance) (\S+)$/u;
const MEMBER = /(?:^| )(?:vni|evi|evpn-instance) \d+$|^router bgp \S+ > vlan \d+$/u;
const DEFAULT_VRF = /^(?:default|base|master)$/iu;

export function removedServices(settings: readonly Setting[]): Pick<Reach, "removesVrfs" | "movesOverlay"> {
  const deleted = settings.filter(({ isDeleted }) => isDeleted).map(({ words }) => words);
  const names = deleted.flatMap((words) => VRF.exec(words)?.[1] ?? []).filter((name) => !DEFAULT_VRF.test(name));
  const removesVrfs = [...new Set(names)].sort();
  if (removesVrfs.length > 0) return { removesVrfs, movesOverlay: true };
  return deleted.some((words) => MEMBER.test(words)) ? { movesOverlay: true } : {};
}
