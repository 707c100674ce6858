import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { type VrfSpec, vrfKind } from "../../../kinds/network.ts";
import { asPlain } from "../../../kinds/notation.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { DIRECTIONS } from "../../../mapping/route-targets.ts";
import { unreadIfAbsent } from "../../../mapping/unread-fields.ts";
import { plainFields, textLeaf } from "../../../mapping/plain-fields.ts";
import { described, inheritedFrom, keysOf } from "../reading.ts";
import { INSTANCE, isVrf, policyStatement } from "../network.ts";
import { inheritedInstances } from "../system.ts";

const VPN_FIELDS = ["routeDistinguisher", "importTarget", "exportTarget"] as const;
const VRF_STATEMENTS = ["instance-type", "route-distinguisher", "vrf-target", "vrf-import", "vrf-export"];
const REJECT = "tenure-reject";
const PLAIN = plainFields({ description: textLeaf("description") });

export const vrfCapability: Capability<VrfSpec> = {
  read: ({ root }) => [
    ...root.entries(INSTANCE).map((vrf) => {
      const obstacle = isVrf(vrf)
        ? inheritedFrom(root, vrf, VRF_STATEMENTS)
        : `its instance-type is ${vrf.value("instance-type") ?? ""}`;
      const found = described(
        vrfKind,
        { subject: named(vrf.key), nodes: [vrf], obstacle },
        {
          name: vrf.key,
          ...PLAIN.read(vrf),
          routeDistinguisher: plainCommunity(vrf.value("route-distinguisher/rd-type")),
          importTarget: targetOf(vrf, "import"),
          exportTarget: targetOf(vrf, "export"),
        },
      );
      const [importTarget, exportTarget] = DIRECTIONS.map((direction) => {
        const policies = keysOf(vrf, `vrf-${direction}`).filter((name) => name !== REJECT);
        return policies.length === 0 ? undefined : `its targets are in vrf-${direction} ${policies.join(", ")}`;
      });
      const description = inheritedFrom(root, vrf, ["description"]);
      return unreadIfAbsent(found, { description, importTarget, exportTarget });
    }),
    ...inheritedInstances(root),
  ],
  ensure({ root, spec, existing, previous }) {
    const vrf = root.for("name").at(INSTANCE, spec.name).share();
    const isPlain = existing === undefined && !vrf.exists("route-distinguisher") && !vrf.exists("vrf-target");
    const type = isPlain && isVrf(vrf) ? undefined : vrf.value("instance-type");
    if (!isVrf(vrf)) root.refuse("InvalidArgument", "name", `the instance exists with type ${type ?? ""}`);
    const becomesVpn = VPN_FIELDS.some(
      (field) => spec[field] !== undefined && plainCommunity(spec[field]) !== existing?.spec?.[field],
    );
    if (becomesVpn || type !== undefined || existing === undefined)
      vrf.share("instance-type", becomesVpn ? "vrf" : (type ?? "virtual-router"));
    PLAIN.write(vrf, spec);
    if (spec.routeDistinguisher !== undefined)
      shareCommunity(vrf.for("routeDistinguisher"), "route-distinguisher/rd-type", community(spec.routeDistinguisher));
    else if (
      becomesVpn &&
      !vrf.exists("route-distinguisher") &&
      !root.exists("configuration/routing-options/route-distinguisher-id")
    )
      root.refuse("InvalidArgument", "routeDistinguisher", "Junos needs a route distinguisher with route targets");
    for (const direction of DIRECTIONS) {
      const target = spec[`${direction}Target`];
      const policies = keysOf(vrf, `vrf-${direction}`);
      if (target !== undefined)
        setTarget(vrf.for(`${direction}Target`), direction, target, spec.importTarget === spec.exportTarget);
      // An instance of type vrf needs a target or a policy in each direction.
      else if (
        (becomesVpn || (type === "vrf" && (policies.length > 0 || previous?.[`${direction}Target`] !== undefined))) &&
        targetOf(vrf, direction) === undefined &&
        policies.every((name) => name === REJECT)
      )
        vrf.share(`vrf-${direction}`, policyStatement(root, REJECT).share().share("then/reject", true).key);
    }
  },
  delete: ownedNodesOnly,
  notes: { routeDistinguisher: "type vrf, else virtual-router" },
};

/** A policy overrides the target of its direction, which overrides the target for both. */
export function targetOf(vrf: ConfigNode, direction: string): string | undefined {
  if (keysOf(vrf, `vrf-${direction}`).length > 0) return undefined;
  return plainCommunity(vrf.value(`vrf-target/${direction}`) ?? vrf.value("vrf-target/community"));
}

export function setTarget(vrf: ConfigNode, direction: string, target: string, isSymmetric: boolean): void {
  for (const policy of vrf.entries(`vrf-${direction}`)) {
    const message = `vrf-${direction} ${policy.key} overrides a route target; delete it first`;
    if (policy.key === REJECT) policy.remove();
    else vrf.refuse("InvalidArgument", `${direction}Target`, message);
  }
  const isForBoth =
    !vrf.exists(`vrf-target/${direction}`) &&
    vrf.exists("vrf-target/community") &&
    (isSymmetric || targetOf(vrf, direction) === plainCommunity(target));
  shareCommunity(vrf, `vrf-target/${isForBoth ? "community" : direction}`, `target:${community(target)}`);
}

export function shareCommunity(vrf: ConfigNode, path: string, value: string): void {
  vrf.share(path, vrf.spelled(path, value, plainCommunity));
}

export function plainCommunity(text: string | undefined): string | undefined {
  return text
    ?.replace(/^target:/u, "")
    .replace(/^(\d+(?:\.\d+)?)L?(?=:)/u, (whole, asn: string) => String(asPlain(asn) ?? whole));
}

/** Junos marks a four-byte AS number with L. */
export function community(text: string): string {
  return text.replace(/^\d+(?=:)/u, (asn) => (Number(asn) > 65_535 ? `${asn}L` : asn));
}
