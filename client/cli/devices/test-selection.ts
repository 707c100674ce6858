/** Which devices `tenure device test` tests, and what it says of the others. */
import type { TestGroup } from "../../../contract/api/devices/views.ts";
import { isSelector } from "../../../model/device-selector.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { usageError } from "../../cli-error.ts";
import type { Session } from "../session.ts";

export interface TestSelection {
  readonly tested: readonly string[];
  /** Of the devices that the selector matches. */
  readonly groups: readonly TestGroup[];
}

/** A named device is always tested. Of a selector's devices, one of each group that no test covers yet. */
export async function selectTests(session: Session, targets: readonly string[]): Promise<TestSelection> {
  const selector = targets.find(isSelector);
  if (selector === undefined) return { tested: [...new Set(targets)], groups: [] };
  if (targets.length > 1) throw usageError("give either one selector or names of devices");
  const groups = await session.api.call("GET /v1/device-tests", { query: { selector } });
  return { tested: groups.filter(({ state }) => state !== "covered").map(({ device }) => device), groups };
}

export function groupText({ state, devices, device, model, release }: TestGroup): string {
  const names = deviceRanges(devices);
  if (state === "covered") return `${names}: covered by the test of ${device}.`;
  if (state === "failed") return `${names}: testing it again, because its latest test failed.`;
  if (model === undefined) return `${names}: testing it alone, because its model or release is unknown.`;
  const covers = devices.length > 1 ? ", which covers the others" : "";
  return `${names} (${model}, ${release ?? ""}): testing ${device}${covers}.`;
}

/** What a test of this device adds to those that have passed. Undefined if it concerns only the device. */
export async function readCoverageText(session: Session, name: string): Promise<string | undefined> {
  const groups = await session.api.call("GET /v1/device-tests", { query: {} });
  const group = groups.find(({ devices }) => devices.includes(name));
  if (group?.state === "covered")
    return group.device === name ? undefined : `${name} is already covered by the test of ${group.device}.`;
  const equals = group?.devices.filter((each) => each !== name) ?? [];
  return equals.length === 0 ? undefined : `If ${name} passes, its test also covers ${deviceRanges(equals)}.`;
}
