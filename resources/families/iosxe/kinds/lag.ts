import { type Capability, type Found, type Unread, ownedNodesOnly } from "../../../family.ts";
import type { LagSpec } from "../../../kinds/lag.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { allInterfaces, interfaceNamed, isSwitch, nameOf, native } from "../native.ts";
import { common } from "../../../mapping/common-value.ts";
import { setUnlessDefault } from "../values.ts";

const GROUP = "Cisco-IOS-XE-ethernet:channel-group|channel-group";
const MIN_LINKS = { switch: "port-channel/min-links", router: "Cisco-IOS-XE-ethernet:lacp|lacp/min-bundle" } as const;
const MODES = { active: "active", passive: "passive", off: "on" } as const;

export function membersOf(root: ConfigNode, lag: ConfigNode): ConfigNode[] {
  return allInterfaces(root).filter((port) => port.value(`${GROUP}/number`) === lag.key);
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
      const group = interfaceNamed(root, name, "members")?.share().at(GROUP);
      const peer = present.find((port) => nameOf(port) === name) ?? present[0];
      group?.set("number", lag.key);
      group?.set("mode", mode ?? peer?.value(`${GROUP}/mode`), "lacp");
    }
    // The members of a port channel cannot mix LACP with static bundling.
    for (const port of present)
      if (mode !== undefined && !spec.members.includes(nameOf(port)) && !port.at(`${GROUP}/number`).isOwn)
        port.for("lacp").share(`${GROUP}/mode`, mode);
    const path =
      Object.values(MIN_LINKS).find((each) => lag.exists(each)) ?? MIN_LINKS[isSwitch(request) ? "switch" : "router"];
    setUnlessDefault(lag.for("minLinks").at(path), spec.minLinks, 1);
  },
  delete: ownedNodesOnly,
  notes: { minLinks: "port-channel min-links on a switch, else lacp min-bundle" },
};

function readLag(lag: ConfigNode, members: readonly ConfigNode[]): (Found<LagSpec> | Unread)[] {
  if (members.length === 0) return [];
  const name = nameOf(lag);
  const nodes = [lag, ...members.map((port) => port.at(GROUP))];
  const modes = members.map((port) =>
    (["active", "passive", "off"] as const).find((each) => MODES[each] === port.value(`${GROUP}/mode`)),
  );
  if (modes.includes(undefined)) return [{ name, nodes, reason: "it is neither static nor uses LACP" }];
  const minLinks = lag.number(MIN_LINKS.switch) ?? lag.number(MIN_LINKS.router) ?? 1;
  return [{ spec: { name, members: members.map(nameOf), lacp: common(modes), minLinks }, nodes }];
}
