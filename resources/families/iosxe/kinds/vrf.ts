import { type Capability, type Found, ownedNodesOnly } from "../../../family.ts";
import { IP_VERSIONS } from "../../../kinds/fields.ts";
import type { VrfSpec } from "../../../kinds/network.ts";
import { plainCommunity } from "../../../kinds/notation.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { native } from "../native.ts";
import { common } from "../../../mapping/common-value.ts";
import { DIRECTIONS, type Direction, unreadTargets, warnOfOtherTargets } from "../../../mapping/route-targets.ts";
import { plainFields, textLeaf } from "../../../mapping/plain-fields.ts";

const LEGACY = "it is defined with `ip vrf`; convert it with `vrf upgrade-cli`";
const PLAIN = plainFields({ description: textLeaf("description") });

export const vrfCapability: Capability<VrfSpec> = {
  read: ({ root }) => [
    ...native(root).entries("vrf/definition").map(readVrf),
    ...native(root)
      .entries("ip/vrf")
      .map((vrf) => ({ name: vrf.key, nodes: [vrf], reason: LEGACY })),
  ],
  ensure(request) {
    const { root, spec, existing } = request;
    if (native(root).at("ip/vrf", spec.name).exists()) root.refuse("InvalidArgument", "name", LEGACY);
    const vrf = native(root).for("name").at("vrf/definition", spec.name).share();
    PLAIN.write(vrf, spec);
    if (spec.routeDistinguisher !== undefined)
      vrf.set("rd", vrf.spelled("rd", spec.routeDistinguisher, plainCommunity), "routeDistinguisher");
    for (const direction of DIRECTIONS) warnOfOtherTargets(request, direction, allTargets(vrf, direction));
    const needsFamilies = familiesOf(vrf).length === 0 && (spec.importTarget ?? spec.exportTarget) !== undefined;
    for (const version of IP_VERSIONS) {
      const family = vrf.at(`address-family/${version}`);
      if (existing !== undefined && !needsFamilies && !family.exists()) continue;
      family.share();
      for (const direction of DIRECTIONS) {
        const field = `${direction}Target` as const;
        const target = spec[field];
        if (target === undefined) continue;
        const present = targetsOf(vrf, family, direction).find(({ key }) => plainCommunity(key) === target);
        (present?.for(field) ?? family.for(field).at(targetList(family, direction), target)).create();
      }
    }
  },
  delete: ownedNodesOnly,
};

function readVrf(vrf: ConfigNode): Found<VrfSpec> {
  const onlyTarget = (direction: Direction): string | undefined =>
    common(
      familiesOf(vrf).map((family) => common(targetsOf(vrf, family, direction).map(({ key }) => plainCommunity(key)))),
    );
  const rd = vrf.value("rd");
  const spec = {
    name: vrf.key,
    ...PLAIN.read(vrf),
    routeDistinguisher: rd === undefined ? undefined : plainCommunity(rd),
    importTarget: onlyTarget("import"),
    exportTarget: onlyTarget("export"),
  };
  return { spec, nodes: [vrf], ...unreadTargets(spec, (direction) => allTargets(vrf, direction)) };
}

function allTargets(vrf: ConfigNode, direction: Direction): string[] {
  return IP_VERSIONS.flatMap((version) => targetsOf(vrf, vrf.at(`address-family/${version}`), direction)).map(
    ({ key }) => plainCommunity(key),
  );
}

function familiesOf(vrf: ConfigNode): ConfigNode[] {
  return IP_VERSIONS.map((version) => vrf.at(`address-family/${version}`)).filter((family) => family.exists());
}

function targetList(family: ConfigNode, direction: Direction): string {
  const list = `route-target/${direction}-route-target/without-stitching`;
  return family.supports(list) ? list : `route-target/${direction}`;
}

/** The targets of the VRF apply to each of its address families. */
function targetsOf(vrf: ConfigNode, family: ConfigNode, direction: Direction): ConfigNode[] {
  return [...family.entries(targetList(family, direction)), ...vrf.entries(`route-target/${direction}`)].filter(
    (target) => !target.exists("stitching"),
  );
}
