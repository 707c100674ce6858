import { type Capability, type ReadRequest, type ResourceRequest, ownedNodesOnly } from "../../../family.ts";
import { IP_VERSIONS } from "../../../kinds/fields.ts";
import { type VrfSpec, vrfKind } from "../../../kinds/network.ts";
import { plainCommunity } from "../../../kinds/notation.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { bgpGlobal, bgpOf } from "../kinds/bgp.ts";
import { sharedEntry } from "../entries.ts";
import { common } from "../../../mapping/common-value.ts";
import { DIRECTIONS, type Direction, unreadTargets, warnOfOtherTargets } from "../../../mapping/route-targets.ts";
import { plainFields, textLeaf } from "../../../mapping/plain-fields.ts";
import { foundAs, helper, holds, valuesAt } from "../found.ts";
import { INSTANCES, isEos, networkInstance, routingInstances } from "../network.ts";
import { withUnread } from "../../../mapping/unread-fields.ts";

const RD = "config/route-distinguisher";
const TARGETS = "inter-instance-policies/import-export-policy/config";
const TARGET_NOTE = "needs import-export-policy, or on EOS a BGP process";
const PLAIN = plainFields({ description: textLeaf("config/description") });

export const vrfCapability: Capability<VrfSpec> = {
  read: (request) =>
    routingInstances(request).flatMap(({ instance, vrf: name }) => {
      if (name === undefined) return [];
      const fields = {
        name,
        ...PLAIN.read(instance),
        routeDistinguisher: instance.value(RD),
        importTarget: common(targetsOf(request, instance, "import")),
        exportTarget: common(targetsOf(request, instance, "export")),
      };
      const unread = unreadTargets(fields, (direction) => targetsOf(request, instance, direction));
      return withUnread(foundAs(vrfKind, { name }, fields, [instance]), unread.unreadFields ?? {});
    }),
  ensure(request) {
    const { root, spec, existing } = request;
    const vrf = sharedEntry(root.at(INSTANCES).for("name"), "network-instance", { name: spec.name });
    helper(vrf, "config/type", "L3VRF", existing === undefined);
    for (const version of IP_VERSIONS)
      helper(vrf, "config/enabled-address-families", version.toUpperCase(), existing === undefined);
    PLAIN.write(vrf, spec);
    if (spec.routeDistinguisher !== undefined)
      vrf.set(RD, vrf.spelled(RD, spec.routeDistinguisher, plainCommunity), "routeDistinguisher");
    const isInBgp = !vrf.supports(TARGETS) && isEos(root);
    for (const direction of DIRECTIONS) {
      warnOfOtherTargets(request, direction, targetsOf(request, vrf, direction).map(plainCommunity));
      const field = `${direction}Target` as const;
      const target =
        targetsOf(request, vrf, direction).find((each) => plainCommunity(each) === spec[field]) ?? spec[field];
      if (!isInBgp) vrf.set(`${TARGETS}/${direction}-route-target`, target, field);
      else if (target !== undefined) {
        const isNew = !targetsOf(request, vrf, direction).includes(target);
        const global = bgpOfVrf(request, vrf, field);
        for (const path of IP_VERSIONS.map((version) => `vpn-${version}/${direction}-target`))
          if (isNew || holds(global, path, target)) global.set(path, target, field);
      }
    }
  },
  delete: ownedNodesOnly,
  notes: { importTarget: TARGET_NOTE, exportTarget: TARGET_NOTE },
};

function targetsOf(request: ReadRequest, vrf: ConfigNode, direction: Direction): string[] {
  if (vrf.supports(TARGETS)) return valuesAt(vrf, `${TARGETS}/${direction}-route-target`);
  const bgp = bgpOf(vrf, request);
  return IP_VERSIONS.flatMap((version) => valuesAt(bgp, `global/vpn-${version}/${direction}-target`));
}

/** EOS keeps route targets in the VRF's BGP instance, which must have the AS number of the default instance. */
function bgpOfVrf(request: ResourceRequest<VrfSpec>, vrf: ConfigNode, field: string): ConfigNode {
  const global = bgpGlobal(vrf.for(field), request);
  // Depending on the number would form a cycle with the BGP resource of this VRF.
  if (global.exists("config/as")) global.share("config/as", global.value("config/as"));
  else {
    const main = networkInstance(request, undefined).for(field);
    const asn = bgpOf(main, request).at("global/config/as");
    if (asn.exists()) global.set("config/as", asn.value(""));
    else asn.waitFor("BGP");
  }
  return global;
}
