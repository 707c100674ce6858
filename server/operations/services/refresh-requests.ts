/** `service refresh` and `service upgrade`: choose the instances and start a put without files. */
import type { StartedSubmission } from "../../../contract/api/common.ts";
import type { RefreshServicesRequest, UpgradeServicesRequest } from "../../../contract/api/services/requests.ts";
import type { SubmissionDocument } from "../../../contract/documents.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import { emptiedSelectorRemedy, emptiedSelectors } from "../../../services/inputs/instance-targets.ts";
import type { PresentInputs } from "../../../services/inputs/outdated.ts";
import { type OutdatedReason, remedyCommand } from "../../../services/inputs/outdated-reason.ts";
import { isResource } from "../../../services/inputs/stored-text.ts";
import {
  type ChangeContext,
  type ChangeRequest,
  requestedRepair,
  startChange,
} from "../../delivery/changes/start-change.ts";
import { badRequest, notFound } from "../../base/request-error.ts";
import { storeSubmission } from "../../base/stored/stored-submission.ts";
import { findServices } from "../../intent/services/service-views.ts";
import { definitionVersions } from "../../intent/services/lifecycle/definition-versions.ts";
import {
  outdatedServices,
  readPresentInputs,
  writtenTargets,
} from "../../intent/services/lifecycle/outdated-services.ts";

export async function refreshServices(
  context: ChangeContext,
  { services: names, allTargets, repair, ...change }: RefreshServicesRequest,
  actor: string,
): Promise<StartedSubmission> {
  const { store } = context;
  const services = await findServices(store, names);
  const outdated = await outdatedServices(context, services);
  const { refresh, warnings, add } = await emptySelection(context, names);
  const unknown: string[] = [];
  for (const service of services) {
    const { name } = service;
    const reasons = outdated.get(name) ?? [];
    warnings.push(...reasons.filter(({ remedy }) => remedy !== "refresh").map((each) => staysOutdated(name, each)));
    if (names === undefined && !reasons.some(({ remedy }) => remedy === "refresh")) {
      if (service.details?.inputs === undefined) unknown.push(name);
      continue;
    }
    await add(service);
    if ((await writtenTargets(context, service)) === undefined) warnings.push(selectorUnknown(name));
  }
  if (unknown.length > 0) warnings.push(inputsUnknown(unknown));
  return start(
    context,
    { refresh, allTargets, repair: requestedRepair(repair, allTargets) },
    { change, actor },
    warnings,
  );
}

export async function upgradeServices(
  context: ChangeContext,
  definition: string,
  { to: version, services: names, repair, ...change }: UpgradeServicesRequest,
  actor: string,
): Promise<StartedSubmission> {
  const { store } = context;
  const versions = await definitionVersions(store, definition);
  const wanted = versions.get(version);
  if (versions.size === 0)
    throw notFound("unknown-definition", `there is no definition ${definition}`, "tenure definition list");
  if (wanted === undefined) {
    const message = `definition ${definition} has no version ${version}; available: ${[...versions.keys()].sort().join(", ")}`;
    throw notFound("unknown-definition", message, "put that version first");
  }
  const services = await findServices(store, names);
  const isInstance = (each: ServiceState): boolean => each.definition.name === definition && !isResource(each);
  const other = names && services.find((each) => !isInstance(each));
  if (other !== undefined) throw badRequest(`service ${other.name} is not an instance of definition ${definition}`);
  if (!services.some(isInstance))
    throw badRequest(
      `definition ${definition} has no instances; services that nest it follow with tenure service refresh`,
    );
  const behind = services.filter((each) => isInstance(each) && each.definition.document !== wanted.document);
  const { refresh, warnings, add } = await emptySelection(context, names);
  for (const service of behind) await add(service);
  const keepsOverrides = repair === undefined || undefined;
  const upgrade = { definition, version };
  return start(context, { refresh, repair, keepsOverrides, upgrade }, { change, actor }, warnings);
}

interface Selection {
  readonly refresh: string[];
  readonly warnings: Diagnostic[];
  /** Adds the service, or a warning that says why it is left out. */
  readonly add: (service: ServiceState) => Promise<void>;
}

async function emptySelection(context: ChangeContext, names: readonly string[] | undefined): Promise<Selection> {
  const present = await readPresentInputs(context.store);
  const refresh: string[] = [];
  const warnings: Diagnostic[] = [];
  async function add(service: ServiceState): Promise<void> {
    const left = names === undefined ? await leftOut(context, service, present) : undefined;
    if (left === undefined) refresh.push(service.name);
    else warnings.push(left);
  }
  return { refresh, warnings, add };
}

async function start(
  context: ChangeContext,
  fields: Pick<SubmissionDocument, "refresh" | "upgrade" | "allTargets" | "repair" | "keepsOverrides">,
  request: ChangeRequest,
  warnings: readonly Diagnostic[],
): Promise<StartedSubmission> {
  const submission: SubmissionDocument = { format: "tenure-submission/1", files: [], ...fields };
  const document = await storeSubmission(context, submission);
  const started = await startChange(context, { kind: "put", document }, request);
  return warnings.length === 0 ? started : { ...started, warnings };
}

function staysOutdated(name: string, reason: OutdatedReason): Diagnostic {
  return warning("service-outdated", `service ${name} stays outdated: ${reason.message}`, remedyCommand(name, reason));
}

/** Why a request that names no services skips this one, which would otherwise block the rest. */
async function leftOut(
  context: ChangeContext,
  service: ServiceState,
  present: PresentInputs,
): Promise<Diagnostic | undefined> {
  const { name, paused } = service;
  if (paused)
    return warning("service-paused", `service ${name} is paused and is left out`, `tenure service resume ${name}`);
  const emptied = emptiedSelectors(service, await writtenTargets(context, service), present);
  if (emptied.length === 0) return undefined;
  const message = `service ${name} is left out, because no device matches ${emptied.join(" or ")}`;
  return warning("service-outdated", message, emptiedSelectorRemedy(name));
}

function selectorUnknown(name: string): Diagnostic {
  const message = `service ${name} was put by an older release that kept no selector, so its devices stay the same`;
  return warning("service-inputs-unknown", message, "if it has a selector, put its file again");
}

function inputsUnknown(names: readonly string[]): Diagnostic {
  const message = `left out, because an older release recorded no inputs: ${namesText(names)}. They may be outdated`;
  return warning("service-inputs-unknown", message, "put their files again, or refresh them by name");
}

function warning(code: string, message: string, remedy: string): Diagnostic {
  return { code, severity: "warning", message, places: [], remedy };
}
