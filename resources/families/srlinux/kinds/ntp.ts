import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import type { NtpSpec } from "../../../kinds/system.ts";
import { SYSTEM, notes, clientVrf, client } from "../system.ts";

export const ntpCapability: Capability<NtpSpec> = {
  read({ root }) {
    const ntp = root.at(`${SYSTEM}/ntp`);
    const servers = ntp
      .entries("server")
      .map((each) => ({ address: each.key, prefer: each.value("prefer") === "true" }));
    const [vrf, nodes] = [clientVrf(root, ntp), [ntp]];
    if (servers.length === 0) return [];
    if (ntp.value("admin-state") !== "enable") return [{ ...named("", vrf), nodes, reason: "NTP is not enabled" }];
    return [{ spec: { servers, vrf, sourceAddress: ntp.value("source-address") }, nodes }];
  },
  ensure({ root, spec }) {
    const ntp = client({ root, spec }, "ntp").share("admin-state", "enable");
    ntp.set("source-address", spec.sourceAddress, "sourceAddress");
    for (const { address, prefer } of spec.servers) {
      const server = ntp.for("servers").at("server", address).create().item();
      if (prefer === true || server.exists("prefer")) server.set("prefer", prefer);
    }
  },
  exclusive({ root }) {
    root.exclusive([`${SYSTEM}/ntp/server`]);
  },
  delete: ownedNodesOnly,
  notes,
};
