/** The services whose status a plan changes, for review. */
import type { Submission } from "../../../../contract/workflows.ts";
import { compareText } from "../../../../model/compare-text.ts";
import { valueToJson } from "../../../../plan/documents/node-json.ts";
import type { AffectedService, UnmetRequirement } from "../../../../plan/documents/plan-document.ts";
import type { Inconsistency, RevisionBody, ServiceState, StatusWrite } from "../../../../services/desired-state.ts";
import { originOfService } from "../../../../services/documents/origins.ts";
import { fileOf } from "../../../../services/instance-details.ts";
import { linkedNode } from "../../../../services/ownership/link-index.ts";
import { reasonsIn } from "../../../../services/status.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { fileEdits } from "../../../intent/services/overrides/file-edits.ts";
import { putOrigins } from "../../commits/put-origins.ts";

/** A service may own thousands of items of one device. */
const SHOWN_REASONS = 100;
const SEARCHED_SERVICES = 20;

/** Without those that only repeat what earlier revisions broke. A rollback can also bring back a reason that had ended. */
export function changedStatuses(
  { statuses }: RevisionBody,
  submission: Submission | undefined,
  present: ReadonlyMap<string, ServiceState>,
): readonly StatusWrite[] {
  const isRollback = submission?.kind === "rollback" || submission?.kind === "revert";
  return statuses.filter(({ service, status }) => {
    const known = new Set(reasonsIn(present.get(service)?.status).map(linkedNode));
    const isNew = (reason: Inconsistency): boolean =>
      reason.revision === 0 || (isRollback && !known.has(linkedNode(reason)));
    return status.kind === "consistent" || status.because.some(isNew);
  });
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
  const origins = affected.length === 0 ? [] : await putOrigins(context.store);
  const named: AffectedService[] = [];
  let searched = 0;
  for (const each of affected) {
    const status = statuses.get(each.service);
    const isBroken = status?.kind === "inconsistent" && !put.has(each.service);
    const stored = isBroken ? await context.store.service(each.service) : undefined;
    // The plan advises a pull instead, which also writes the values that the plan adds.
    const isPulled = stored !== undefined && originOfService(stored, origins) !== undefined;
    const isSearched = isBroken && stored !== undefined && !isPulled && searched++ < SEARCHED_SERVICES;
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
