import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../../family.ts";
import { type NtpSpec, ntpKind } from "../../../kinds/system.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { MIXED_SOURCES, unreadServer, warnOfOthers } from "../../../mapping/servers.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { commonSource } from "../interface.ts";
import { unsupported, serverEntry, setSource } from "../system.ts";
import { unreadIfAbsent } from "../../../mapping/unread-fields.ts";

const ASSOCIATIONS = "ietf-ntp:ntp/unicast-configuration";
const SYSTEM_NTP = "ietf-system:system/ntp";

export const ntpCapability: Capability<NtpSpec> = {
  read({ root }) {
    const isNew = usesAssociations(root);
    const entries = isNew
      ? root.entries(ASSOCIATIONS).filter(({ keys }) => keys[1]?.endsWith(":uc-server"))
      : root
          .entries(`${SYSTEM_NTP}/server`)
          .filter((each) => (each.value("association-type") ?? "server") === "server");
    const read = new Set(entries.map(({ text }) => text));
    const unread = [...root.entries(ASSOCIATIONS), ...root.entries(`${SYSTEM_NTP}/server`)]
      .filter(({ text }) => !read.has(text))
      .map((each) => {
        const type = each.keys[1]?.replace(/^.*uc-/u, "") ?? each.value("association-type") ?? "server of ietf-system";
        return unreadServer(each, each.value("udp/address") ?? each.key, undefined, `it is a ${type}`);
      });
    if (entries.length === 0) return unread;
    const servers = entries.map((each) => ({
      address: isNew ? each.key : (each.value("udp/address") ?? ""),
      prefer: each.value("prefer") === "true",
    }));
    const problem = !isNew && root.value(`${SYSTEM_NTP}/enabled`) === "false" ? "NTP is disabled" : undefined;
    const nodes = [root.at(isNew ? "ietf-ntp:ntp" : SYSTEM_NTP)];
    return [
      unreadIfAbsent(
        checked(ntpKind, { servers, sourceAddress: commonSource(root, entries, "source") }, nodes, problem),
        { sourceAddress: entries.some((each) => each.exists("source")) && MIXED_SOURCES },
      ),
      ...unread,
    ];
  },
  ensure(request) {
    if (usesAssociations(request.root)) setAssociations(request);
    else setSystemServers(request);
    warnOfOthers(request, ["sourceAddress"]);
  },
  exclusive({ root }) {
    root.exclusive([ASSOCIATIONS, `${SYSTEM_NTP}/server`]);
  },
  delete: ownedNodesOnly,
  unsupported,
  notes: { sourceAddress: "needs ietf-ntp" },
};

/** ietf-ntp (RFC 9249) replaces the NTP part of ietf-system, unless only that has servers. */
function usesAssociations(root: ConfigNode): boolean {
  return (
    root.supports(ASSOCIATIONS) &&
    (root.entries(ASSOCIATIONS).length > 0 || root.entries(`${SYSTEM_NTP}/server`).length === 0)
  );
}

function setAssociations({ root, spec }: ResourceRequest<NtpSpec>): void {
  for (const { address, prefer } of spec.servers) {
    const server = root.for("servers").at(ASSOCIATIONS, address, "uc-server").create().item();
    if (prefer === true || server.exists("prefer")) server.set("prefer", prefer);
    setSource(root, server, "source", spec.sourceAddress);
  }
}

function setSystemServers({ root, spec }: ResourceRequest<NtpSpec>): void {
  const ntp = root.at(SYSTEM_NTP).share("enabled", true);
  if (spec.sourceAddress !== undefined)
    root.refuse("UnsupportedField", "sourceAddress", "ietf-system has no NTP source; that needs servers in ietf-ntp");
  for (const { address, prefer } of spec.servers) {
    const server = serverEntry(ntp, "udp/address", address);
    if (prefer === true || server.exists("prefer")) server.set("prefer", prefer);
  }
}
