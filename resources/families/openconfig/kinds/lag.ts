import { grouped } from "../../../../model/grouped.ts";
import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { type LagSpec, lagKind } from "../../../kinds/lag.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { IP_VERSIONS } from "../../../kinds/fields.ts";
import { switchportText } from "../../../kinds/interface.ts";
import { ownedEntry, sharedEntry } from "../entries.ts";
import { PORTS } from "../references.ts";
import { isEos } from "../network.ts";
import { switchedVlan, switchportOf } from "../switchport.ts";

const LACP = "openconfig-lacp:lacp/interfaces/interface";
const MEMBER_OF = "ethernet/config/aggregate-id";
const TYPE = "aggregation/config/lag-type";
const MIN_LINKS = "aggregation/config/min-links";

export const lagCapability: Capability<LagSpec> = {
  read({ root }) {
    const bundled = grouped(root.entriesWith(PORTS, MEMBER_OF), (port) => port.value(MEMBER_OF) ?? "");
    return root.entriesWith(PORTS, TYPE, new Set(bundled.keys())).flatMap((lag) => {
      const members = bundled.get(lag.key) ?? [];
      const minLinks = lag.number(MIN_LINKS);
      const spec = {
        name: lag.key,
        members: members.map(({ key }) => key),
        lacp: lacpOf(root, lag),
        minLinks: minLinks === 0 ? undefined : minLinks,
      };
      const lacp = [root.at(LACP, lag.key)].filter((each) => each.exists());
      return checked(lagKind, spec, [lag, ...members.map((port) => port.at(MEMBER_OF)), ...lacp]);
    });
  },
  ensure({ root, spec, existing, dropped }) {
    const lag = typedPort(root.for("name"), spec.name, "ieee8023adLag");
    if (lag.value("config/type")?.endsWith(":ieee8023adLag") === false)
      root.refuse("InvalidArgument", "name", `${spec.name} exists and is no LAG`);
    lag.set(MIN_LINKS, spec.minLinks, "minLinks");
    for (const name of spec.members) {
      const port = typedPort(root.for("members"), name, "ethernetCsmacd");
      if (port.value(MEMBER_OF) !== spec.name) admit(root, lag, port);
      port.item(MEMBER_OF).set(MEMBER_OF, spec.name);
    }
    for (const name of dropped("members")) root.at(LACP, spec.name).at("members/member", name).drop();
    if (spec.lacp === undefined) return;
    const isSo = existing !== undefined && lacpOf(root, lag) === spec.lacp;
    if (!isSo || lag.exists(TYPE)) lag.set(TYPE, spec.lacp === "off" ? "STATIC" : "LACP", "lacp");
    const lacp = root.for("lacp").at(LACP, spec.name);
    if (spec.lacp === "off") {
      if (!isSo && lacp.exists()) lacp.remove();
    } else if (isSo ? lacp.exists() : spec.lacp === "passive" || root.supports(LACP))
      ownedEntry(root.for("lacp"), LACP, { name: spec.name }).set("config/lacp-mode", spec.lacp.toUpperCase());
  },
  delete: ownedNodesOnly,
};

/** NX-OS and IOS XR do not bundle a port with settings of its own. EOS ignores them. */
function admit(root: ConfigNode, lag: ConfigNode, port: ConfigNode): void {
  const own = switchportOf(switchedVlan(port, "ethernetCsmacd"));
  const wanted = switchportOf(switchedVlan(lag, "ieee8023adLag"));
  const hasAddresses = port
    .entries("subinterfaces/subinterface")
    .some((each) => IP_VERSIONS.some((version) => each.entries(`${version}/addresses/address`).length > 0));
  // Some devices report access VLAN 1 for a port with factory settings.
  const [ownText, wantedText] = [own, wanted].map((each) => switchportText(each ?? { mode: "access" }));
  if (!hasAddresses && (own === undefined || ownText === wantedText)) return;
  const difference = hasAddresses
    ? `${port.key} has addresses`
    : `${port.key} has ${ownText ?? ""}, but ${lag.key} has ${wanted === undefined ? "no switchport settings" : (wantedText ?? "")}`;
  if (isEos(root)) root.warn("members", `${difference}; as a member it uses the settings of the LAG`);
  else root.refuse("InvalidArgument", "members", `${difference}; delete the port's settings first`);
}

function typedPort(root: ConfigNode, name: string, type: string): ConfigNode {
  const port = sharedEntry(root, PORTS, { name });
  return port.share("config/type", port.value("config/type") ?? type);
}

function lacpOf(root: ConfigNode, lag: ConfigNode): LagSpec["lacp"] {
  const [type, lacp] = [lag.effective(TYPE), root.at(LACP, lag.key)];
  if (type === "STATIC") return "off";
  if (type === undefined && !lacp.exists()) return undefined;
  return lacp.value("config/lacp-mode") === "PASSIVE" ? "passive" : "active";
}
