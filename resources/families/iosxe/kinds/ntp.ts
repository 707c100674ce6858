import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../../family.ts";
import { plainAddress } from "../../../kinds/notation.ts";
import type { NtpSpec } from "../../../kinds/system.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { common } from "../../../mapping/common-value.ts";
import { MIXED_SOURCES, unreadServer } from "../../../mapping/servers.ts";
import { chooseInterface, chosenInterface, interfaceWith, native } from "../native.ts";
import { inVrf, perVrf, sourceFor, warnOfOtherSource, requireServerVrf } from "../servers.ts";
import { unreadIfAbsent } from "../../../mapping/unread-fields.ts";

const NTP_LISTS = ["server-list", "ip", "ipv6"];

function ntpServers(parent: ConfigNode): ConfigNode[] {
  return NTP_LISTS.flatMap((list) => parent.entries(list));
}

export const ntpCapability: Capability<NtpSpec> = {
  read({ root }) {
    const ntp = native(root).at("ntp");
    const peers = perVrf(ntp.at("peer")).flatMap(({ vrf, node }) =>
      ntpServers(node).map((peer) => unreadServer(peer, peer.key, vrf, "it is a peer")),
    );
    const found = perVrf(ntp.at("server")).flatMap(({ vrf, node }) => {
      const nodes = ntpServers(node);
      const servers = nodes.map((each) => ({ address: plainAddress(each.key), prefer: each.exists("prefer") }));
      const sources = nodes.map((each) => each.value("source") ?? chosenInterface(ntp.at("source")));
      const sourceAddress = sourceFor(root, common(sources), servers);
      const unread = { sourceAddress: sources.some(Boolean) && MIXED_SOURCES };
      return nodes.length === 0 ? [] : unreadIfAbsent({ spec: { servers, vrf, sourceAddress }, nodes }, unread);
    });
    return [...found, ...peers];
  },
  ensure(request) {
    const { root, spec } = request;
    const all = native(root).for("servers").at("ntp/server");
    const parent = spec.vrf === undefined ? all : all.at("vrf", requireServerVrf(root, spec.vrf, spec.servers).key);
    for (const { address, prefer } of spec.servers) {
      const present = ntpServers(parent).find(({ key }) => plainAddress(key) === address);
      (present ?? parent.at("server-list", address)).create().item().toggle("prefer", prefer, "servers");
    }
    if (spec.sourceAddress !== undefined) setSource(request, spec.sourceAddress);
  },
  exclusive({ root, spec }) {
    inVrf(native(root).at("ntp/server"), spec.vrf).exclusive(NTP_LISTS);
  },
  delete: ownedNodesOnly,
  notes: { sourceAddress: "as its interface; for all VRFs" },
};

/** The device has one source for all VRFs, which a server may override. */
function setSource(request: ResourceRequest<NtpSpec>, address: string): void {
  const [{ root }, { vrf, servers }] = [request, request.spec];
  const ntp = native(root).for("sourceAddress").at("ntp");
  const entries = ntpServers(inVrf(ntp.at("server"), vrf));
  const [global, own] = [chosenInterface(ntp.at("source")), common(entries.map((each) => each.value("source")))];
  const name = interfaceWith(root, address, { field: "sourceAddress", vrf, present: own ?? global });
  if (name === undefined) return;
  warnOfOtherSource(request, name);
  const isKnown = (server: { readonly address: string }): boolean =>
    entries.some(({ key }) => plainAddress(key) === server.address);
  if (name === own && name !== global && servers.every(isKnown)) {
    for (const entry of entries) entry.dependOn("source");
    return;
  }
  chooseInterface(ntp.at("source"), name);
  const other = entries.find((each) => (each.value("source") ?? name) !== name);
  if (other !== undefined)
    root.deviates("sourceAddress", `server ${other.key} keeps its own source ${other.value("source") ?? ""}`);
  if (name !== global && perVrf(ntp.at("server")).some((each) => each.vrf !== vrf && ntpServers(each.node).length > 0))
    root.warn("sourceAddress", "the device has one NTP source, so this also changes it for the servers of other VRFs");
}
