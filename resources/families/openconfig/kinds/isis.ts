import { type Capability, type Found, type Unread, ownedNodesOnly } from "../../../family.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { ISIS_LEVELS, type IsisInterface, type IsisLevel, type IsisSpec, levelNumbers } from "../../../kinds/isis.ts";
import type { Scalar } from "../../../mapping/location.ts";
import { allProtocols, protocolsIn } from "../protocols.ts";
import { flag, helper } from "../found.ts";
import { networkInstance } from "../network.ts";
import { joinProcess, otherIsis, readIsis } from "../../../mapping/fabric-objects.ts";
import { processNameFor, withProcess } from "../../../mapping/stated-names.ts";
import { ownedEntry, sharedEntry } from "../entries.ts";
import { referToInterface, referredInterface, requireInterface } from "../references.ts";
import { common } from "../../../mapping/common-value.ts";
import { withUnread } from "../../../mapping/unread-fields.ts";
import { withoutUnitZero } from "../../../kinds/routing.ts";

const [STYLE, WIDE] = ["config/metric-style", "WIDE_METRIC"];
const LEVELS = { 1: "LEVEL_1", 2: "LEVEL_2", "1-2": "LEVEL_1_2" } as const;
const INTERFACES = "interfaces/interface";
const MAXIMUM_PATHS = "config/max-ecmp-paths";

function levelOf(isis: ConfigNode): IsisLevel | undefined {
  return ISIS_LEVELS.find((each) => LEVELS[each] === isis.effective("global/config/level-capability"));
}

function family(parent: ConfigNode, name: "IPV4" | "IPV6"): ConfigNode {
  return parent.at("afi-safi/af", name, "UNICAST");
}

function isOn(entry: ConfigNode): boolean {
  return entry.exists() && entry.value("config/enabled") !== "false";
}

/** The levels of the process that an interface does not disable. */
function levelsOn(entry: ConfigNode, level: IsisLevel | undefined): number[] {
  return levelNumbers(level).filter((each) => entry.at("levels/level", each).value("config/enabled") !== "false");
}

/** An entry that is on without its `enabled` leaf stays so. */
function enable(parent: ConfigNode, list: string, keys: Readonly<Record<string, Scalar>>): ConfigNode {
  const entry = sharedEntry(parent, list, keys);
  helper(entry, "config/enabled", true, !isOn(entry));
  return entry;
}

function enableFamily(parent: ConfigNode, name: "IPV4" | "IPV6"): ConfigNode {
  return enable(parent, "afi-safi/af", { "afi-name": name, "safi-name": "UNICAST" });
}

/** The nodes with the limit of equal-cost paths. EOS has none in the process, but one in each routed family. */
function pathHolders(global: ConfigNode, routed: Readonly<Record<"IPV4" | "IPV6", boolean>>): ConfigNode[] {
  const families = (["IPV4", "IPV6"] as const).filter((name) => routed[name]).map((name) => family(global, name));
  const isPerFamily = !global.supports(MAXIMUM_PATHS) && families.some((each) => each.supports(MAXIMUM_PATHS));
  return isPerFamily ? families : [global];
}

function isConfigured(protocol: ConfigNode): boolean {
  return protocol.values("isis/global/config/net").length + protocol.entries(`isis/${INTERFACES}`).length > 0;
}

export const isisCapability: Capability<IsisSpec> = {
  read(request) {
    const all = allProtocols(request, "ISIS").filter(({ protocol }) => isConfigured(protocol));
    const isAlone = all.filter(({ vrf }) => vrf === undefined).length === 1;
    return all.map(({ protocol, vrf }) =>
      isAlone && vrf === undefined
        ? withProcess(readProcess(protocol), protocol.keys[1], "DEFAULT")
        : otherIsis(protocol, vrf),
    );
  },
  ensure(request) {
    const { root, spec, existing, present, previous } = request;
    const instance = networkInstance(request, undefined);
    const [first, second] = protocolsIn(instance, "ISIS").filter(isConfigured);
    if (second !== undefined)
      root.refuse("InvalidArgument", "net", "the device has several IS-IS processes; use a Native resource");
    const isis = sharedEntry(instance, "protocols/protocol", {
      identifier: "ISIS",
      name: processNameFor(request, first?.keys[1], "DEFAULT"),
    }).at("isis");
    const [global, level] = [isis.at("global"), spec.level ?? levelOf(isis)];
    const styles = isis
      .entries("levels/level")
      .filter(isOn)
      .flatMap((each) => [STYLE, "config/level-number", "config/enabled"].map((leaf) => each.at(leaf)));
    if (!joinProcess(request, global.entries("config/net"), styles)) {
      global
        .for("net")
        .at("config/net")
        .setAll([global.spelledKey("config/net", spec.net, (text) => text.toLowerCase())]);
    }
    global.set("config/level-capability", spec.level && LEVELS[spec.level], "level");
    const ipv6 = spec.ipv6 ?? (previous?.ipv6 === undefined && existing?.spec?.ipv6 === true);
    /** An adopted entry gets only what the edit adds. */
    const setFamilies = (parent: ConfigNode, isNew: boolean): void => {
      // EOS has no families on an interface, and NX-OS none in the process.
      if (!family(parent, "IPV4").supports("config/afi-name") && !(ipv6 && parent === global)) return;
      if (isNew || isOn(family(parent, "IPV4"))) enableFamily(parent, "IPV4");
      if (ipv6 && (isNew || present?.spec?.ipv6 !== true || isOn(family(parent, "IPV6")))) enableFamily(parent, "IPV6");
      if (!ipv6 && present?.spec?.ipv6 === true) family(parent, "IPV6").drop();
    };
    setFamilies(global, existing === undefined);
    const routed = { IPV4: existing === undefined || isOn(family(global, "IPV4")), IPV6: ipv6 };
    for (const holder of pathHolders(global, routed)) holder.set(MAXIMUM_PATHS, spec.maximumPaths, "maximumPaths");
    for (const number of existing === undefined ? levelNumbers(level) : [])
      helper(enable(isis, "levels/level", { "level-number": number }), STYLE, WIDE, true);
    if (existing !== undefined) addLevels(isis, levelNumbers(present?.spec?.level), levelNumbers(level));
    for (const each of spec.interfaces) {
      const entry = setInterface(root.for("interfaces"), isis.for("interfaces"), each, level);
      setFamilies(entry, !entry.exists());
    }
  },
  delete: ownedNodesOnly,
};

/** A level that an adopted process gains must be on, and have the metric style of the other. */
function addLevels(isis: ConfigNode, before: readonly number[], after: readonly number[]): void {
  const isWide = before.some((number) => isis.at("levels/level", number).value(STYLE) === WIDE);
  for (const number of after.filter((each) => !before.includes(each))) {
    const entry = isis.for("level").at("levels/level", number);
    if (!isWide && !entry.exists()) continue;
    entry.carry().carry("config/level-number", number);
    if (!isOn(entry) && entry.supports("config/enabled")) entry.carry("config/enabled", true);
    if (isWide && !entry.exists(STYLE)) entry.carry(STYLE, WIDE);
  }
}

function setInterface(
  root: ConfigNode,
  isis: ConfigNode,
  { name: given, passive, metric, pointToPoint }: IsisInterface,
  level: IsisLevel | undefined,
): ConfigNode {
  const name = withoutUnitZero(given);
  const present = isis
    .entries(INTERFACES)
    .find((each) => withoutUnitZero(referredInterface(each) ?? each.key) === name);
  const entry = ownedEntry(isis, INTERFACES, { "interface-id": present?.key ?? name }).item();
  const refers =
    present === undefined ? entry.supports("interface-ref/config/interface") : referredInterface(present) !== undefined;
  if (present === undefined || refers) requireInterface(root, name);
  if (refers) referToInterface(root, entry, name);
  helper(entry, "config/enabled", true, !isOn(entry));
  entry.set("config/passive", passive);
  if (pointToPoint !== undefined) entry.set("config/circuit-type", pointToPoint ? "POINT_TO_POINT" : "BROADCAST");
  for (const number of levelsOn(entry, level)) {
    if (present !== undefined && metric === undefined && !isOn(entry.at("levels/level", number))) continue;
    const own = enable(entry, "levels/level", { "level-number": number });
    if (metric !== undefined) enableFamily(own, "IPV4").setExplicitly("config/metric", metric);
  }
  return entry;
}

function readProcess(protocol: ConfigNode): Found<IsisSpec> | Unread {
  const isis = protocol.at("isis");
  const level = levelOf(isis);
  const circuits = isis
    .entries(INTERFACES)
    .filter(isOn)
    .map((entry) => ({
      name: referredInterface(entry) ?? entry.key,
      passive: flag(entry.value("config/passive")),
      pointToPoint: entry.exists("config/circuit-type")
        ? entry.value("config/circuit-type") === "POINT_TO_POINT"
        : undefined,
      metrics: levelsOn(entry, level)
        .map((each) => family(entry.at("levels/level", each), "IPV4").at("config/metric"))
        .map((leaf) => (leaf.isDefault ? undefined : leaf.number(""))),
    }));
  const global = isis.at("global");
  const routed = { IPV4: isOn(family(global, "IPV4")), IPV6: isOn(family(global, "IPV6")) };
  const limits = pathHolders(global, routed).map((each) => each.number(MAXIMUM_PATHS) || undefined);
  const process = readIsis(
    { nets: global.values("config/net"), level, ipv6: routed.IPV6, maximumPaths: common(limits), circuits },
    [protocol],
    !isOn(protocol) && "it is disabled",
  );
  return withUnread(process, { maximumPaths: new Set(limits).size > 1 && "its address families differ" });
}
