/** The permissions that a plan needs before it writes to a CLI device. */
import { RefusedError } from "../../../base/refused-error.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { TestReport } from "../../../../plan/device-test/report.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { recordCondition } from "../../../inventory/devices/record-condition.ts";
import { type Reason, deviceReason } from "../../../../plan/review/reason.ts";
import type { WriteKind } from "../../../../contract/transaction-record.ts";
import { readKnowledge } from "../../../../graph/documents/device-knowledge.ts";
import type { DeviceRecord } from "../../../../graph/journal/device-record.ts";
import type { OpenDevice } from "../../../../graph/transactions/transaction-journal.ts";
import { readOnlyAlternatives } from "../../../../plan/cli/read-only.ts";
import type { DeviceProfile } from "../../../../plan/device/device-profile.ts";
import type { PendingWrites } from "../pending-change.ts";
import type { GoalContext } from "../staleness/changed-goals.ts";

/** The condition that a device test leaves on a CLI device. */
const TESTED = "Tested";

const PROVIDER = "cli";

/** It holds for the commit class that was tested. A test with a rollback timer also covers a write without one. */
export async function recordCliTest(store: GraphStore, section: string, { passed }: TestReport): Promise<void> {
  const { cli, device, write } = await storedSection(store, section);
  if (cli === undefined || write === undefined) return;
  const message = `the latest device test ${passed ? "passed" : "failed"}, with commit class ${write.commitClass}`;
  await recordCondition(store, {
    id: device,
    type: TESTED,
    status: passed ? "true" : "false",
    reason: write.commitClass,
    message,
  });
}

/** Reads the device's present profile, options and test result, not those that the plan was made with. */
export async function cliBlockers(
  context: GoalContext,
  { writes, options }: PendingWrites,
): Promise<readonly Reason[]> {
  const { store } = context;
  const reasons: Reason[] = [];
  for (const planned of writes) {
    const device = await deviceRecord(store, planned.device);
    if (device.provider !== PROVIDER) continue;
    const profile = context.profileOf(device);
    if ((profile.shell?.write ?? "none") === "none") reasons.push(readOnlyReason(device, profile));
    else if (options?.test === undefined && needsTest(device, profile)) {
      const section = "section" in planned ? await storedSection(store, planned.section) : undefined;
      reasons.push(...(await missingTest(store, device, section?.write?.commitClass)));
    }
  }
  return reasons;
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

function needsTest({ providerOptions }: DeviceRecord, { shell, options }: DeviceProfile): boolean {
  const permission = providerOptions?.["writeUntested"] ?? options?.["writeUntested"];
  return shell?.untested === true && permission !== "true";
}

/** Only a session shows the commit class, so in a preview a passed test of any class counts. */
export async function missingTest(
  store: GraphStore,
  { id, name }: DeviceRecord,
  commitClass: string | undefined,
): Promise<readonly Reason[]> {
  const tested = await store.condition({ kind: "device", id }, TESTED);
  if (tested?.status === "true" && [undefined, "direct", tested.reason].includes(commitClass)) return [];
  const remedy = `tenure device test ${name}`;
  const failure = tested?.status === "false" ? ", and its latest test failed" : "";
  const gap =
    tested?.status === "true"
      ? "it now has a rollback timer, which its latest test did not cover"
      : `writing to this platform has not been run on a real device${failure}`;
  const message =
    `${name}: ${gap}. Run: ${remedy}. ` +
    `To write without a test, an admin runs: tenure device set ${name} --provider-option writeUntested=true`;
  return [{ ...deviceReason("untested", name, message), remedy }];
}

function readOnlyReason({ name }: DeviceRecord, profile: DeviceProfile): Reason {
  const remedy = readOnlyAlternatives(name, profile);
  const message = `${name} is read-only: profile ${profile.name} cannot write. ${remedy}`;
  return { ...deviceReason("read-only", name, message), remedy };
}
