/**
 * An instance has no switch for an address family. It is read with the families that redistribute routes or limit paths,
 * so that these fields have a value although another family has only peers.
 */
import { type Capability, type Found, type ResourceRequest, ownedNodesOnly } from "../../../family.ts";
import { type BgpSpec, instanceLabel } from "../../../kinds/bgp.ts";
import { IP_VERSIONS, type IpVersion } from "../../../kinds/fields.ts";
import {
  processFamilies,
  readRedistribution,
  startsMultipath,
  unreadLimit,
  warnOfUnfilteredSources,
} from "../../../mapping/bgp-families.ts";
import { common } from "../../../mapping/common-value.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { BLOCKS, type Instance, familyBlock, instancesOf, isActiveByDefault, unreadViews } from "../instances.ts";
import { shownLines } from "../lines.ts";

type Request = ResourceRequest<BgpSpec>;

const PATHS = "maximum-paths";
/** FRR's default, which it does not show. */
const MAX_PATHS = 256;
const RELAX = "bgp-bestpath-as-path-multipath-relax";

export const bgpCapability: Capability<BgpSpec> = {
  read: ({ root }) => [...instancesOf(root).map(readInstance), ...unreadViews(root)],
  ensure(request) {
    const { root, spec, existing } = request;
    const instance = shareInstance(request);
    if (spec.routerId !== undefined) instance.node.for("routerId").share("bgp-router-id", spec.routerId);
    relaxMultipath(instance, request);
    const byDefault = IP_VERSIONS.filter((version) => isActiveByDefault(instance, BLOCKS[version]));
    const { listed, deleted, withdrawn } = processFamilies(request, existing?.spec?.addressFamilies ?? [], byDefault);
    const blockOf = (version: IpVersion): ConfigNode => familyBlock(instance, BLOCKS[version]);
    for (const version of IP_VERSIONS)
      for (const source of withdrawn(version)) blockOf(version).at("redistribute", source).drop();
    warnOfUnfilteredSources(request, listed, (version, source) => routeMapsOf(blockOf(version), source));
    for (const version of deleted) leaveFamily(blockOf(version), version);
    for (const version of listed) setFamily(blockOf(version), spec);
    const hasSettings = spec.maximumPaths !== undefined || spec.redistribute.length > 0;
    if (hasSettings && listed.length === 0)
      root.refuse("InvalidArgument", "addressFamilies", "the instance has no unicast address family; list one");
    if (!hasSettings || spec.maximumPaths === MAX_PATHS) root.deviates("addressFamilies");
  },
  delete: ownedNodesOnly,
  notes: {
    addressFamilies: "stored only through maximumPaths and redistribute",
    maximumPaths: "up to 256, which is FRR's default",
  },
};

function shareInstance({ root, spec: { asn, vrf } }: Request): Instance {
  const present = instancesOf(root).filter((each) => each.vrf === vrf);
  const other = present.find((each) => each.asn !== asn);
  if (other !== undefined)
    root.refuse("InvalidArgument", "asn", `${instanceLabel({ vrf })} has AS ${other.node.key}, and FRR takes only one`);
  const created = vrf === undefined ? root.at("router-bgp", asn) : root.at("router-bgp-vrf", asn, vrf);
  const node = present.find((each) => each.asn === asn)?.node ?? created;
  return { root, node: node.share(), asn, vrf };
}

function setFamily(block: ConfigNode, { maximumPaths, redistribute }: BgpSpec): void {
  for (const source of redistribute) block.for("redistribute").at("redistribute", source).create();
  if (maximumPaths === undefined) return;
  if (maximumPaths > MAX_PATHS) block.refuse("InvalidArgument", "maximumPaths", "FRR takes at most 256 paths");
  block.set(PATHS, maximumPaths, "maximumPaths");
  if (maximumPaths === MAX_PATHS) block.deviates("maximumPaths");
}

/** Only the settings that the kind has are deleted. A peer leaves a family through its own document. */
function leaveFamily(block: ConfigNode, version: IpVersion): void {
  block.drop(PATHS);
  const isOwn = ({ name, key }: ConfigNode): boolean => name === PATHS || key === "connected" || key === "static";
  if (shownLines(block).every(isOwn)) return;
  block.deviates("addressFamilies", `${version} stays active for its peers and other settings`);
}

function routeMapsOf(block: ConfigNode, source: string): readonly string[] | undefined {
  const line = block.at("redistribute", source);
  if (!line.exists()) return undefined;
  return /route-map (\S+)/u.exec(line.value("options") ?? "")?.slice(1) ?? [];
}

function relaxMultipath({ node }: Instance, request: Request): void {
  if ((request.spec.maximumPaths ?? 1) === 1 || node.exists(`${RELAX}-as-set`)) return;
  if (node.exists(RELAX) || startsMultipath(request)) node.share(RELAX, true);
}

function readInstance(instance: Instance): Found<BgpSpec> {
  const { node, asn, vrf } = instance;
  const blockOf = (version: IpVersion): ConfigNode => familyBlock(instance, BLOCKS[version]);
  const used = IP_VERSIONS.filter(
    (version) => isActiveByDefault(instance, BLOCKS[version]) || shownLines(blockOf(version)).length > 0,
  );
  const configured = used.filter((version) => blockOf(version).exists(PATHS) || sourcesIn(blockOf(version)).length > 0);
  const versions = configured.length > 0 ? configured : used.slice(0, 1);
  const blocks = versions.map(blockOf);
  const { redistribute, unreadFields } = readRedistribution(blocks.map(sourcesIn));
  const limits = blocks.map((block) => block.number(PATHS));
  const spec = {
    asn,
    routerId: node.value("bgp-router-id"),
    vrf,
    addressFamilies: versions.length === 0 ? undefined : versions,
    maximumPaths: common(limits),
    redistribute,
  };
  const other = used.find((version) => !versions.includes(version));
  const understated = other && {
    addressFamilies: `the instance also has ${other}, without redistribute or maximumPaths`,
  };
  return { spec, nodes: [node], unreadFields: { ...unreadFields, ...unreadLimit(limits), ...understated } };
}

function sourcesIn(block: ConfigNode): string[] {
  const numbered = ["ospf", "table", "table-direct"].filter((each) => block.entries(`redistribute-${each}`).length > 0);
  return [...block.values("redistribute"), ...numbered];
}
