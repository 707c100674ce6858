/** The device of workflow tests: its configuration is one string, and a test scripts single answers. */
import type { CheckTiming } from "../../plan/documents/health-check.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";
import type { DeviceProgress } from "../../contract/transaction-record.ts";
import type { CommitClass } from "../../plan/device/profile/write-rules.ts";

export type DeviceStep =
  | "contact"
  | "observe"
  | "baseline"
  | "health"
  | "plan"
  | "drift"
  | "check"
  | "prepare"
  | "verify"
  | "confirm"
  | "cancel"
  | "save";
type Script = (proceed: () => unknown) => unknown;

export class FakeDevice {
  readonly id: string;
  /** What `show running` would say. */
  running = "before";
  commitClass: CommitClass = "two-phase";
  health: CheckTiming | undefined;
  stateFacts: Pick<DeviceProgress, "stateTiming" | "stateReport" | "witnessReports" | "savesOnly" | "linkGroup"> = {};
  /** A pending confirmed commit. */
  pending: { readonly before: string } | undefined;
  readonly #scripts = new Map<DeviceStep, Script[]>();

  constructor(id: string) {
    this.id = id;
  }

  /** The next call of this step is answered by `script`, which may let the device do its work by `proceed`. */
  next(step: DeviceStep, script: Script): void {
    this.#scripts.set(step, [...(this.#scripts.get(step) ?? []), script]);
  }

  /** Its own timer, or a reboot. */
  revert(): void {
    if (this.pending === undefined) return;
    this.running = this.pending.before;
    this.pending = undefined;
  }

  async run<T>(step: DeviceStep, work: () => T): Promise<T> {
    const [script, ...rest] = this.#scripts.get(step) ?? [];
    if (script === undefined) return work();
    this.#scripts.set(step, rest);
    return (await script(work)) as T;
  }
}

export function sectionOf(base: string, wanted: string): string {
  return `${base}->${wanted}`;
}

export function partsOf(section: string): { readonly base: string; readonly wanted: string } {
  const [base = "", wanted = ""] = section.split("->");
  return { base, wanted };
}

/** An id such as `r1@north` pins the device to a site. */
export function referenceTo(id: string): DeviceReference {
  return {
    id,
    name: id,
    site: id.split("@")[1],
    provider: "fake",
    host: "127.0.0.1",
    port: 830,
    credentials: "env:NONE",
    hostKey: { kind: "unknown" },
    profile: undefined,
    moduleSet: "modules",
    announcement: undefined,
  };
}
