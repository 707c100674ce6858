import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { ipVersionOf } from "../../../kinds/fields.ts";
import { plainAddress } from "../../../kinds/notation.ts";
import type { NtpSpec } from "../../../kinds/system.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { chooseInterface, chosenInterface, interfaceWith, native, sourceAddressOf } from "../native.ts";
import { requireVrf } from "../network.ts";
import { perVrf, inVrf } from "../per-vrf.ts";

const NTP_LISTS = ["server-list", "ip", "ipv6"];

function ntpServers(parent: ConfigNode): ConfigNode[] {
  return NTP_LISTS.flatMap((list) => parent.entries(list));
}

export const ntpCapability: Capability<NtpSpec> = {
  read({ root }) {
    const source = chosenInterface(native(root).at("ntp/source"));
    return perVrf(native(root).at("ntp/server")).flatMap(({ vrf, node }) => {
      const nodes = ntpServers(node);
      const servers = nodes.map((each) => ({ address: plainAddress(each.key), prefer: each.exists("prefer") }));
      const version = servers.every(({ address }) => ipVersionOf(address) === "ipv6") ? "ipv6" : "ipv4";
      const sourceAddress = sourceAddressOf(root, source, version);
      return nodes.length === 0 ? [] : [{ spec: { servers, vrf, sourceAddress }, nodes }];
    });
  },
  ensure({ root, spec }) {
    const all = native(root).for("servers").at("ntp/server");
    const parent = spec.vrf === undefined ? all : all.at("vrf", requireVrf(root, spec.vrf).key);
    for (const { address, prefer } of spec.servers) {
      const present = ntpServers(parent).find(({ key }) => plainAddress(key) === address);
      (present ?? parent.at("server-list", address)).create().toggle("prefer", prefer, "servers");
    }
    if (spec.sourceAddress === undefined) return;
    const source = native(root).for("sourceAddress").at("ntp/source");
    const context = { field: "sourceAddress", vrf: spec.vrf, present: chosenInterface(source) };
    chooseInterface(source, interfaceWith(root, spec.sourceAddress, context));
  },
  exclusive({ root, spec }) {
    inVrf(native(root).at("ntp/server"), spec.vrf).exclusive(NTP_LISTS);
  },
  delete: ownedNodesOnly,
  notes: { sourceAddress: "as its interface" },
};
