import type { ResourceRequest } from "../../../family.ts";
import { ADDRESS_FAMILIES, type AddressFamily, DIRECTIONS, type PeerSpec, VPN_FAMILIES } from "../../../kinds/bgp.ts";
import { IP_VERSIONS } from "../../../kinds/fields.ts";
import { peerRequest, refuseUnfilteredFamilies } from "../../../mapping/bgp-families.ts";
import type { PeerModel } from "../../../mapping/peer-documents.ts";
import { refuseLostPolicies } from "../../../mapping/policy-chain.ts";
import { BLOCKS, findInstance, requireInstance } from "../instances.ts";
import { hasLine } from "../lines.ts";
import { neighborParts, requireGroup, warnOfMissingPolicies } from "../members.ts";
import {
  type Neighbor,
  SHUTDOWN_LINES,
  activeFamilies,
  filtersOf,
  inheritsFamily,
  isExternal,
  isShutDown,
  neighborOf,
  sessionChain,
} from "../neighbor.ts";
import { readPeers } from "../read-peers.ts";
import { CLAUSE_PATH } from "../route-map.ts";
import { type FamilyEdit, setFamilies } from "../session-families.ts";
import { type Settings, setSession } from "../session.ts";

type Request = ResourceRequest<PeerSpec>;

export const peerCapability: PeerModel["peers"] = {
  read: readPeers,
  ensure(given) {
    const request = peerRequest(given);
    const { root, spec } = request;
    const instance = requireInstance(root, spec.vrf);
    if (instance === undefined) return;
    const neighbor = neighborOf(instance, spec.address, spec.group);
    const settings = settingsOf(spec);
    const edit = familyEdit(neighbor, request);
    setGroup(neighbor, spec.group);
    setSession(neighbor, settings);
    setEnabled(neighbor, spec.enabled);
    setFamilies(neighbor, settings, edit);
    checkFilters(neighbor, request, edit);
  },
  delete({ root, spec }) {
    const instance = findInstance(root, spec.vrf);
    return instance === undefined ? [] : [instance.node.for("address").at("neighbor", spec.address)];
  },
  partsOf: neighborParts,
  needsAnyEntry: CLAUSE_PATH,
  notes: {
    importPolicy: "one; an eBGP peer may need it",
    exportPolicy: "one; an eBGP peer may need it",
    bfd: "needs bfdd",
  },
};

function settingsOf(spec: PeerSpec): Settings {
  return {
    ...spec,
    peerAs: spec.inheritsAs === true ? undefined : spec.peerAs,
    importPolicy: spec.importChain ?? spec.importPolicy,
    exportPolicy: spec.exportChain ?? spec.exportPolicy,
  };
}

function familyEdit(neighbor: Neighbor, { spec, present, existing }: Request): FamilyEdit {
  const before = [...new Set(present?.allFilters?.map(({ family }) => family))];
  if (spec.addressFamilies === undefined) return { wanted: activeFamilies(neighbor), decided: [], before };
  const wanted = [...spec.addressFamilies, ...(spec.vpnFamilies ?? [])];
  if (spec.vpnFamilies !== undefined) return { wanted, decided: ADDRESS_FAMILIES, before };
  // A document without VPN families leaves them alone, but a new peer must not get one by default.
  const implied = VPN_FAMILIES.filter((family) => existing === undefined && inheritsFamily(neighbor, BLOCKS[family]));
  return { wanted, decided: [...IP_VERSIONS, ...implied], before };
}

function setGroup(neighbor: Neighbor, group: string | undefined): void {
  if (group === undefined) return;
  requireGroup(neighbor.instance, group);
  sessionChain(neighbor)[0].set("peer-group", group, "group");
}

/** The group's shutdown belongs to the group, and a member's document holds beside it. A peer's own message stays. */
function setEnabled(neighbor: Neighbor, enabled: boolean | undefined): void {
  if (enabled === undefined) return;
  const [entry, group] = sessionChain(neighbor);
  const own = entry.for("enabled");
  const isGroupDown = group !== undefined && SHUTDOWN_LINES.some((line) => hasLine(group, line));
  if (enabled && isGroupDown) own.deviates("enabled", `the peer stays down while group ${group.key} is shut down`);
  if (isGroupDown && !isShutDown(own)) return;
  if (enabled) for (const line of SHUTDOWN_LINES) own.remove(line);
  else if (own.exists("shutdown-message")) own.set("shutdown-message", own.value("shutdown-message"));
  else own.toggle("shutdown", true, "enabled");
}

function checkFilters(neighbor: Neighbor, request: Request, { wanted, before }: FamilyEdit): void {
  const { root, spec, previous } = request;
  const settings = settingsOf(spec);
  const external = isExternal(neighbor, settings);
  refuseUnfilteredFamilies(request, (family) => filtersOf(neighbor, family, BLOCKS[family], external));
  for (const direction of DIRECTIONS) refuseLostPolicies(request, direction);
  const isNew = (family: AddressFamily): boolean => !before.includes(family);
  const losesPolicy = DIRECTIONS.some(
    (direction) => previous?.[`${direction}Policy`] !== undefined && settings[`${direction}Policy`] === undefined,
  );
  warnOfMissingPolicies(neighbor, settings, losesPolicy ? wanted : wanted.filter(isNew));
  // Then the field is about the unicast families only.
  if (activeFamilies(neighbor).some((family) => !wanted.includes(family))) root.deviates("routeReflectorClient");
}
