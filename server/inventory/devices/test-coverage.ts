/**
 * A passed device test covers its device and that device's equals: those with the same profile, model, release and
 * commit class. The platform is recorded with the result, because an upgrade of the tested device proves nothing.
 */
import { digestOf } from "../../../graph/canonical-json.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { Subject } from "../../../graph/journal/record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { unlessPruned } from "../../base/stored/stored-plan.ts";
import { runningState } from "../running/versions.ts";
import { recordCondition } from "./record-condition.ts";

const TESTED = "Tested";

/** After an upgrade, an IOS configuration says only `version 17.12`, which many releases share. */
const RELEASE_TRAIN = /^\d+\.\d+$/u;

export interface Platform {
  readonly provider: string;
  readonly profile: string;
  readonly model: string;
  readonly release: string;
  readonly commitClass: string;
}

export type Coverage =
  /** `by` is the name of the tested device. */
  | { readonly kind: "covered"; readonly by: string }
  | { readonly kind: "failed" }
  | {
      readonly kind: "untested";
      /** Undefined if a part of it is unknown. The device then has no equals. */
      readonly platform: Platform | undefined;
      /** It has passed a test, but without the rollback timer that it has now. */
      readonly hasNewTimer: boolean;
    };

export async function recordTest(store: GraphStore, id: string, commitClass: string, passed: boolean): Promise<void> {
  const status = passed ? "true" : "false";
  const message = `the latest device test ${passed ? "passed" : "failed"}, with commit class ${commitClass}`;
  const device = await store.device(id);
  if (device === undefined) return;
  const platform = await platformOf(store, device, commitClass);
  if (platform !== undefined) {
    const unsaid = { path: undefined, revision: undefined, observation: undefined };
    await store.recordCondition({ subject: testsOf(platform), type: id, status, reason: TESTED, message, ...unsaid });
  }
  await recordCondition(store, { id, type: ownTest(device), status, reason: commitClass, message });
}

/** Only a session shows the present commit class. Without it, a device's own passed test of any class counts. */
export async function coverageOf(store: GraphStore, device: DeviceRecord, commitClass?: string): Promise<Coverage> {
  const own = await store.condition({ kind: "device", id: device.id }, ownTest(device));
  if (own?.status === "false") return { kind: "failed" };
  // A test with a rollback timer also covers a write without one.
  if (own?.status === "true" && [undefined, "direct", own.reason].includes(commitClass))
    return { kind: "covered", by: device.name };
  const platform = await platformOf(store, device, commitClass ?? device.commitClass);
  const by = platform && (await testedEqual(store, platform));
  return by === undefined ? { kind: "untested", platform, hasNewTimer: own !== undefined } : { kind: "covered", by };
}

/** Untested devices have the same key if one test would cover them all. */
export function equalsKey({ id }: DeviceRecord, coverage: Coverage): string {
  return coverage.kind === "untested" && coverage.platform ? platformKey(coverage.platform) : id;
}

/** The condition that a test leaves on its device; its reason is the commit class. It holds for one protocol. */
function ownTest({ provider }: DeviceRecord): string {
  return provider === "cli" ? TESTED : `${TESTED}/${provider}`;
}

async function platformOf(
  store: GraphStore,
  device: DeviceRecord,
  commitClass: string | undefined,
): Promise<Platform | undefined> {
  const { provider, chosenProfile: profile = device.profile } = device;
  if (profile === undefined || commitClass === undefined) return undefined;
  const { model, release } = (await unlessPruned(runningState(store, device))) ?? {};
  if (model === undefined || release === undefined || RELEASE_TRAIN.test(release)) return undefined;
  return { provider, profile, model, release, commitClass };
}

async function testedEqual(store: GraphStore, platform: Platform): Promise<string | undefined> {
  const passed = (await store.conditions(testsOf(platform))).find(({ status }) => status === "true");
  return passed && ((await store.device(passed.type))?.name ?? passed.type);
}

/** It has a condition for each tested device, whose type is the device's id. No service can have this name. */
function testsOf(platform: Platform): Subject {
  return { kind: "service", name: `platform/${platformKey(platform)}` };
}

function platformKey({ provider, profile, model, release, commitClass }: Platform): string {
  return digestOf(JSON.stringify([provider, profile, model, release, commitClass]));
}
