/** The statuses of services after puts and removals. */
import type { Diagnostic, SourcePosition } from "../../model/diagnostic.ts";
import { grouped } from "../../model/grouped.ts";
import { listPathText, subtreeRoots } from "../../model/path.ts";
import { displayValue } from "../../model/value.ts";
import type { DesiredState, DeviceId, Inconsistency, ServiceLink, StatusWrite } from "../desired-state.ts";
import { type StatusCause, reasonsIn, servicesNear, statusOf, statusesEqual } from "../status.ts";
import { UNREQUESTED_EFFECT } from "../unrequested-effect.ts";
import { type DeviceChange, isUnder } from "./apply-changes.ts";
import { type DeviceDraft, optionalValuesEqual } from "./draft/device-draft.ts";
import { requirementText } from "./draft/list-order.ts";
import { linkedNode } from "./link-index.ts";
import type { Change } from "./change.ts";

type Drafts = ReadonlyMap<DeviceId, DeviceDraft>;
type SubmissionCause = Extract<StatusCause, { readonly kind: "submission" }>;

export function statusWrites(
  state: DesiredState,
  drafts: Drafts,
  changes: readonly Change[],
  cause: SubmissionCause,
): readonly StatusWrite[] {
  const submitted = new Map(changes.map((change) => [change.name, change]));
  const writes: StatusWrite[] = [];
  for (const service of [...new Set([...submitted.keys(), ...servicesNear(drafts)])].sort()) {
    const change = submitted.get(service);
    if (change?.kind === "remove") continue;
    const stored = state.services.get(change?.renamedFrom ?? service);
    const before = stored?.status ?? { kind: "consistent" as const };
    const status = statusOf(service, drafts, before, cause);
    // A put makes an instance consistent unless its write says otherwise, even with reasons that it had before.
    const isImplied = change ? status.kind === "consistent" && stored?.status.kind === "consistent" : undefined;
    if (!(isImplied ?? statusesEqual(status, before))) writes.push({ service, status });
  }
  return writes;
}

/** Finds the revision behind an override that a put leaves in effect, if the service's own status does not name it. */
export function decisionFinder(
  { services }: DesiredState,
  drafts: Drafts,
  changes: readonly Change[],
  onDevices: ReadonlyMap<DeviceId, readonly DeviceChange[]>,
): SubmissionCause["decisions"] {
  const roots = new Set(
    [...onDevices].flatMap(([id, all]) => all.flatMap(({ held }) => [...held.roots].map((path) => `${id} ${path}`))),
  );
  // A reason also stands for the overridden subtree that it lies in.
  const reasons = grouped(
    changes.flatMap(({ name }) =>
      reasonsIn(services.get(name)?.status).flatMap((each) => [
        each,
        ...subtreeRoots(each.path).flatMap((path) => (roots.has(`${each.device} ${path}`) ? { ...each, path } : [])),
      ]),
    ),
    linkedNode,
  );
  // A deleted item may return as another entry of its list.
  const deletions = grouped(
    changes.flatMap(({ name }) => reasonsIn(services.get(name)?.status).filter(({ reason }) => reason === "missing")),
    ({ device, path }) => `${device} ${listPathText(path)}`,
  );
  const reverts = new Map(changes.map((change) => [change.name, change.kind === "put" ? change.reverted : undefined]));
  const isHeld = heldTest(onDevices);
  return (link) => {
    const { device, path, service, insert } = link;
    const draft = drafts.get(device);
    if (draft === undefined || !isHeld(link)) return undefined;
    const nodes = [...(insert ? [listPathText(path)] : []), ...draft.subtree(path)];
    const reason = [...subtreeRoots(path), ...nodes].flatMap((at) => reasons.get(`${device} ${at}`) ?? [])[0];
    const [written] = draft.item(path) || link.absent ? nodes.flatMap((at) => draft.item(at)?.since ?? []) : [];
    const revision = reason?.revision ?? written ?? reverts.get(service);
    if (revision !== undefined) return { revision, by: reason?.by };
    const [deletion] = subtreeRoots(path).flatMap((at) => deletions.get(`${device} ${at}`) ?? []);
    return deletion && { revision: deletion.revision, by: deletion.by };
  };
}

type Requirement = Pick<ServiceLink, "service" | "device" | "path">;

function heldTest(onDevices: ReadonlyMap<DeviceId, readonly DeviceChange[]>): (link: Requirement) => boolean {
  const overrides = new Map(
    [...onDevices].flatMap(([id, all]) => all.map(({ service, held }) => [`${id} ${service}`, held] as const)),
  );
  return ({ service, device, path }) => {
    const held = overrides.get(`${device} ${service}`);
    return isUnder(path, held) || held?.positions.has(path) === true;
  };
}

/** Every submitted document must hold after the put, also one that was not compiled because it is unchanged. */
export function brokenDocuments(
  statuses: readonly StatusWrite[],
  drafts: Drafts,
  submitted: ReadonlyMap<string, SourcePosition>,
  onDevices: ReadonlyMap<DeviceId, readonly DeviceChange[]>,
): readonly Diagnostic[] {
  const isHeld = heldTest(onDevices);
  return statuses.flatMap(({ service, status }) =>
    (submitted.has(service) ? reasonsIn(status) : []).flatMap((reason): Diagnostic | [] => {
      const { device, path, by } = reason;
      const draft = drafts.get(device);
      if (draft === undefined || !breaksOwnedNode(draft, service, reason)) return [];
      if (by === undefined && isHeld({ service, device, path })) return [];
      return {
        code: "conflict",
        severity: "error",
        message: `${draft.base.name} ${breachText(service, reason)}`,
        places: [by, service]
          .flatMap((name) => submitted.get(name ?? "") ?? [])
          .map((position) => ({ kind: "source", position })),
        remedy: "make the documents agree, or put one of them alone with --repair, which overrides the other",
      };
    }),
  );
}

export interface Takeover {
  /** It owns the node, which has had its value until now. */
  readonly service: string;
  readonly by: string;
  /** Both have owned the node. */
  readonly wasShared: boolean;
}

/** Gives the remedy of a takeover that is refused. */
export type TakeoverTest = (takeover: Takeover) => string | undefined;

/** Where the puts on this device break a service that `brokenDocuments` has not examined. */
export function takeoverErrors(
  draft: DeviceDraft,
  changes: readonly DeviceChange[],
  statuses: readonly StatusWrite[],
  services: DesiredState["services"],
  test: TakeoverTest | undefined,
): readonly Diagnostic[] {
  if (test === undefined) return [];
  return statuses.flatMap(({ service, status }) =>
    reasonsIn(status).flatMap((reason): Diagnostic | [] => {
      const { device, path, by } = reason;
      if (device !== draft.base.device || by === undefined || !breaksOwnedNode(draft, service, reason)) return [];
      const put = changes.find((each) => each.service === by);
      const wasMet = reasonsIn(services.get(service)?.status).every((each) => linkedNode(each) !== linkedNode(reason));
      if (put?.instance === undefined || !wasMet) return [];
      const remedy = test({ service, by, wasShared: put.before.some((link) => link.path === path) });
      if (remedy === undefined) return [];
      const position = put.yields.find(({ text }) => text === path)?.writer ?? put.instance;
      return {
        code: UNREQUESTED_EFFECT,
        severity: "error",
        message: breachText(service, reason),
        places: [{ kind: "source", position }],
        remedy,
      };
    }),
  );
}

/** Whether this submission causes the inconsistency, at a node that the service owns. */
function breaksOwnedNode(draft: DeviceDraft, service: string, reason: Inconsistency): boolean {
  if (reason.revision !== 0) return false;
  return draft
    .linksAt(reason.exclusive ? listPathText(reason.path) : reason.path)
    .some(
      (link) =>
        link.service === service && link.relation === "owns" && optionalValuesEqual(link.value, reason.required),
    );
}

function breachText(service: string, reason: Inconsistency): string {
  const { path, by, required, found } = reason;
  const wanted = requirementText(reason) ?? (required === undefined ? "present" : displayValue(required));
  const result = found === undefined ? "would break that" : `would leave ${displayValue(found)}`;
  const writer = by === undefined ? "this put" : `service ${by}`;
  return `${path}: service ${service} requires it to be ${wanted}, but ${writer} ${result}`;
}
