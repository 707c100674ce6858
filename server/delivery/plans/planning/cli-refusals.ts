/** The permissions that a plan needs before it writes to a CLI device. */
import { RefusedError } from "../../../base/refused-error.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { type TestReport, hasOnlyWalked } from "../../../../plan/device-test/report.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { recordTest } from "../../../inventory/devices/test-coverage.ts";
import { type Reason, deviceReason } from "../../../../plan/review/reason.ts";
import type { WriteKind } from "../../../../contract/transaction-record.ts";
import { readKnowledge } from "../../../../graph/documents/device-knowledge.ts";
import type { DeviceRecord } from "../../../../graph/journal/device-record.ts";
import type { OpenDevice } from "../../../../graph/transactions/transaction-journal.ts";
import { readOnlyAlternatives } from "../../../../plan/cli/read-only.ts";
import type { DeviceProfile } from "../../../../plan/device/device-profile.ts";
import type { PendingWrites } from "../pending-change.ts";
import type { GoalContext } from "../staleness/changed-goals.ts";
import { type CliWrite, missingTests } from "./missing-tests.ts";

const PROVIDER = "cli";

/** Only a CLI device needs a test, but the result of any device is kept. */
export async function recordTestResult(store: GraphStore, section: string, report: TestReport): Promise<void> {
  if (hasOnlyWalked(report)) return;
  const { device, write } = await storedSection(store, section);
  if (write !== undefined) await recordTest(store, device, write.commitClass, report.passed);
}

/** Reads the device's present profile, options and test result, not those that the plan was made with. */
export async function cliBlockers(
  context: GoalContext,
  { writes, options }: PendingWrites,
): Promise<readonly Reason[]> {
  const { store } = context;
  const reasons: Reason[] = [];
  const guarded: CliWrite[] = [];
  for (const planned of writes) {
    const device = await deviceRecord(store, planned.device);
    if (device.provider !== PROVIDER) continue;
    const profile = context.profileOf(device);
    if ((profile.shell?.write ?? "none") === "none") reasons.push(readOnlyReason(device, profile));
    else if (options?.test === undefined && needsTest(device, profile)) {
      const section = "section" in planned ? await storedSection(store, planned.section) : undefined;
      guarded.push({ device, commitClass: section?.write?.commitClass });
    }
  }
  return [...reasons, ...(await missingTests(store, guarded))];
}

/** The permission can be withdrawn while a transaction waits for a device. Commands that were sent are still confirmed. */
export async function untestedWrite(
  store: GraphStore,
  { record, progress }: OpenDevice,
  write: WriteKind,
): Promise<readonly Reason[]> {
  const { provider, knowledge } = progress.reference;
  if (provider !== PROVIDER || write === "confirm" || record.test !== undefined) return [];
  const device = await deviceRecord(store, progress.device);
  const profileDigest = knowledge ?? (await storedSection(store, progress.section)).profile;
  const { profile } = await readKnowledge((digest) => store.documents.getText(digest), profileDigest);
  return needsTest(device, profile) ? missingTest(store, device, progress.commitClass) : [];
}

async function deviceRecord(store: GraphStore, id: string): Promise<DeviceRecord> {
  const device = await store.device(id);
  if (device === undefined) throw new RefusedError(`no device ${id}`, []);
  return device;
}

/** Whether a plan for this device would be refused for lack of a device test. */
export async function lacksTest(context: GoalContext, device: DeviceRecord): Promise<boolean> {
  if (device.provider !== PROVIDER || !needsTest(device, context.profileOf(device))) return false;
  return (await missingTest(context.store, device, device.commitClass)).length > 0;
}

function needsTest({ providerOptions }: DeviceRecord, { shell, options }: DeviceProfile): boolean {
  const permission = providerOptions?.["writeUntested"] ?? options?.["writeUntested"];
  return shell?.untested === true && permission !== "true";
}

export function missingTest(
  store: GraphStore,
  device: DeviceRecord,
  commitClass: string | undefined,
): Promise<readonly Reason[]> {
  return missingTests(store, [{ device, commitClass }]);
}

function readOnlyReason({ name }: DeviceRecord, profile: DeviceProfile): Reason {
  const remedy = readOnlyAlternatives(name, profile);
  const message = `${name} is read-only: profile ${profile.name} cannot write. ${remedy}`;
  return { ...deviceReason("read-only", name, message), remedy };
}
