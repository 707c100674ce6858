/** `service put --adopt`, `adopt: true` and `service remove --keep` change ownership only. These checks refuse everything else. */
import type { ChangeOptions } from "../../../contract/api/changes/requests.ts";
import type { StorePlanRequest } from "../../../contract/activities/plan.ts";
import type { Submission } from "../../../contract/workflows.ts";
import type { ProposalDocument } from "../../../contract/documents.ts";
import { sharedDocument } from "../../../graph/documents/shared-documents.ts";
import { readFormat } from "../../../graph/documents/typed-documents.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { grouped } from "../../../model/grouped.ts";
import { subtreeRoots } from "../../../model/path.ts";
import { type PlanHeader, type PlanSection, sectionFormat } from "../../../plan/documents/plan-document.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import { type ChangedNode, changedNodes } from "../../../services/ownership/changed-nodes.ts";
import { waitingConditions } from "../../../services/resources/conditions.ts";
import { RefusedError } from "../../base/refused-error.ts";
import { badRequest } from "../../base/request-error.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { type CompileContext, type CompiledSubmission, schemasFor } from "../../inventory/compile-context.ts";

type Mode = NonNullable<PlanHeader["ownershipOnly"]>;

interface Obstacle {
  readonly device: string;
  readonly path?: string;
  readonly text: string;
}

const SHOWN_OBSTACLES = 20;
const VERBS: Readonly<Record<ChangedNode["op"], string>> = {
  create: "create",
  replace: "change",
  move: "reorder",
  delete: "delete",
};

export function ownershipMode(submission: Submission | undefined): Mode | undefined {
  if (submission?.kind === "put" && submission.adopt === true) return "adopt";
  return submission?.kind === "remove" && submission.keep === true ? "keep" : undefined;
}

/** A recorded change has no plan, from which the history could tell that the configuration stayed. */
export function recordTitle(submission: Submission): string | undefined {
  if (ownershipMode(submission) === undefined) return undefined;
  return submission.kind === "remove"
    ? `remove service ${submission.service} and keep its configuration`
    : "adopt existing configuration";
}

export function refuseWriteOptions(submission: Submission, options: ChangeOptions): void {
  const mode = ownershipMode(submission);
  const flags = [
    ...(options.includeDrift === "include" ? ["--include-drift"] : []),
    ...(options.unmatchedLines === undefined ? [] : ["--allow-unmatched-lines"]),
    ...(options.managementPath === undefined ? [] : ["--allow-management-path"]),
    ...((options.allowDeleteUnmanaged ?? []).length === 0 ? [] : ["--allow-delete-unmanaged"]),
    ...(options.nextCredentials === undefined ? [] : ["--next-credentials"]),
    ...(options.rollout === undefined ? [] : ["rollout options"]),
    ...(options.checks === undefined ? [] : ["health checks"]),
    ...(options.expectLoss === undefined ? [] : ["--expect-loss"]),
    ...(options.expectGain === undefined ? [] : ["--expect-gain"]),
  ];
  const subject = submission.kind === "decommission" ? "decommissioning" : mode && `--${mode}`;
  if (subject !== undefined && flags.length > 0)
    throw badRequest(`${subject} writes to no device, so it cannot be combined with ${flags.join(" or ")}`);
}

/** Refuses an adoption that changes desired configuration, or in which a service would wait. Values may be secrets, and are not shown. */
export async function refuseDesiredChanges(
  context: CompileContext,
  { state, proposal: { body, explanations }, terms }: CompiledSubmission,
  isWhole: boolean,
): Promise<void> {
  const adopted = new Set(terms?.adopted);
  if (!isWhole && adopted.size === 0) return;
  const flag = isWhole ? "the same command without --adopt" : "a put without adopt: true";
  const schemas = await schemasFor(context, state);
  const writers = new Map(
    explanations.flatMap((each) => ("service" in each ? [[`${each.device} ${each.path}`, each.service] as const] : [])),
  );
  const changes = body.devices.flatMap((writes) => {
    const [device, schema] = [state.devices.get(writes.device), schemas.get(writes.device)];
    if (device === undefined || schema === undefined) throw new RangeError(`no state of device ${writes.device}`);
    // Of two services that write one node, only the first is named as its writer.
    const adopters = new Map(
      writes.putLinks
        .filter(({ service, relation }) => adopted.has(service) && relation === "owns")
        .flatMap(({ service, path }) => subtreeRoots(path).map((root) => [root, service] as const)),
    );
    return changedNodes(device, schema, writes).flatMap(({ op, path }) => {
      const service =
        (op === "create" || op === "replace" ? adopters.get(path) : undefined) ??
        writers.get(`${writes.device} ${path}`);
      if (!isWhole && !adopted.has(service ?? "")) return [];
      return {
        device: device.name,
        path,
        text: `${service === undefined ? "the put" : `service ${service}`} would ${VERBS[op]} ${pathWords(path)}`,
      };
    });
  });
  if (changes.length > 0)
    throw refusal(
      "adopt-changes-device",
      (devices) =>
        `cannot adopt: the configuration of ${devices} would change. Make the files match it, or review the changes with ${flag}`,
      changes,
    );
  const waiting = body.services.flatMap((write) =>
    (write.kind === "put" && (isWhole || adopted.has(write.name)) ? waitingConditions(write) : []).map(
      ({ device, message, source }) => ({
        device: state.devices.get(device)?.name ?? device,
        text: `service ${write.name} would wait: ${message} (${source})`,
      }),
    ),
  );
  if (waiting.length > 0)
    throw refusal(
      "adopt-would-wait",
      (devices) =>
        `cannot adopt: a service would wait on ${devices} and change the configuration later. Correct its targets or resources, or use ${flag}`,
      waiting,
    );
}

/** Refuses an ownership-only plan that has operations, and an adoption on a device that could not be read. */
export async function refuseOperations(
  { read }: ServerContext,
  { submission, proposal }: Pick<StorePlanRequest, "submission" | "proposal">,
  sections: readonly { readonly name: string; readonly section: string; readonly operations: number }[],
  unread: readonly string[],
): Promise<void> {
  const mode = ownershipMode(submission);
  const document = proposal === undefined ? undefined : await sharedDocument<ProposalDocument>(read, proposal);
  const adopted = new Set(document?.adopted);
  if (mode === undefined && adopted.size === 0) return;
  const action = mode === "keep" ? "keep the configuration" : "adopt";
  const operations: Obstacle[] = [];
  for (const { name, section } of sections.filter((each) => each.operations > 0))
    for (const { op, path, causes } of (await readFormat<PlanSection>(read, section, sectionFormat)).operations)
      if (mode !== undefined || causes.some((cause) => "service" in cause && adopted.has(cause.service)))
        operations.push({ device: name, path, text: `the plan would ${VERBS[op]} ${pathWords(path)}` });
  if (operations.length > 0)
    throw refusal(
      "adopt-changes-device",
      (devices) =>
        `cannot ${action}: the running configuration of ${devices} differs from desired state. Review it with tenure drift, then import or correct it, and try again`,
      operations,
    );
  const targets = new Set(
    document?.instances?.flatMap(({ service, after }) => (adopted.has(service) ? (after?.targets ?? []) : [])),
  );
  const unverified = unread.filter((name) => mode === "adopt" || targets.has(name));
  if (unverified.length > 0)
    throw new RefusedError(
      `cannot adopt: ${deviceRanges(unverified)} could not be read. Try again when reachable, or change the targets`,
      [],
    );
}

/** Devices with the same obstacle share a diagnostic. */
function refusal(code: string, message: (devices: string) => string, obstacles: readonly Obstacle[]): RefusedError {
  const devicesOf = (list: readonly Obstacle[]): string => deviceRanges([...new Set(list.map(({ device }) => device))]);
  const groups = [...grouped(obstacles, ({ path = "", text }) => `${path} ${text}`).values()];
  const diagnostics = groups.slice(0, SHOWN_OBSTACLES).flatMap((group) =>
    group.slice(0, 1).map(
      ({ path, text }): Diagnostic => ({
        code,
        severity: "error",
        message: `${devicesOf(group)}: ${text}`,
        places: path === undefined ? [] : [{ kind: "instance", path }],
      }),
    ),
  );
  const more =
    groups.length > SHOWN_OBSTACLES ? ` (${SHOWN_OBSTACLES} of ${groups.length} differences are listed)` : "";
  return new RefusedError(`${message(devicesOf(obstacles))}${more}`, diagnostics);
}
