import { type Capability, type Found, type ResourceRequest, type Unread, ownedNodesOnly } from "../../../family.ts";
import type { BgpSpec, AddressFamily } from "../../../kinds/bgp.ts";
import { IP_VERSIONS, type IpVersion } from "../../../kinds/fields.ts";
import { asPlain } from "../../../kinds/notation.ts";
import {
  processFamilies,
  readRedistribution,
  unreadLimit,
  startsMultipath,
  warnOfUnfilteredSources,
} from "../../../mapping/bgp-families.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { isSwitch, native } from "../native.ts";
import { requireVrf } from "../network.ts";
import { common } from "../../../mapping/common-value.ts";
import { inexpressible } from "../../../mapping/unread-fields.ts";
import { setUnlessDefault, leavesOf } from "../values.ts";

const ROUTER_ID = "bgp/router-id/ip-id";
const PATHS = "maximum-paths/ebgp";
const AS_PATH = "bgp/bestpath/as-path";
const REDISTRIBUTE = "redistribute-v6|redistribute-vrf|redistribute";

export const bgpCapability: Capability<BgpSpec> = {
  read: ({ root }) =>
    native(root)
      .entries("router/bgp")
      .flatMap((bgp) => [...vrfsOf(bgp).map((vrf) => readInstance(bgp, vrf)), ...unreadScopes(bgp)]),
  ensure(request) {
    const { root, spec, existing } = request;
    const config = native(root);
    const other = config.entries("router/bgp").find(({ key }) => asPlain(key) !== spec.asn);
    if (other !== undefined)
      root.refuse("InvalidArgument", "asn", `IOS-XE runs one BGP process, and this device has AS ${other.key}`);
    const bgp = config.at("router/bgp", config.spelledKey("router/bgp", spec.asn, asPlain)).share();
    requireBgpVrf(request, spec.vrf);
    enableRouting(request);
    relaxMultipath(bgp, request);
    if (spec.routerId !== undefined && spec.vrf === undefined) bgp.for("routerId").share(ROUTER_ID, spec.routerId);
    const active = existing?.spec?.addressFamilies ?? [];
    const hasSettings = (spec.maximumPaths ?? 1) > 1 || spec.redistribute.length > 0;
    const byDefault = IP_VERSIONS.filter((version) => isActiveByDefault(bgp, version, spec.vrf));
    const { listed, deleted, withdrawn } = processFamilies(request, active, byDefault);
    for (const version of IP_VERSIONS)
      for (const source of withdrawn(version)) addressFamily(bgp, version, spec.vrf).drop(`${REDISTRIBUTE}/${source}`);
    warnOfUnfilteredSources(request, listed, (version, source) => {
      const node = addressFamily(bgp, version, spec.vrf).at(`${REDISTRIBUTE}/${source}`);
      return node.exists()
        ? [...leavesOf(node)].flatMap(([path, names]) => (path.endsWith("route-map") ? names : []))
        : undefined;
    });
    for (const version of deleted) familyEntry(bgp, version, spec.vrf).drop();
    if (spec.vrf !== undefined && active.some((version) => !listed.includes(version))) root.deviates("routerId");
    for (const version of listed) {
      if (active.includes(version) && !familyEntry(bgp, version, spec.vrf).exists() && !hasSettings) continue;
      const family = shareFamily(bgp, version, spec.vrf);
      if (spec.routerId !== undefined && spec.vrf !== undefined) family.for("routerId").share(ROUTER_ID, spec.routerId);
      setUnlessDefault(family.for("maximumPaths").at(PATHS), spec.maximumPaths, 1);
      for (const source of spec.redistribute) family.for("redistribute").at(`${REDISTRIBUTE}/${source}`).create();
    }
    if (hasSettings && listed.length === 0)
      root.refuse("InvalidArgument", "addressFamilies", "the process has no unicast address family; list one");
  },
  delete: ownedNodesOnly,
  notes: { vrf: "the VRF needs a route distinguisher", maximumPaths: "16.9: from one AS only" },
};

function readInstance(bgp: ConfigNode, vrf: string | undefined): Found<BgpSpec> {
  const versions = IP_VERSIONS.filter((version) => hasFamily(bgp, version, vrf));
  const families = versions.map((version) => addressFamily(bgp, version, vrf));
  const { redistribute, unreadFields } = readRedistribution(
    families.map((each) =>
      each
        .at(REDISTRIBUTE)
        .children()
        .map(({ name }) => name),
    ),
  );
  const limits = families.map((each) => each.number(PATHS) ?? (each.exists("maximum-paths/eibgp") ? undefined : 1));
  const spec = {
    asn: asPlain(bgp.key) ?? 0,
    routerId: common((vrf === undefined ? [bgp] : families).map((each) => each.value(ROUTER_ID))),
    vrf,
    addressFamilies: versions.length === 0 ? undefined : versions,
    maximumPaths: common(limits),
    redistribute,
  };
  const nodes = vrf === undefined ? [bgp] : versions.map((version) => familyEntry(bgp, version, vrf));
  const others = inexpressible(spec, {
    routerId: (vrf === undefined ? [bgp] : families).some((each) => each.exists("bgp/router-id")),
    maximumPaths: limits.length > 0,
  });
  return { spec, nodes, unreadFields: { ...others, ...unreadFields, ...unreadLimit(limits) } };
}

/** The hierarchical syntax of multi-topology routing. */
export function unreadScopes(bgp: ConfigNode): Unread[] {
  const scopes = bgp.at("scope").children();
  return scopes.map((node) => ({
    name: "",
    vrf: `scope ${node.key || node.name}`,
    nodes: [node],
    reason: "resources do not cover scopes",
  }));
}

/** The default VRF first. */
export function vrfsOf(bgp: ConfigNode): (string | undefined)[] {
  const entries = IP_VERSIONS.flatMap((version) =>
    bgp.at(`address-family/with-vrf/${version}`, "unicast").entries("vrf"),
  );
  return [undefined, ...new Set(entries.map(({ key }) => key))];
}

/** `bgp default ipv4-unicast`, which is on unless it is switched off. */
export function isActiveByDefault(bgp: ConfigNode, version: IpVersion, vrf: string | undefined): boolean {
  return version === "ipv4" && vrf === undefined && bgp.value("bgp/default/ipv4-unicast") !== "false";
}

export function hasFamily(bgp: ConfigNode, version: IpVersion, vrf: string | undefined): boolean {
  return familyEntry(bgp, version, vrf).exists() || isActiveByDefault(bgp, version, vrf);
}

export const VPN_NAMES = { evpn: "l2vpn-evpn", vpnv4: "vpnv4-unicast", vpnv6: "vpnv6-unicast" } as const;

function familyEntry(bgp: ConfigNode, version: AddressFamily, vrf: string | undefined): ConfigNode {
  const families = bgp.for("addressFamilies").at("address-family");
  if (version === "evpn") return families.at("no-vrf/l2vpn", version);
  return vrf === undefined
    ? families.at(`no-vrf/${version}`, "unicast")
    : families.at(`with-vrf/${version}`, "unicast").at("vrf", vrf);
}

export function addressFamily(bgp: ConfigNode, version: AddressFamily, vrf: string | undefined): ConfigNode {
  return familyEntry(bgp, version, vrf).at(version === "evpn" ? VPN_NAMES.evpn : `${version}-unicast`);
}

export function shareFamily(bgp: ConfigNode, version: AddressFamily, vrf: string | undefined): ConfigNode {
  if (vrf !== undefined) bgp.for("addressFamilies").at(`address-family/with-vrf/${version}`, "unicast").share();
  familyEntry(bgp, version, vrf).share();
  return addressFamily(bgp, version, vrf);
}

/** With `bgp asnotation dot`, the device shows a four-octet number as HIGH.LOW. */
export function asShown(root: ConfigNode, asn: number): string {
  const isDotted = native(root)
    .entries("router/bgp")
    .some((bgp) => bgp.exists("bgp/asnotation/dot") || bgp.key.includes("."));
  return isDotted && asn > 65_535 ? [Math.floor(asn / 65_536), asn % 65_536].join(".") : String(asn);
}

function relaxMultipath(bgp: ConfigNode, request: ResourceRequest<BgpSpec>): void {
  if ((request.spec.maximumPaths ?? 1) === 1 || !bgp.supports(AS_PATH, "multipath-relax")) return;
  const isNew = startsMultipath(request);
  if (bgp.exists(AS_PATH) ? bgp.value(AS_PATH) === "multipath-relax" : isNew) bgp.share(AS_PATH, "multipath-relax");
}

function enableRouting(request: ResourceRequest<BgpSpec>): void {
  const { root, spec, existing } = request;
  const routing = native(root).for("addressFamilies").at("ipv6/unicast-routing");
  const needsIpv6 = existing?.spec?.addressFamilies?.includes("ipv6") !== true || routing.exists();
  if (spec.addressFamilies?.includes("ipv6") === true && needsIpv6) routing.share("", true);
  enableIpRouting(request);
}

/** `ip routing`, which a switch needs for a new routing process. */
export function enableIpRouting(request: ResourceRequest<unknown>): void {
  const ip = native(request.root).at("ip");
  const isOn = ip.value("routing-conf/routing") === "true" || ip.exists("routing");
  if (!isSwitch(request) || (request.existing !== undefined && !isOn)) return;
  if (ip.supports("routing-conf")) ip.share("routing-conf/routing", true);
  else ip.share("routing");
}

export function requireBgpVrf({ root, existing }: ResourceRequest<unknown>, vrf: string | undefined): void {
  if (vrf === undefined) return;
  const rd = requireVrf(root, vrf).at("rd");
  if (existing === undefined || rd.exists()) rd.require(`the route distinguisher of VRF ${vrf}`);
}
