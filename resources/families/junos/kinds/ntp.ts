import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { type NtpSpec, ntpKind } from "../../../kinds/system.ts";
import { ipVersionOf } from "../../../kinds/fields.ts";
import { unreadServer } from "../../../mapping/servers.ts";
import { inheritedFrom } from "../reading.ts";
import { SYSTEM, vrfOf, inVrf, readByVrf, entryOf, createInVrf, onlyInGroups } from "../system.ts";

export const ntpCapability: Capability<NtpSpec> = {
  read({ root }) {
    const ntp = root.at(SYSTEM).at("ntp");
    const obstacle = inheritedFrom(root, ntp, ["server", "source-address"]);
    const found = readByVrf(ntpKind, ntp.entries("server"), obstacle, (servers, vrf) => ({
      servers: servers.map((each) => ({ address: each.key, prefer: each.exists("prefer") || undefined })),
      sourceAddress: ntp.entries("source-address").find((each) => vrfOf(each) === vrf)?.key,
    }));
    const peers = ntp.entries("peer").map((peer) => unreadServer(peer, peer.key, vrfOf(peer), "it is a peer"));
    return [...found, ...peers, ...["server", "peer"].flatMap((list) => onlyInGroups(root, [ntp, list]))];
  },
  ensure({ root, spec }) {
    const ntp = root.at(SYSTEM).at("ntp");
    for (const { address, prefer } of spec.servers) {
      const server = createInVrf(root, entryOf(ntp.for("servers"), "server", address), spec.vrf).item();
      server.toggle("prefer", prefer, "servers");
    }
    if (spec.sourceAddress === undefined) return;
    const source = createInVrf(root, entryOf(ntp.for("sourceAddress"), "source-address", spec.sourceAddress), spec.vrf);
    // An instance has one source for each IP version.
    for (const other of ntp.for("sourceAddress").entries("source-address")) {
      if (other.key === source.key || vrfOf(other) !== spec.vrf) continue;
      if (ipVersionOf(other.key) === ipVersionOf(source.key) && !source.exists()) other.remove();
      else root.deviates("sourceAddress");
    }
  },
  exclusive({ root, spec }) {
    root.at(SYSTEM).exclusive(["ntp/server"], inVrf(spec.vrf));
  },
  delete: ownedNodesOnly,
};
