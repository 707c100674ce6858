import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { type NtpSpec, ntpKind } from "../../../kinds/system.ts";
import { MIXED_SOURCES, warnOfOthers } from "../../../mapping/servers.ts";
import { flag, foundAs, helper } from "../found.ts";
import { common } from "../../../mapping/common-value.ts";
import { SYSTEM, SERVER, SOURCE, notes, serverEntry, onlyServers, byVrf, setSource, setVrf } from "../system.ts";
import { unreadIfAbsent } from "../../../mapping/unread-fields.ts";

const NTP_SOURCE = "config/ntp-source-address";

export const ntpCapability: Capability<NtpSpec> = {
  read(request) {
    const ntp = request.root.at(`${SYSTEM}/ntp`);
    return byVrf(request, ntp, ntp.entries(SERVER)).map(([vrf, servers]) => {
      if (ntp.value("config/enabled") === "false")
        return { ...named("", vrf), nodes: servers, reason: "NTP is disabled" };
      const fields = {
        servers: servers.map((each) => ({ address: each.key, prefer: flag(each.value("config/prefer")) })),
        vrf,
        sourceAddress: ntp.value(NTP_SOURCE) ?? common(servers.map((each) => each.value(SOURCE))),
      };
      return unreadIfAbsent(foundAs(ntpKind, named("", vrf), fields, servers), {
        sourceAddress: servers.some((each) => each.exists(SOURCE)) && MIXED_SOURCES,
      });
    });
  },
  ensure(request) {
    const { root, spec } = request;
    const ntp = root.at(`${SYSTEM}/ntp`);
    const servers = spec.servers.map(({ address, prefer }) => {
      const server = serverEntry(ntp, SERVER, "address", address);
      if (prefer === true || server.exists("config/prefer")) server.set("config/prefer", prefer);
      setVrf(root, server, spec.vrf);
      const isGlobal = ntp.supports(NTP_SOURCE) && (ntp.exists(NTP_SOURCE) || !server.exists(SOURCE));
      setSource(isGlobal ? ntp : server, isGlobal ? NTP_SOURCE : SOURCE, spec.sourceAddress);
      return server;
    });
    // A source in each server does not reach those that the document does not list.
    if (!ntp.supports(NTP_SOURCE) || servers.some((each) => each.exists(SOURCE)))
      warnOfOthers(request, ["sourceAddress"]);
    helper(ntp, "config/enabled", true, ntp.exists("config/enabled") || servers.some((each) => !each.exists()));
  },
  exclusive(request) {
    onlyServers(request, "ntp", SERVER);
  },
  delete: ownedNodesOnly,
  notes,
};
