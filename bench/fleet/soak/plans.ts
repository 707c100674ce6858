/** Plans through the API. Each outcome is compared with the device. */
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { createApiClient } from "../../../client/api-client.ts";
import type { ApiClient } from "../../../contract/api/client.ts";
import type { PlanDetail, PlanSummary } from "../../../contract/api/plans/views.ts";
import { FINAL_PLAN_STATES, type PlanState } from "../../../contract/plan-state.ts";
import type { PlanOptions } from "../../../contract/workflows.ts";
import type { Simulator } from "../../../simulator/simulator.ts";
import { type FleetLab, serviceDocument } from "../lab.ts";

const PATIENCE_MS = 300_000;
const UNCHANGED: readonly string[] = ["not-applied", "rolled-back", "compensated"];
/** No device starts with one of these values. */
const MTUS = { first: 2001, count: 5000 } as const;

interface Change {
  readonly policy: PlanOptions["policy"];
  readonly ends: readonly PlanState[];
  /** Runs after the approval. */
  readonly meanwhile?: (plan: string) => Promise<void>;
}

export class SoakPlans {
  readonly api: ApiClient;
  readonly devices: readonly Simulator[];
  /** Faults are put here. */
  readonly lastDevice: Simulator;
  readonly falseOutcomes: string[] = [];
  readonly surprises: string[] = [];
  count = 0;

  constructor(lab: FleetLab) {
    this.api = createApiClient({ dataFolder: join(lab.folder, "data"), actor: "soak" });
    this.devices = lab.devices.map(({ simulator }) => simulator);
    const last = this.devices.at(-1);
    if (last === undefined) throw new RangeError("the soak needs a device");
    this.lastDevice = last;
  }

  /** The policies alternate, and a device rejects every tenth plan. */
  async routine(): Promise<void> {
    const policy = this.count % 2 === 0 ? "per-device" : "all-or-nothing";
    const isRejected = this.count % 10 === 9;
    const action = { kind: "fail", tag: "operation-failed", message: "rejected for the soak" } as const;
    if (isRejected) this.lastDevice.setFaults([{ id: "reject", operation: "commit", occurrence: "every", action }]);
    await this.change({ policy, ends: [isRejected ? "aborted" : "applied"] });
    this.lastDevice.setFaults([]);
  }

  async change({ policy, ends, meanwhile }: Change): Promise<void> {
    const mtu = MTUS.first + (this.count % MTUS.count);
    this.count += 1;
    const before = new Map(this.devices.map((device) => [device, device.configXml("running")]));
    const { plan, digest } = await this.#put(mtu, policy);
    await this.api.call("POST /v1/plans/:plan/approve", { params: { plan }, body: { digest } });
    await meanwhile?.(plan);
    const { state, reason = "", outcomes } = await this.#ended(plan);
    this.expect(ends.includes(state), `plan ${plan} ends ${ends.join(" or ")}, not ${state} (${reason})`);
    for (const [device, earlier] of before) {
      const kind = outcomes.find((outcome) => outcome.name === device.name)?.kind ?? "no outcome";
      const running = device.configXml("running");
      const isTrue =
        kind === "applied" ? running.includes(`<mtu>${mtu}<`) : UNCHANGED.includes(kind) && running === earlier;
      if (!isTrue || device.state().pending !== undefined) this.falseOutcomes.push(`${plan}, ${device.name}: ${kind}`);
      device.clearRpcs();
    }
  }

  expect(holds: boolean, claim: string): void {
    if (!holds) this.surprises.push(`expected: ${claim}`);
  }

  async #put(mtu: number, policy: Change["policy"]): Promise<PlanSummary> {
    const files = [{ name: "service.yaml", text: serviceDocument(mtu) }];
    const { submission } = await this.api.call("POST /v1/services", { body: { mode: "plan", files, policy } });
    const view = await until(
      `the plan of ${submission}`,
      () => this.api.call("GET /v1/submissions/:submission", { params: { submission }, query: { wait: 10 } }),
      ({ kind }) => kind !== "running",
    );
    if (view.kind !== "planned") throw new Error(`put ${this.count} made no plan: ${JSON.stringify(view)}`);
    return view.plan;
  }

  async #ended(plan: string): Promise<PlanDetail> {
    await until(
      `the end of plan ${plan}`,
      () => this.api.call("GET /v1/plans/:plan/progress", { params: { plan }, query: { after: "applying", wait: 10 } }),
      ({ state }) => FINAL_PLAN_STATES.has(state),
    );
    return this.api.call("GET /v1/plans/:plan", { params: { plan } });
  }
}

export async function until<T>(what: string, ask: () => T | Promise<T>, isDone: (answer: T) => boolean): Promise<T> {
  const deadline = performance.now() + PATIENCE_MS;
  while (performance.now() < deadline) {
    const answer = await ask();
    if (isDone(answer)) return answer;
    await pause(50);
  }
  throw new Error(`timed out waiting for ${what}`);
}
