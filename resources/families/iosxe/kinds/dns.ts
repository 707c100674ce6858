import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { plainAddress } from "../../../kinds/notation.ts";
import type { DnsSpec } from "../../../kinds/system.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { native } from "../native.ts";
import { perVrf, inVrf, requireServerVrf } from "../servers.ts";

const DOMAINS = "domain/list/domain-name";
const DNS_LISTS = ["no-vrf-ordered", "no-vrf", "server-ip-list-ordered", "server-ip-list"];

/** Without the deprecated copy that some releases show too. */
function dnsServers(parent: ConfigNode): ConfigNode[] {
  const single = parent.exists("server-ip") ? [parent.at("server-ip")] : [];
  return DNS_LISTS.map((list) => parent.entries(list)).find((entries) => entries.length > 0) ?? single;
}

/** The form that the device uses, else the newest. */
function dnsList(parent: ConfigNode, spec: DnsSpec): string {
  const lists = spec.vrf === undefined ? DNS_LISTS.slice(0, 2) : DNS_LISTS.slice(2);
  const used = dnsServers(parent)[0]?.name;
  const choices = spec.servers.length === 1 && spec.vrf !== undefined ? [...lists, "server-ip"] : lists;
  return choices.find((each) => each === used) ?? choices.join("|");
}

const addressIn = (server: ConfigNode): string => server.value("") ?? server.key;

export const dnsCapability: Capability<DnsSpec> = {
  read({ root }) {
    const ip = native(root).at("ip");
    const searchDomains = ip.entries(DOMAINS).map(({ key }) => key);
    return perVrf(ip.at("name-server")).flatMap(({ vrf, node }) => {
      const nodes = dnsServers(node);
      const servers = nodes.map((each) => ({ address: plainAddress(addressIn(each)) }));
      return nodes.length === 0 ? [] : [{ spec: { servers, searchDomains, vrf }, nodes }];
    });
  },
  ensure({ root, spec, exclusive, dropped }) {
    const ip = native(root).at("ip").for("servers");
    const parent =
      spec.vrf === undefined
        ? ip.at("name-server")
        : ip.at("name-server/vrf", requireServerVrf(root, spec.vrf, spec.servers).key).share();
    const present = dnsServers(parent);
    const list = dnsList(parent, spec);
    const single = parent.value("server-ip");
    const isKnown = [...spec.servers.map(({ address }) => address), ...dropped("servers")].includes(single ?? "");
    if (exclusive === false && single !== undefined && !isKnown)
      root.refuse("UnsupportedField", "servers", `the device's modules hold one server for a VRF, which is ${single}`);
    for (const { address } of spec.servers) {
      parent.set(list, present.map(addressIn).find((each) => plainAddress(each) === address) ?? address);
      // Also in the deprecated copy of the list.
      for (const each of DNS_LISTS.flatMap((name) => parent.entries(name)))
        if (plainAddress(each.key) === address) each.item();
    }
    for (const domain of spec.searchDomains) ip.for("searchDomains").item(DOMAINS, domain).set(DOMAINS, domain);
  },
  exclusive({ root, spec }, field) {
    const ip = native(root).at("ip");
    if (field === "searchDomains") {
      ip.exclusive([DOMAINS]);
      return;
    }
    const parent = inVrf(ip.at("name-server"), spec.vrf);
    const list = dnsList(parent, spec);
    parent.exclusive([list]);
    // A deprecated copy of the list may keep the listed servers.
    const listed = new Set(spec.servers.map(({ address }) => address));
    for (const copy of DNS_LISTS.filter((each) => each !== list))
      for (const server of parent.entries(copy)) if (!listed.has(plainAddress(server.key))) server.remove();
  },
  delete: ownedNodesOnly,
  notes: { searchDomains: "global, also with vrf", vrf: "16.9: one server" },
};
