/** The links of a plan's devices. The comparison of their ends and the state check share one search. */
import {
  LINK_CHANGE_FORMAT,
  type LinkChange,
  type LinkDocument,
  isLinkChange,
} from "../../../analysis/links/link-change.ts";
import { readFormat } from "../../../graph/documents/typed-documents.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { type NetworkLinks, networkLinks } from "./network-links.ts";

export interface PlanLinks {
  /** By device id. */
  readonly changes: ReadonlyMap<string, LinkChange>;
  /** Of the devices with these ids, before the plan. */
  readonly linksOf: (devices: readonly string[]) => Promise<NetworkLinks>;
}

/** `digests` are those of the plan's LinkDocuments. */
export async function readPlanLinks(context: ServerContext, digests: readonly string[]): Promise<PlanLinks> {
  const planned: LinkDocument[] = [];
  for (const digest of digests) planned.push(await readFormat<LinkDocument>(context.read, digest, LINK_CHANGE_FORMAT));
  const searches = new Map<string, Promise<NetworkLinks>>();
  return {
    changes: new Map(planned.filter(isLinkChange).map((change) => [change.device, change])),
    linksOf: (devices) =>
      getOrCreate(searches, devices.toSorted().join(), () => networkLinks(context, devices, planned)),
  };
}
