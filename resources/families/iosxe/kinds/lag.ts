import {
  type Capability,
  type Found,
  type ResourceRequest,
  type SettingsCopy,
  type Unread,
  ownedNodesOnly,
} from "../../../family.ts";
import type { LagSpec } from "../../../kinds/lag.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { allInterfaces, interfaceNamed, isSwitch, nameOf, native, prefixesOf, vrfOf } from "../native.ts";
import { common } from "../../../mapping/common-value.ts";
import { switchportText } from "../../../kinds/interface.ts";
import { setUnlessDefault } from "../values.ts";
import { PASSED_ON, SWITCHPORT, carrySwitchport, readSwitchport, settingsText } from "../switchport.ts";
import { unreadIfAbsent } from "../../../mapping/unread-fields.ts";

const GROUP = "Cisco-IOS-XE-ethernet:channel-group|channel-group";
const MIN_LINKS = { switch: "port-channel/min-links", router: "Cisco-IOS-XE-ethernet:lacp|lacp/min-bundle" } as const;
const ADDRESSES = ["ip/address/primary/address", "ip/address/dhcp", "ip/unnumbered"];
const MODES = { active: "active", passive: "passive", off: "on" } as const;

export function membersOf(root: ConfigNode, lag: ConfigNode): ConfigNode[] {
  return allInterfaces(root).filter((port) => port.value(`${GROUP}/number`) === lag.key);
}

export function lagOf(root: ConfigNode, port: ConfigNode): ConfigNode | undefined {
  const number = port.value(`${GROUP}/number`);
  return number === undefined ? undefined : native(root).at("interface/Port-channel", number);
}

export const lagCapability: Capability<LagSpec> = {
  read: ({ root }) =>
    native(root)
      .entries("interface/Port-channel")
      .flatMap((lag) => readLag(lag, membersOf(root, lag))),
  ensure(request) {
    const { root, spec } = request;
    if (!/^Port-channel\d+$/u.test(spec.name)) {
      root.refuse("InvalidArgument", "name", "expected a name such as Port-channel1");
      return;
    }
    const lag = interfaceNamed(root, spec.name, "name")?.share();
    if (lag === undefined) return;
    const present = membersOf(root, lag);
    const mode = spec.lacp === undefined ? undefined : MODES[spec.lacp];
    for (const name of spec.members) {
      const port = interfaceNamed(root, name, "members")?.share();
      if (port === undefined) continue;
      if (lagOf(root, port)?.key !== lag.key)
        port.carryFor(request.previous?.members.includes(name) === true, () => {
          admit(request, lag, port);
        });
      const group = port.at(GROUP).item("number").item("mode");
      const peer = present.find((each) => nameOf(each) === name) ?? present[0];
      const before = request.present?.spec?.lacp;
      group.set("number", lag.key);
      group.set("mode", mode ?? peer?.value(`${GROUP}/mode`) ?? (before && MODES[before]), "lacp");
    }
    // The members of a port channel cannot mix LACP with static bundling.
    const named = [...spec.members, ...request.dropped("members")];
    for (const port of present)
      if (mode !== undefined && !named.includes(nameOf(port))) port.for("lacp").share(`${GROUP}/mode`, mode);
    const path =
      Object.values(MIN_LINKS).find((each) => lag.exists(each)) ?? MIN_LINKS[isSwitch(request) ? "switch" : "router"];
    setUnlessDefault(lag.for("minLinks").at(path), spec.minLinks, 1);
  },
  delete: ownedNodesOnly,
  copies: (root, isChanged) =>
    native(root)
      .entries("interface/Port-channel")
      .filter(isChanged)
      .flatMap((lag) => memberCopies(root, lag)),
  notes: { minLinks: "port-channel min-links on a switch, else lacp min-bundle" },
};

/** A member with other settings is not bundled, and has no copies. */
function memberCopies(root: ConfigNode, lag: ConfigNode): readonly SettingsCopy[] {
  const settings = settingsText(root, lag);
  const paths = PASSED_ON.filter((path) => lag.exists(path));
  return membersOf(root, lag)
    .filter((port) => settingsText(root, port) === settings)
    .map((port) => ({
      subtrees: paths.map((path) => [lag.at(path), port.at(path)] as const),
      tie: port.at(`${GROUP}/number`),
      remains: `${nameOf(port)} keeps switchport settings that ${nameOf(lag)} no longer has`,
    }));
}

/** IOS-XE suspends a member whose switchport settings differ from those of the port channel. */
function admit(request: ResourceRequest<LagSpec>, lag: ConfigNode, port: ConfigNode): void {
  const { root } = request;
  const refuse = (message: string): void => {
    root.refuse("InvalidArgument", "members", `${nameOf(port)} has ${message}`);
  };
  const [own, wanted, switchport] = [settingsText(root, port), settingsText(root, lag), readSwitchport(lag)];
  if (ADDRESSES.some((path) => port.exists(path)) || prefixesOf(port, "ipv6").length > 0 || vrfOf(port) !== undefined)
    refuse("addresses or a VRF, which a member cannot have; delete them first");
  else if (allInterfaces(root).some((each) => nameOf(each).startsWith(`${nameOf(port)}.`)))
    refuse("subinterfaces, which a member cannot have; delete them first");
  else if (own === "" && switchport !== undefined && wanted === switchportText(switchport))
    carrySwitchport(port, switchport);
  else if (own !== wanted)
    refuse(
      `${own || "no switchport settings"}, but ${nameOf(lag)} has ${wanted || "no switchport settings"}; give both the same switchport in an Interface, or delete the port's settings`,
    );
  else if (lag.value(SWITCHPORT) === "false" && (port.exists(SWITCHPORT) || isSwitch(request)))
    port.carry(SWITCHPORT, false);
  if (lag.exists() && port.number("mtu") !== lag.number("mtu"))
    root.warn("members", `${nameOf(port)} is bundled only if it has the same MTU as ${nameOf(lag)}`);
}

function readLag(lag: ConfigNode, members: readonly ConfigNode[]): (Found<LagSpec> | Unread)[] {
  if (members.length === 0) return [];
  const name = nameOf(lag);
  const nodes = [lag, ...members.map((port) => port.at(GROUP))];
  const modes = members.map((port) =>
    (["active", "passive", "off"] as const).find((each) => MODES[each] === port.value(`${GROUP}/mode`)),
  );
  if (modes.includes(undefined)) return [{ name, nodes, reason: "it is neither static nor uses LACP" }];
  const minLinks = lag.number(MIN_LINKS.switch) ?? lag.number(MIN_LINKS.router) ?? 1;
  const spec = { name, members: members.map(nameOf), lacp: common(modes), minLinks };
  return [unreadIfAbsent({ spec, nodes }, { lacp: "its members have different modes" })];
}
