/** What a service owns, depends on and shares, merged over its devices. */
import type { ServiceNode, ServiceUse } from "../../../contract/api/services/views.ts";
import { compareText } from "../../../model/compare-text.ts";
import type { ServiceLink } from "../../../services/desired-state.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { deviceNames } from "../../inventory/devices/device-views.ts";
import { notFound } from "../../base/request-error.ts";
import { linkMarks } from "../../../services/exclusive/link-marks.ts";

export async function listServiceNodes(store: GraphStore, name: string): Promise<readonly ServiceNode[]> {
  const services = await store.services();
  const service = services.find((each) => each.name === name);
  if (service === undefined) throw notFound("unknown-service", `unknown service ${name}`);
  const targets = new Set(service.targets);
  const neighbours = services.filter((each) => each.targets.some((device) => targets.has(device)));
  const links = await Promise.all(neighbours.map((each) => store.linksOf(each.name)));
  return serviceNodes(name, links.flat(), await deviceNames(store));
}

/** `links` are those of the service and of all others on its devices. Shared nodes come first. */
export function serviceNodes(
  service: string,
  links: readonly ServiceLink[],
  names: ReadonlyMap<string, string>,
): readonly ServiceNode[] {
  const own = links.filter((link) => link.service === service);
  const others = new Map<string, ServiceUse[]>(own.map(({ device, path }) => [device + path, []]));
  for (const link of links) {
    if (link.service !== service)
      others.get(link.device + link.path)?.push({ service: link.service, relation: link.relation, ...linkMarks(link) });
  }
  const nodes = new Map<string, ServiceNode & { readonly devices: string[] }>();
  for (const { device, path, relation, chain, ...link } of own) {
    const marks = linkMarks(link);
    const sharedWith = others.get(device + path) ?? [];
    const key = JSON.stringify([path, relation, marks, chain, sharedWith]);
    const node = nodes.get(key) ?? { path, relation, ...marks, chain, sharedWith, devices: [] as string[] };
    node.devices.push(names.get(device) ?? device);
    nodes.set(key, node);
  }
  return [...nodes.values()].sort(
    (a, b) => Math.sign(b.sharedWith.length) - Math.sign(a.sharedWith.length) || compareText(a.path, b.path),
  );
}
