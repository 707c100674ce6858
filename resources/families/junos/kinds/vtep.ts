/**
 * Junos has no VTEP of its own: each MAC-VRF, and the default switch, names its source interface. Junos Evolved supports
 * EVPN only in MAC-VRFs, so a new VTEP just records the source, in a configuration group that is not applied.
 */
import { type Capability, type ObjectChange, ownedNodesOnly } from "../../../family.ts";
import { type VtepSpec, vtepKind } from "../../../kinds/evpn.ts";
import { splitPrefix } from "../../../kinds/fields.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { primaryFirst } from "../../../mapping/interface-addresses.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { INSTANCE, VLAN, isMacVrf, unitOf } from "../network.ts";
import { inGroups, inheritedFrom, resourceName, unitName } from "../reading.ts";

export const SWITCH = "configuration/switch-options";
export const SOURCE = "vtep-source-interface/interface-name";
export const RD = "route-distinguisher/rd-type";
const TARGET = "vrf-target/community";
const ENCAPSULATION = "configuration/protocols/evpn/encapsulation";

export const vtepCapability: Capability<VtepSpec> = {
  version: 2,
  read({ root }) {
    const source = sourceLeaf(root);
    const reason = inheritedFrom(root, root.at(SWITCH), ["vtep-source-interface"]);
    if (reason !== undefined) return [{ name: "", nodes: inGroups(root, root.at(SWITCH)), reason }];
    return source === undefined
      ? []
      : [checked(vtepKind, { sourceInterface: resourceName(source.value("") ?? "") }, [source])];
  },
  ensure({ root, spec, existing }) {
    const source = unitName(spec.sourceInterface);
    const [present, ...copies] = sourceLeafs(root);
    const leaf = (existing && present) ?? notedSourceLeaf(root) ?? ownSourceLeaf(root);
    const isRecord = leaf.text === recordedSource(root).text;
    if (isRecord) recordGroup(root).create("subtree");
    leaf.set("", source, "sourceInterface");
    holdSource(root.for("sourceInterface"), source);
    if (copies.some((copy) => copy.value("") !== source))
      root.warn(
        "sourceInterface",
        "existing MAC-VRFs keep their own vtep-source-interface, as does the default switch of vlan-aware instances; run tenure service refresh NAME for their services, or change it with tenure set",
      );
    if (existing !== undefined) return;
    const address = addressOf(root.for("sourceInterface"), spec.sourceInterface);
    if (address !== undefined && leaf.text === root.at(SWITCH).at(SOURCE).text) enableDefaultSwitch(root, address);
  },
  delete: ownedNodesOnly,
  stranded: strandedVni,
  notes: { sourceInterface: "recorded in the group tenure-vtep, which is not applied" },
};

function recordGroup(root: ConfigNode): ConfigNode {
  return root.at("configuration/groups", "tenure-vtep");
}

function recordedSource(root: ConfigNode): ConfigNode {
  return recordGroup(root).at(`switch-options/${SOURCE}`);
}

/** Junos does not commit a source interface that is not defined. */
function holdSource(root: ConfigNode, name: string): void {
  unitOf(root, name).dependOn("");
}

/** The first is the VTEP's own. */
function sourceLeafs(root: ConfigNode): ConfigNode[] {
  const switches = [root.at(SWITCH), ...root.entries(INSTANCE).filter(isMacVrf)];
  return [recordedSource(root), ...switches.map((each) => each.at(SOURCE))].filter((leaf) => leaf.exists());
}

/** The first of `sourceLeafs`. It reads no MAC-VRF unless the source is in one. */
function sourceLeaf(root: ConfigNode): ConfigNode | undefined {
  const own = [recordedSource(root), root.at(SWITCH).at(SOURCE)].find((leaf) => leaf.exists());
  return (
    own ??
    root
      .entries(INSTANCE)
      .find((each) => isMacVrf(each) && each.exists(SOURCE))
      ?.at(SOURCE)
  );
}

/** That of the MAC-VRF in which the document's notation has the source. */
function notedSourceLeaf(root: ConfigNode): ConfigNode | undefined {
  return root
    .entries(INSTANCE)
    .map((instance) => instance.at(SOURCE))
    .find((leaf) => leaf.isNotation);
}

/** A VTEP that is already in the default switch stays there. So does one on a release without MAC-VRFs. */
function ownSourceLeaf(root: ConfigNode): ConfigNode {
  const record = recordedSource(root);
  const inSwitch = root.at(SWITCH).at(SOURCE);
  if (record.exists()) return record;
  const hasMacVrfs = root.at(INSTANCE, "any").supports("service-type");
  return hasMacVrfs && record.supports("") && !inSwitch.exists() ? record : inSwitch;
}

/** The default switch needs these even without a VNI of its own. */
function enableDefaultSwitch(root: ConfigNode, address: string): void {
  const options = root.at(SWITCH);
  const noted = options.at(RD).isNotation ? options.value(RD) : undefined;
  if (noted !== undefined && !noted.startsWith(`${address}:`))
    root.warn("", `notation gives ${address} the route distinguisher ${noted}; check that no other VTEP has it`);
  options.share(RD, options.value(RD) ?? `${address}:65535`);
  options.share(TARGET, options.value(TARGET) ?? "target:65535:65535");
  root.share(ENCAPSULATION, "vxlan");
}

export function addressOf(root: ConfigNode, name: string): string | undefined {
  const unit = unitOf(root, name);
  const address = primaryFirst(unit.at("family/inet")).find(({ key }) => !key.startsWith("127."));
  if (address === undefined) unit.waitFor(`an IPv4 address on ${name}`);
  return address && splitPrefix(address.key).address;
}

export function hasVtep(root: ConfigNode): boolean {
  return sourceLeaf(root) !== undefined;
}

/** Gives the source interface. */
export function requireVtep(root: ConfigNode): string | undefined {
  const inSwitch = root.at(SWITCH).at(SOURCE);
  const source = sourceLeaf(root) ?? inSwitch;
  if (source.exists() && source.text === inSwitch.text)
    root
      .at("configuration")
      .dependOn(`switch-options/${RD}`, `switch-options/${TARGET}`, "protocols/evpn/encapsulation");
  const name = source.require("a VTEP").value("");
  if (name !== undefined) holdSource(root, name);
  return name;
}

/** Copies a recorded source to the default switch or a VLAN-aware MAC-VRF. Gives the source if it did. */
export function requireSource(root: ConfigNode, holder: ConfigNode): string | undefined {
  const source = requireVtep(root);
  if (source === undefined || !recordedSource(root).exists()) return undefined;
  const leaf = holder.at(SOURCE);
  leaf.share("", leaf.isUnowned ? leaf.value("") : source);
  return source;
}

/** For a VLAN-aware instance in the default switch. Such instances share its settings, unless the VTEP has them. */
export function requireDefaultSwitch(root: ConfigNode): void {
  const source = requireSource(root, root.at(SWITCH));
  const address = source && addressOf(root, source);
  if (address !== undefined) enableDefaultSwitch(root, address);
}

/** For an adopted instance, which adds no setting. Those that another instance shares must outlive that one. */
export function holdDefaultSwitch(root: ConfigNode): void {
  if (!recordedSource(root).exists()) return;
  root.at(SWITCH).dependOn(SOURCE, RD, TARGET);
  root.dependOn(ENCAPSULATION);
}

/** A VNI of the default switch that has no document cannot hold the shared settings itself. */
export function strandedVni({ config }: ObjectChange<unknown>): string | undefined {
  const root = config.before;
  const settings = [...[SOURCE, RD, TARGET].map((path) => root.at(SWITCH).at(path)), root.at(ENCAPSULATION)];
  if (settings.every((leaf) => !leaf.exists() || config.stays(leaf))) return undefined;
  const bridges = [...root.entries(VLAN), ...root.entries("configuration/bridge-domains/domain")];
  const vlan = bridges.find((each) => config.stays(each.at("vxlan/vni")));
  return vlan && `the VNI of VLAN ${vlan.key} needs the EVPN settings that it gave the default switch`;
}
