/** The events of the soak. */
import { randomUUID } from "node:crypto";
import { stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { errorMessage } from "../../../runtime/error-message.ts";
import type { FleetLab } from "../lab.ts";
import { type SoakPlans, until } from "./plans.ts";
import type { PrivateDisk } from "./private-disk.ts";

const IN_RESERVE_MIB = 100;
const ZERO_BYTES_MS = 10_000;

export interface Soak {
  readonly lab: FleetLab;
  readonly plans: SoakPlans;
  readonly disk: PrivateDisk;
  /** The devices' account. */
  readonly user: { readonly name: string; password: string };
}

/** Returns the credentials reference. */
export async function storePassword({ lab, user }: Soak): Promise<string> {
  const file = join(lab.folder, "login.json");
  await writeFile(file, JSON.stringify({ username: user.name, password: user.password }), { mode: 0o600 });
  return `file:${file}`;
}

/** The devices get the new password before Tenure does. */
export async function changePassword(soak: Soak): Promise<void> {
  const { lab, plans, user } = soak;
  user.password = randomUUID();
  for (const device of plans.devices) {
    await device.setNetwork("unreachable");
    await device.setNetwork("reachable");
  }
  await expectFailedChecks(soak, "AuthenticationFailed");
  await storePassword(soak);
  await lab.checkDrift();
}

/** A plan is cancelled in the reserve, and the server restarts there. */
export async function runLowOnSpace(soak: Soak): Promise<void> {
  const { lab, plans, disk } = soak;
  const held = holdCommit(plans);
  await plans.change({
    policy: "all-or-nothing",
    ends: ["cancelled"],
    async meanwhile(plan) {
      await held;
      disk.leave(IN_RESERVE_MIB);
      await plans.api.call("POST /v1/plans/:plan/cancel", { params: { plan }, body: {} });
      plans.lastDevice.setFaults([]);
    },
  });
  await expectFailedChecks(soak, "not enough disk space");
  await lab.restart();
  const { alerts = [] } = await plans.api.call("GET /v1/status");
  plans.expect(
    alerts.some(({ code }) => code === "disk-reserve"),
    "status has the alert disk-reserve",
  );
  const { watches } = await plans.api.call("GET /v1/drift-watches");
  plans.expect(watches[0]?.problem !== undefined, "the watch reports that its checks fail");
  disk.free();
}

export async function pruneInReserve({ lab, disk }: Soak): Promise<void> {
  const { size } = await stat(join(lab.folder, "data", "graph", "graph.lbug"));
  disk.leave(IN_RESERVE_MIB + Math.floor(size / 2 ** 20));
  await lab.prune();
  disk.free();
}

/** The disk has zero bytes for a while, with commits pending. */
export async function runOutOfSpace({ plans, disk }: Soak): Promise<void> {
  const held = holdCommit(plans);
  await plans.change({
    policy: "all-or-nothing",
    ends: ["applied", "aborted"],
    async meanwhile() {
      await held;
      disk.fill();
      plans.lastDevice.setFaults([]);
      await pause(ZERO_BYTES_MS);
      disk.free();
    },
  });
}

/** Resolves when a device has committed and withholds its reply. */
function holdCommit({ lastDevice }: SoakPlans): Promise<number> {
  lastDevice.setFaults([{ id: "hold", operation: "commit", occurrence: 1, action: { kind: "hold", when: "after" } }]);
  return until("a commit", () => lastDevice.heldBy("hold"), Boolean);
}

async function expectFailedChecks({ lab, plans }: Soak, cause: string): Promise<void> {
  const output = await lab.tenure("drift", "--all").catch(errorMessage);
  plans.expect(output.includes(cause), `a drift check fails with "${cause}"`);
  const { devices } = await plans.api.call("GET /v1/status");
  plans.expect(
    devices.every(({ sync }) => sync.kind !== "in-sync"),
    `no device is in sync after "${cause}"`,
  );
}
