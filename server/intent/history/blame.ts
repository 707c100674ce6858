import type { SubtreeQuery } from "../../../contract/api/history/requests.ts";
import type { BlameLine, ConfigurationNode } from "../../../contract/api/history/views.ts";
import { compareText } from "../../../model/compare-text.ts";
import { grouped } from "../../../model/grouped.ts";
import { formatInstancePath, isInSubtree } from "../../../model/path.ts";
import type { DesiredDevice } from "../../../services/desired-state.ts";
import { parseDevicePath } from "../../../services/edits/device-path.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { configurationLevel } from "../../inventory/history/configuration-level.ts";
import { desiredOf, validPath } from "../../inventory/history/desired-configuration.ts";
import { revisionCommit, revisionPeople } from "./revision-people.ts";

export async function blame(
  context: RequestContext,
  device: string,
  query: SubtreeQuery,
): Promise<readonly BlameLine[]> {
  const desired = await desiredOf(context, device, query);
  if (query.path === undefined) return attributed(context, blameLines(desired, "/"));
  const { path } = validPath(parseDevicePath(await context.schemas.get(desired.moduleSet), desired, query.path));
  return attributed(context, blameLines(desired, formatInstancePath(path)));
}

export async function childNodes(
  context: RequestContext,
  device: string,
  text: string,
): Promise<readonly ConfigurationNode[]> {
  const desired = await desiredOf(context, device, {});
  const parsed = parseDevicePath(await context.schemas.get(desired.moduleSet), desired, text);
  // A link may name a node of an earlier module set, which has no children now.
  const isGone =
    parsed.kind === "error" && text.startsWith("/") && parsed.diagnostics[0]?.code !== "path-ambiguous-node";
  const path = isGone ? text : formatInstancePath(validPath(parsed).path);
  return configurationLevel(await attributed(context, blameLines(desired, path)), path);
}

async function attributed(context: RequestContext, lines: readonly BlameLine[]): Promise<readonly BlameLine[]> {
  const known = new Map<
    number | undefined,
    Pick<BlameLine, "commit" | "actor" | "requestedBy" | "plannedAgainBy" | "agent" | "approvers">
  >();
  for (const since of new Set(lines.flatMap((line) => line.since ?? []))) {
    const view = await context.store.revision(since);
    known.set(since, { commit: revisionCommit(view), actor: view?.actor, ...(await revisionPeople(context, view)) });
  }
  return lines.map((line) => ({ ...line, ...known.get(line.since) }));
}

/** Includes nodes that a service owns or depends on but that do not exist. */
function blameLines(desired: DesiredDevice, path: string): readonly BlameLine[] {
  const linksAt = grouped(desired.links, (link) => link.path);
  const absent = [...linksAt.keys()].filter((each) => !desired.items.has(each));
  return [...desired.items.keys(), ...absent]
    .filter((each) => isInSubtree(each, path))
    .sort(compareText)
    .map((each) => {
      const { item, setBy, since, retained = false } = desired.items.get(each) ?? {};
      const links = linksAt.get(each) ?? [];
      const chains = links.flatMap(({ service, relation, chain }) =>
        chain === undefined ? [] : [{ service, relation, definitions: chain }],
      );
      return {
        path: each,
        item,
        setBy,
        since,
        retained,
        ...(links.some((link) => link.absent && !link.exclusive) ? { absent: true } : {}),
        ...(links.some((link) => link.exclusive) ? { exclusive: true } : {}),
        owners: links.filter((link) => link.relation === "owns").map((link) => link.service),
        dependants: links
          .filter((link) => link.relation === "depends")
          .map(({ service, value }) => ({ service, value })),
        ...(chains.length > 0 && { chains }),
      };
    });
}
