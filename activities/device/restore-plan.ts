/**
 * Plans the restore of a CLI device. Where an ordinary change would be refused, a restore leaves the lines out and is
 * planned again, until nothing objects. So no guard is weakened: the final plan passes them all, like any other.
 */
import { formatInstancePath } from "../../model/path.ts";
import { sessionGaps } from "../../plan/cli/access/session-guard.ts";
import { unaskedDeletes } from "../../plan/cli/extra-lines.ts";
import type { Barred } from "../../plan/cli/left-out/dependents.ts";
import { UNWRITABLE } from "../../plan/cli/left-out/leave-out.ts";
import { plannedCommands } from "../../plan/cli/planned-commands.ts";
import { type DevicePlan, planDevice } from "../../plan/section/plan-device.ts";
import type { PlanningInput } from "../../plan/section/planning-input.ts";
import { inTurns } from "../../runtime/in-turns.ts";
import { RefusedError } from "../../server/base/refused-error.ts";
import { guardedChange } from "./change-guards.ts";
import { refusedInClearText } from "./clear-text-trial.ts";
import { withOverrides } from "./device-session.ts";
import type { SectionRequest } from "./section-request.ts";
import { plannedRisk } from "./session-risk.ts";

interface Attempt {
  readonly request: SectionRequest;
  readonly input: PlanningInput;
  readonly plan: DevicePlan;
}

type Check = (attempt: Attempt) => readonly Barred[] | Promise<readonly Barred[]>;

/** Each may rely on those before it having found nothing. */
const CHECKS: readonly Check[] = [unasked, guarded, refused, endangering];

const MANAGEMENT =
  "management access depends on it, and the device has no rollback timer. Plan again when it has one, or with console access and --allow-management-path";

export async function restorePlan(request: SectionRequest, input: PlanningInput): Promise<DevicePlan> {
  const barred = new Map<string, Barred>();
  for (;;) {
    const plan = await inTurns(planDevice({ ...input, leavesOut: [...barred.values()] }));
    if (plan.operations.length === 0) return unlessIncomplete(plan);
    const known = barred.size;
    for (const each of await firstObjections({ request, input, plan })) {
      const id = formatInstancePath(each.path);
      if (!barred.has(id)) barred.set(id, each);
    }
    if (barred.size === known) return plan;
  }
}

/** A plan without operations would say that the device matches. */
function unlessIncomplete(plan: DevicePlan): DevicePlan {
  const reasons = plan.effects.filter(({ kind }) => kind === UNWRITABLE).map(({ message }) => message);
  if (reasons.length === 0) return plan;
  throw new RefusedError(
    "none of the remaining lines can be written. Enter them on the device, or accept the drift. Nothing was sent.",
    reasons.map((message) => ({ code: "cli-command", severity: "error", message, places: [] })),
  );
}

async function firstObjections(attempt: Attempt): Promise<readonly Barred[]> {
  for (const check of CHECKS) {
    const found = await check(attempt);
    if (found.length > 0) return found;
  }
  return [];
}

function unasked({ input, plan }: Attempt): readonly Barred[] {
  const reason =
    "Tenure reads it with a separate command, and deletes it only by name: load its negation, such as `no vlan 20`";
  return Array.from(unaskedDeletes(input, plan.operations).keys(), ({ path }) => ({ path, reason }));
}

async function guarded({ request: { connection, target }, input, plan }: Attempt): Promise<readonly Barred[]> {
  const profile = withOverrides(input.profile, target.device);
  const found = await guardedChange(connection, profile, input.observed.tree, plan.expected);
  return found?.edits.map(({ path }) => ({ path, reason: found.problem })) ?? [];
}

async function refused({ request, input, plan }: Attempt): Promise<readonly Barred[]> {
  const { documents, target, options } = request;
  await documents.seal(target.device, input.profile, input.goalAfter);
  return refusedInClearText(request, plan, { needsUndo: lacks(request, options.unmatchedLines) });
}

async function endangering({ request, input, plan }: Attempt): Promise<readonly Barred[]> {
  const planned = plannedCommands(input.observed.tree, plan.expected, { writesSetup: true });
  const sequence = planned.kind === "ok" && request.write?.sequence !== undefined ? planned.value : undefined;
  const { gaps = [], cuts = [] } = sequence ?? {};
  const risk = await plannedRisk(request, plan.expected, gaps);
  const unsafe = [...gaps.filter(({ remedy }) => remedy !== undefined), ...sessionGaps([...gaps, ...cuts], risk)];
  if (unsafe.length > 0)
    return unsafe.map(({ cause, message }) => ({ path: cause, reason: `no order of commands is safe: ${message}` }));
  if (!lacks(request, request.options.managementPath)) return [];
  const marked = plan.operations.filter(({ impact }) => impact === "management-path").map(({ path }) => path);
  return [...risk.changed, ...marked].map((path) => ({ path, reason: MANAGEMENT }));
}

/** A version for a working device is refused without the permission, like any change. */
function lacks({ target, write }: SectionRequest, permission: "allow" | "refuse" | undefined): boolean {
  return target.restores === "replacement" && write?.commitClass === "direct" && permission !== "allow";
}
