/** The device activities of a transaction. Each works on all devices of its batch at once. */
import { Context } from "@temporalio/activity";
import type {
  Batch,
  DeviceWrites,
  HealthBatch,
  HealthWait,
  StepResult,
} from "../../contract/activities/transaction.ts";
import { withHeartbeat } from "../heartbeat.ts";
import { runBoundedStep } from "./bounded-step.ts";
import { checkHealth, recordBaseline } from "./health/check-steps.ts";
import { writeDevice } from "./write/commit-change.ts";
import type { AttemptRequest, WriteServices } from "./write/device-attempt.ts";
import { preflight } from "./write/preflight.ts";
import { resolveDevice, runStep } from "./write/run-step.ts";
import { saveRunning } from "./write/save.ts";
import { verifyDevice } from "./write/verify.ts";
import { runProbe } from "./device-test/probes.ts";
import { reportStep } from "./health/state-steps.ts";

/** The end of an attempt's time is kept for closing sessions and reporting. */
const RESERVE_MS = 10_000;

export function createDeviceWriteActivities(services: WriteServices): DeviceWrites {
  return {
    preflightDevices: (batch) => eachDevice(batch, (request) => runBoundedStep(services, request, preflight)),
    writeDevices: (batch) => eachDevice(batch, (request) => runBoundedStep(services, request, writeDevice)),
    verifyDevices: (batch) => eachDevice(batch, (request) => runBoundedStep(services, request, verifyDevice)),
    recordBaselines: (batch) =>
      stateReports(services, batch, "before") ??
      eachDevice(batch, (request) => runBoundedStep(services, request, recordBaseline)),
    checkHealth: (batch) =>
      stateReports(services, batch, "after") ??
      eachDevice(batch, (request) => healthStep(services, request, batch.elapsedMs ?? 0)),
    resolveDevices: (batch) => eachDevice(batch, (request) => resolveDevice(services, request)),
    testDevice: async (batch) => {
      const probed = await eachDevice(batch, async (request) => ({
        kind: "done",
        found: await runProbe(services, request, batch),
      }));
      return probed[0]?.found ?? { steps: [] };
    },
    saveRunning: (request) => withHeartbeat(() => saveRunning(services, request)),
  };
}

/** Undefined unless the batch asks only for a report. */
function stateReports(
  services: WriteServices,
  batch: HealthBatch,
  side: "before" | "after",
): Promise<readonly StepResult[]> | undefined {
  if (batch.reportMs === undefined) return undefined;
  const until = performance.now() + batch.reportMs;
  return eachDevice(batch, (request) =>
    reportStep(services, { ...request, deadline: Math.min(request.deadline, until) }, side),
  );
}

async function healthStep(services: WriteServices, request: AttemptRequest, elapsedMs: number): Promise<StepResult> {
  let wait: HealthWait = { holdSeconds: 0 };
  const result = await runStep(services, request, async (attempt) => {
    wait = await checkHealth(attempt, elapsedMs);
  });
  return result.kind === "done" ? { ...result, ...wait } : result;
}

function eachDevice<Result extends { readonly kind: string }>(
  { transaction, token, devices }: Batch,
  work: (request: AttemptRequest) => Promise<Result>,
): Promise<readonly Result[]> {
  const deadline = performance.now() + Context.current().info.startToCloseTimeoutMs - RESERVE_MS;
  const states = Object.fromEntries(devices.map((device) => [device, "running"]));
  const one = async (device: string): Promise<Result> => {
    const result = await work({ transaction, token, device, deadline });
    states[device] = result.kind;
    return result;
  };
  return withHeartbeat(() => Promise.all(devices.map(one)), states);
}
