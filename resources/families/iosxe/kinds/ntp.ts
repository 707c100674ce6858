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
    const listed = spec.servers.map(({ address, prefer }) => {
      const present = ntpServers(parent).find(({ key }) => plainAddress(key) === address);
      const entry = (present ?? parent.at("server-list", address)).create().item();
      entry.toggle("prefer", prefer, "servers");
      return entry;
    });
    if (spec.sourceAddress !== undefined) setSource(request, spec.sourceAddress, listed);
  },
  exclusive({ root, spec }) {
    inVrf(native(root).at("ntp/server"), spec.vrf).exclusive(NTP_LISTS);
  },
  delete: ownedNodesOnly,
  notes: { sourceAddress: "as its interface; for all VRFs" },
};

/** The device has one source for all VRFs, which a server may override. */
function setSource(request: ResourceRequest<NtpSpec>, address: string, listed: readonly ConfigNode[]): void {
  const [{ root }, { vrf }] = [request, request.spec];
  const ntp = native(root).for("sourceAddress").at("ntp");
  const entries = ntpServers(inVrf(ntp.at("server"), vrf));
  const global = chosenInterface(ntp.at("source"));
  const own = common((request.present?.nodes ?? []).map((each) => each.value("source")));
  const name = interfaceWith(root, address, { field: "sourceAddress", vrf, present: own ?? global });
  if (name === undefined) return;
  warnOfOtherSource(request, name);
  const sourced = own === undefined ? listed.filter((each) => each.exists("source")) : listed;
  for (const entry of sourced) entry.for("sourceAddress").share("source", name);
  const isGlobal = sourced.length < listed.length || global === name || (own !== undefined && global === own);
  if (isGlobal) chooseInterface(ntp.at("source"), name);
  const other = entries.find(
    (each) =>
      listed.every(({ text }) => text !== each.text) && (each.value("source") ?? (isGlobal ? name : global)) !== name,
  );
  if (other !== undefined)
    root.deviates("sourceAddress", `server ${other.key} keeps its own source ${other.value("source") ?? "address"}`);
  if (
    isGlobal &&
    name !== global &&
    perVrf(ntp.at("server")).some((each) => each.vrf !== vrf && ntpServers(each.node).length > 0)
  )
    root.warn("sourceAddress", "the device has one NTP source, so this also changes it for the servers of other VRFs");
}
