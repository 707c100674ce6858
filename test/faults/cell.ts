/** A cell of the fault matrix: one plan over two devices of its own, the subject with the fault and a neighbour. */
import type { DeviceOutcomeKind, TransactionPolicy } from "../../contract/plan-state.ts";
import type { CommitClass } from "../../plan/device/profile/write-rules.ts";
import type { Quirk } from "../../simulator/datastore/quirks.ts";
import type { Fault, FaultAction } from "../../simulator/faults/faults.ts";
import { runCount, testSeed } from "../support/seed.ts";
import type { Change } from "./changes.ts";
import {
  DEVICE_KINDS,
  MAIN_KINDS,
  TWO_PHASE,
  WRITABLE_RUNNING,
  type DeviceKind,
  type Feature,
} from "./device-kinds.ts";
import type { Trial } from "./trial.ts";

/** Set by `npm run test:faults`; `npm test` runs a slice. */
export const WHOLE_MATRIX = process.env["TENURE_FAULTS"] === "all";

type Trait = Feature | CommitClass | TransactionPolicy | "timer" | "compensation";

export interface Scenario {
  readonly name: string;
  readonly needs?: readonly Trait[];
  /** Installed on the subject after planning. */
  readonly faults?: readonly Fault[];
  readonly quirks?: readonly Quirk[];
  readonly change?: Change;
  /** Health checks of the subject, which the change fails unless `passesChecks` is set. */
  readonly checks?: readonly object[];
  readonly passesChecks?: true;
  /** The neighbour is written last and rejects its write, so the subject has to be undone. */
  readonly aborts?: true;
  /** Replaces the neighbour's rejection of its write. */
  readonly neighbourFaults?: readonly Fault[];
  /** The device changes nodes that no request addressed. An undo may leave them if the outcome names them. */
  readonly hasSideEffects?: true;
  /** Content that another client adds to the link. */
  readonly foreign?: string;
  /** The change blocks new logins. */
  readonly locksOut?: true;
  readonly beforeApproval?: (trial: Trial) => void;
  readonly afterApproval?: (trial: Trial) => Promise<void>;
  /** The subject's acceptable outcomes. Default: any that leaves it wholly changed or wholly unchanged. */
  readonly outcomes?: readonly DeviceOutcomeKind[];
  /** Any known outcome will do, and a fault need not fire. */
  readonly invariantsOnly?: true;
  /** Text that the subject's outcome must contain. */
  readonly reports?: RegExp;
  /** Text that it must not contain. */
  readonly neverReports?: RegExp;
  /** Text that must be in the subject's running configuration at the end. */
  readonly keeps?: string;
}

export interface Cell {
  readonly kind: DeviceKind;
  readonly policy: TransactionPolicy;
  readonly scenario: Scenario;
}

export function cellName({ kind, policy, scenario }: Cell): string {
  return `${kind.name}, ${policy}: ${scenario.name}`;
}

/** The subject's kind, then the neighbour's. */
export function kindsOf({ kind, scenario }: Cell): readonly [DeviceKind, DeviceKind] {
  return [kind, scenario.aborts ? WRITABLE_RUNNING : TWO_PHASE];
}

/** A lost reply, or the wait for an unanswered write without a lock, must time out within the confirm window. */
export function timeoutsOf({ features }: DeviceKind, { faults = [] }: Partial<Scenario>, slowdown = 1): object {
  const waits = !features.includes("locks") || faults.some(({ action }) => action.kind === "lose-reply");
  return waits ? { timeouts: { request: 5 * slowdown } } : {};
}

/** Scenarios x kinds x policies. */
export function allCells(scenarios: readonly Scenario[]): Cell[] {
  const policies = ["all-or-nothing", "per-device"] as const;
  return scenarios
    .flatMap((scenario) => DEVICE_KINDS.flatMap((kind) => policies.map((policy) => ({ kind, policy, scenario }))))
    .filter(applies);
}

/** Without `--long`, the kinds beyond the main ones get a fifth of their cells. */
export function cellsOf(scenarios: readonly Scenario[]): Cell[] {
  return allCells(scenarios).filter(
    ({ kind }, index) => MAIN_KINDS.includes(kind) || (index + testSeed()) % runCount(5, 1) === 0,
  );
}

function applies({ kind: { features, commitClass }, policy, scenario }: Cell): boolean {
  const traits: Trait[] = [...features, commitClass, policy];
  if (commitClass !== "direct") traits.push("timer");
  if (commitClass !== "two-phase") traits.push("compensation");
  if (scenario.aborts && policy === "per-device") return false;
  return (scenario.needs ?? []).every((trait) => traits.includes(trait));
}

/** All items, or for the slice `count` of them, evenly spread from an offset that the seed gives. */
export function sliceOf<Item>(items: readonly Item[], count: number): readonly Item[] {
  if (WHOLE_MATRIX || items.length <= count) return items;
  const at = (index: number): number => (testSeed() + Math.floor((index * items.length) / count)) % items.length;
  return Array.from({ length: count }, (_, index) => items[at(index)]!);
}

/** Hits the first occurrence unless `more` says otherwise. Its id is the kind of its action. */
export function fault(operation: string, action: FaultAction, more: Partial<Fault> = {}): Fault {
  return { id: action.kind, operation, occurrence: 1, action, ...more };
}

export function rejects(operation: string, more: Partial<Fault> = {}): Fault {
  return fault(
    operation,
    { kind: "fail", tag: "operation-failed", message: "injected failure" },
    { occurrence: "every", ...more },
  );
}
