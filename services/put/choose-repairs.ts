/** Where a put also corrects overrides and drift. */
import { getOrCreate } from "../../model/grouped.ts";
import type { Difference } from "../../plan/documents/difference.ts";
import { type DeviceId, type Inconsistency, MANUAL_EDIT } from "../desired-state.ts";
import { overridesOf } from "../overrides/overrides.ts";
import type { Repair, Repairs } from "../ownership/apply-changes.ts";
import { reasonsIn } from "../status.ts";
import type { KnownDrift } from "./present-state.ts";
import { type PutContext, previousName } from "./put-context.ts";

export interface RepairChoice {
  /** Whether the request asks to repair a service. */
  readonly isRepaired: (name: string) => boolean;
  readonly repairs: Repairs;
  /** `--include-drift` reads these, although it repairs no service. */
  readonly alsoRead: ReadonlySet<DeviceId>;
  /** Known drift that is not corrected, and repairs that an unreadable device misses. With device ids, not names. */
  readonly left: readonly Difference[];
}

/** What is known of one service on one of its targets. */
interface TargetFacts {
  /** The request repairs the service, and the device is not paused. */
  readonly mayRepair: boolean;
  /** `allTargets` covers it. */
  readonly isAsked: boolean;
  /** It is asked for, inconsistent, or may have drifted. */
  readonly isDue: boolean;
  readonly isPaused: boolean;
  readonly isUnread: boolean;
  readonly drift: KnownDrift["reason"] | undefined;
}

/** A service is repaired where it is inconsistent or known to have drifted. */
export async function chooseRepairs(context: PutContext): Promise<RepairChoice> {
  const isRepaired = repairTest(context);
  const factsOf = factFinder(context, isRepaired);
  const repairs = new Map<string, Repair>();
  const alsoRead = new Set<DeviceId>();
  const left: Difference[] = [];
  for (const { written, targets } of context.request.instances) {
    const service = written.name;
    const factsOn = factsOf(service);
    for (const id of targets) {
      const outcome = outcomeOf(await factsOn(id));
      if (outcome === "always" || outcome === "if-changed") repairs.set(`${service} ${id}`, outcome);
      else if (outcome === "read") alsoRead.add(id);
      else if (outcome !== undefined) left.push({ service, reason: outcome, devices: [id] });
    }
  }
  return { isRepaired, repairs: (service, device) => repairs.get(`${service} ${device}`), alsoRead, left };
}

function outcomeOf(facts: TargetFacts): Repair | "read" | "unreadable" | KnownDrift["reason"] | undefined {
  const { mayRepair, isAsked, isDue, isPaused, isUnread, drift } = facts;
  const needsRead = mayRepair ? isDue : isAsked;
  if (isUnread && needsRead) return "unreadable";
  if (mayRepair && !isUnread) return isDue ? "always" : "if-changed";
  return isAsked && !isPaused ? "read" : drift;
}

/** A request that does not say what to repair, repairs its services. */
function repairTest(context: PutContext): (name: string) => boolean {
  const { request, previous } = context;
  const { repair = true } = request.submission;
  const submitted = [...request.instances.map(({ written }) => written.name), ...request.pruned];
  const names = new Set(typeof repair === "boolean" ? (repair ? submitted : []) : repair);
  return (name) => names.has(name) && previous.get(name)?.paused !== true && !keepsOverrides(context, name);
}

/** Neither a file with many services nor an upgrade shows that the user wants this one's values back. */
function keepsOverrides({ request, previous }: PutContext, name: string): boolean {
  const service = request.submission.keepsOverrides && previous.get(name);
  // The value of a removed service is nobody's decision any more.
  const isInEffect = ({ by }: Inconsistency): boolean => by === undefined || by === MANUAL_EDIT || previous.has(by);
  return service !== undefined && overridesOf(service).some(isInEffect);
}

/** Asks for the drift of each device once, and only if the answer matters. */
function factFinder(
  context: PutContext,
  isRepaired: (name: string) => boolean,
): (service: string) => (device: DeviceId) => Promise<TargetFacts> {
  const { request, present, previous } = context;
  const { driftOf } = present;
  const { allTargets = false, repair } = request.submission;
  const paused = new Set(present.devices.flatMap(({ id, state }) => (state === "paused" ? id : [])));
  const drifts = new Map<DeviceId, Promise<KnownDrift> | undefined>();
  return (service) => {
    const inconsistent = new Set(reasonsIn(previous.get(service)?.status).map(({ device }) => device));
    return async (id) => {
      const isPaused = paused.has(id);
      const mayRepair = isRepaired(service) && !isPaused;
      const isAsked = allTargets && (mayRepair || repair === false || keepsOverrides(context, service));
      const known = isAsked || !previous.has(service) ? undefined : await getOrCreate(drifts, id, () => driftOf?.(id));
      const drift = known?.services.has(previousName(context, service)) === true ? known.reason : undefined;
      const isDue = isAsked || drift !== undefined || inconsistent.has(id) || driftOf === undefined;
      return { mayRepair, isAsked, isDue, isPaused, isUnread: request.unread?.has(id) === true, drift };
    };
  };
}
