import { type Link, type LinkEnd, bothRun, portsKey } from "../../../analysis/links/find-links.ts";
import type { LinkView } from "../../../contract/api/links/routes.ts";
import { type Group, groupBy } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { findDevice } from "../../inventory/devices/find-device.ts";
import { type LinkContext, networkLinks } from "./network-links.ts";

/** A session between two linked ports is shown with that link. */
export async function deviceLinks(context: LinkContext, device: string): Promise<readonly LinkView[]> {
  const { id } = await findDevice(context.store, device);
  const { links } = await networkLinks(context, [id]);
  return sortNaturally(groupBy(links, portsKey).map(linkView), ({ near, far }) => `${near.port} ${far.device}`);
}

function linkView(same: Group<Link>): LinkView {
  const [first] = same;
  const protocols: LinkView["protocols"][number][] = [];
  if (first.kind !== "bgp" && bothRun(first, "ospf")) protocols.push("OSPF");
  if (first.kind !== "bgp" && bothRun(first, "isis")) protocols.push("IS-IS");
  if (same.some(({ kind }) => kind === "bgp")) protocols.push("BGP");
  return { kind: first.kind, near: endView(same, "near"), far: endView(same, "far"), protocols };
}

function endView(same: Group<Link>, side: "near" | "far"): LinkView["near"] {
  const { name, port, peer }: LinkEnd = same[0][side];
  const addresses = new Set(same.flatMap((link) => link[side].addresses));
  return { device: name, port: port.name, addresses: [...addresses], vrf: port.vrf ?? peer?.vrf };
}
