/** Impact analysis on the desired state of one revision. */
import { dialectOf } from "../../../codec/cli/dialect.ts";
import type { RevisionQuery } from "../../../contract/api/history/requests.ts";
import type { ImpactView } from "../../../contract/api/impact/views.ts";
import { isConfigured } from "../../../model/item.ts";
import { compareNatural } from "../../../model/natural-order.ts";
import { formatInstancePath, isInSubtree } from "../../../model/path.ts";
import { UnmanagedIndex } from "../../../model/unmanaged.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import { removalOf } from "../../../services/desired-state.ts";
import { parseDevicePath } from "../../../services/edits/device-path.ts";
import type { ImpactDevice } from "../../../analysis/impact/device-impact.ts";
import { type ImpactSubject, findImpact } from "../../../analysis/impact/find-impact.ts";
import { entryOfKey } from "../../../analysis/impact/shrinking-tree.ts";
import { familyFor } from "../../../services/resources/device-family.ts";
import { deviceScope } from "../../inventory/devices/import/device-scope.ts";
import { desiredOf, validPath } from "../../inventory/history/desired-configuration.ts";
import { revisionOf } from "../../inventory/history/revision-query.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { notFound } from "../../base/request-error.ts";

/** No further device is read once this many data nodes are in memory. */
const MAX_NODES = 1_000_000;

export async function nodeImpact(
  context: RequestContext,
  device: string,
  query: RevisionQuery & { readonly path: string },
): Promise<ImpactView> {
  const revision = await revisionOf(context.store, query);
  const isNow = query.revision === undefined && query.at === undefined;
  // The first read refuses a device that has been removed or renamed since.
  const id = isNow ? (await desiredOf(context, device, {})).device : device;
  const desired = await desiredOf(context, id, { revision });
  const parsed = validPath(parseDevicePath(await context.schemas.get(desired.moduleSet), desired, query.path));
  const path = entryOfKey(formatInstancePath(parsed.path));
  if (![...desired.items.values()].some(({ item }) => isConfigured(item) && isInSubtree(item.path, path))) {
    const unmanaged = new UnmanagedIndex((await deviceScope(context.store, desired.device))?.unmanaged ?? []);
    const why = unmanaged.covering(path) === undefined ? "" : "; the node is unmanaged, so its impact is unknown";
    throw notFound(
      "not-set",
      `the desired configuration of ${desired.name} has nothing at ${path} in revision ${String(revision)}${why}`,
      `tenure show ${desired.name} shows the configuration`,
    );
  }
  const impact = await analyse(context, { device: desired.device, path }, revision);
  return { revision, subject: { device: desired.name, path }, ...impact };
}

export async function serviceImpact(
  context: RequestContext,
  service: string,
  query: RevisionQuery,
): Promise<ImpactView> {
  const revision = await revisionOf(context.store, query);
  if ((await context.store.service(service, { revision })) === undefined)
    throw notFound(
      "unknown-service",
      `there is no service ${service} in revision ${String(revision)}`,
      "tenure service list",
    );
  return { revision, subject: { service }, ...(await analyse(context, { service }, revision)) };
}

async function analyse(
  { store, schemas, profileOf }: RequestContext,
  subject: ImpactSubject,
  revision: number,
): Promise<Omit<ImpactView, "revision" | "subject">> {
  const stored = new Map((await store.services({ revision })).map((each) => [each.name, each]));
  const gaps: Record<"unmanaged" | "unimported" | "skipped", string[]> = { unmanaged: [], unimported: [], skipped: [] };
  const cliDevices: string[] = [];
  let nodes = 0;

  async function device(id: string): Promise<ImpactDevice | undefined> {
    const record = await store.device(id);
    const isSkipped = nodes >= MAX_NODES;
    const desired = isSkipped ? undefined : await store.desiredDevice(id, { revision });
    if (record === undefined || desired === undefined) {
      gaps[isSkipped ? "skipped" : "unimported"].push(record?.name ?? id);
      return undefined;
    }
    nodes += desired.items.size;
    const { unmanaged = [], excludedModules = [] } = (await deviceScope(store, id)) ?? {};
    if (unmanaged.length + excludedModules.length > 0) gaps.unmanaged.push(record.name);
    const [profile, schema] = [profileOf(record), await schemas.get(desired.moduleSet)];
    const links = desired.links.map((link) => ({
      ...link,
      onRemove: removalOf(link, stored.get(link.service)?.details),
    }));
    if (dialectOf(schema) !== undefined) cliDevices.push(record.name);
    const family = familyFor(schema, profile);
    return {
      desired: { ...desired, links },
      schema,
      family,
      softReferences: profile.quirks.softReferences,
      roles: profile.roles,
      services: stored,
      access: { address: record.host, profile: () => profile },
    };
  }

  const targets = (service: string): readonly string[] => stored.get(service)?.targets ?? [];
  const source = { device, targets, pause: breathe };
  const { steps, removal, notEvaluated } = await findImpact(source, subject);
  const about = (names: readonly string[], text: string): readonly string[] =>
    names.length === 0 ? [] : [`${deviceRanges(names)}: ${text}`];
  const warnings = [
    ...about(gaps.unmanaged, "unmanaged configuration may hide more referrers. Run: tenure device show DEVICE"),
    ...about(gaps.unimported, "not imported, so not examined."),
    ...about(gaps.skipped, `not examined, because the analysis reached its limit of ${String(MAX_NODES)} data nodes.`),
    ...about(cliDevices, "a CLI profile knows only some references between lines. For others, run: tenure search NAME"),
    ...notEvaluated.map((each) => `${each.device}: ${each.message}`),
  ];
  const services = (effect: string): readonly string[] =>
    steps.flatMap((step) => (step.effect === effect ? (step.service ?? []) : [])).sort(compareNatural);
  const complete = warnings.length === 0;
  return { breaks: services("breaks"), indirect: services("indirect"), steps, removal, complete, warnings };
}
