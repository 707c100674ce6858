import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { type NtpSpec, ntpKind } from "../../../kinds/system.ts";
import { inheritedFrom } from "../reading.ts";
import { SYSTEM, vrfOf, inVrf, readByVrf, entryOf, createInVrf } from "../system.ts";

export const ntpCapability: Capability<NtpSpec> = {
  read({ root }) {
    const ntp = root.at(SYSTEM).at("ntp");
    const obstacle = inheritedFrom(root, ntp, ["server", "source-address"]);
    return readByVrf(ntpKind, ntp.entries("server"), obstacle, (servers, vrf) => ({
      servers: servers.map((each) => ({ address: each.key, prefer: each.exists("prefer") || undefined })),
      sourceAddress: ntp.entries("source-address").find((each) => vrfOf(each) === vrf)?.key,
    }));
  },
  ensure({ root, spec }) {
    const ntp = root.at(SYSTEM).at("ntp");
    for (const { address, prefer } of spec.servers) {
      const server = createInVrf(root, entryOf(ntp.for("servers"), "server", address), spec.vrf);
      server.toggle("prefer", prefer, "servers");
    }
    if (spec.sourceAddress !== undefined)
      createInVrf(root, entryOf(ntp.for("sourceAddress"), "source-address", spec.sourceAddress), spec.vrf);
  },
  exclusive({ root, spec }) {
    root.at(SYSTEM).exclusive(["ntp/server"], inVrf(spec.vrf));
  },
  delete: ownedNodesOnly,
};
