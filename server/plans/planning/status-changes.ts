/** The services whose status a plan changes, for review. */
import type { Submission } from "../../../contract/workflows.ts";
import { compareText } from "../../../model/compare-text.ts";
import { valueToJson } from "../../../plan/documents/node-json.ts";
import type { AffectedService, UnmetRequirement } from "../../../plan/documents/plan-document.ts";
import type { Inconsistency, RevisionBody, StatusWrite } from "../../../services/desired-state.ts";
import { fileOf } from "../../../services/instance-details.ts";
import type { ServerContext } from "../../server-context.ts";
import { fileEdits } from "../../services/overrides/file-edits.ts";

/** A service may own thousands of items of one device. */
const SHOWN_REASONS = 100;
const SEARCHED_SERVICES = 20;

/** Without those that only repeat what earlier revisions broke. A rollback brings back such reasons, so all its statuses count. */
export function changedStatuses(
  { statuses }: RevisionBody,
  submission: Submission | undefined,
): readonly StatusWrite[] {
  if (submission?.kind === "rollback" || submission?.kind === "revert") return statuses;
  return statuses.filter(
    ({ status }) => status.kind === "consistent" || status.because.some(({ revision }) => revision === 0),
  );
}

/** Sorted, so that the same body gives the same bytes. `names` holds device names by id. */
export function statusChanges(
  { statuses }: Pick<RevisionBody, "statuses">,
  names: ReadonlyMap<string, string>,
): readonly AffectedService[] {
  return statuses
    .map(({ service, status }): AffectedService => {
      if (status.kind === "consistent") return { service, status: "consistent", because: [] };
      const because = status.because
        .map((each) => unmetRequirement(each, names))
        .sort((a, b) => compareText(a.device, b.device) || compareText(a.path, b.path));
      const more = because.length - SHOWN_REASONS;
      return {
        service,
        status: "inconsistent",
        because: because.slice(0, SHOWN_REASONS),
        ...(more > 0 ? { more } : {}),
      };
    })
    .sort((a, b) => compareText(a.service, b.service));
}

/** Adds the file of each service that the body overrides, and the edits that make it agree. */
export async function withFiles(
  context: ServerContext,
  body: RevisionBody,
  affected: readonly AffectedService[],
): Promise<readonly AffectedService[]> {
  const put = new Set(body.services.map(({ name }) => name));
  const statuses = new Map(body.statuses.map(({ service, status }) => [service, status]));
  const named: AffectedService[] = [];
  let searched = 0;
  for (const each of affected) {
    const status = statuses.get(each.service);
    const isBroken = status?.kind === "inconsistent" && !put.has(each.service);
    const stored = isBroken ? await context.store.service(each.service) : undefined;
    const isSearched = isBroken && stored !== undefined && searched++ < SEARCHED_SERVICES;
    const edits = isSearched ? await fileEdits(context, { ...stored, status }, body.devices) : undefined;
    named.push({ ...each, ...fileOf(stored), ...(edits && { fileEdits: edits }) });
  }
  return named;
}

function unmetRequirement(
  { device, path, reason, required, found, exclusive }: Inconsistency,
  names: ReadonlyMap<string, string>,
): UnmetRequirement {
  return {
    device: names.get(device) ?? device,
    path,
    reason,
    ...(exclusive && { exclusive }),
    ...(required === undefined ? {} : { required: valueToJson(required) }),
    ...(found === undefined ? {} : { found: valueToJson(found) }),
  };
}
