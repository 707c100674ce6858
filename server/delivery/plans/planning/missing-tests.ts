/** Why devices may not be written yet, with one command that tests as few of them as possible. */
import type { DeviceRecord } from "../../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { groupBy } from "../../../../model/grouped.ts";
import { compareNames } from "../../../../plan/review/device-ranges.ts";
import { type Reason, deviceReason } from "../../../../plan/review/reason.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { type Coverage, coverageOf, equalsKey } from "../../../inventory/devices/test-coverage.ts";

export interface CliWrite {
  readonly device: DeviceRecord;
  /** Undefined in a preview. */
  readonly commitClass: string | undefined;
}

interface Uncovered {
  readonly device: DeviceRecord;
  readonly coverage: Exclude<Coverage, { readonly kind: "covered" }>;
}

/** A reason is cut at a fixed length, and its command must stay whole. The next refusal names the other tests. */
const MOST_NAME_CHARACTERS = 120;

/** One reason for each group of equals. Only the last prints the command, so that it ends the refusal. */
export async function missingTests(store: GraphStore, writes: readonly CliWrite[]): Promise<readonly Reason[]> {
  const uncovered: Uncovered[] = [];
  for (const { device, commitClass } of writes) {
    const coverage = await coverageOf(store, device, commitClass);
    if (coverage.kind !== "covered") uncovered.push({ device, coverage });
  }
  uncovered.sort((a, b) => compareNames(a.device.name, b.device.name));
  const groups = groupBy(uncovered, ({ device, coverage }) => equalsKey(device, coverage));
  const remedy = testCommand(groups.map(([{ device }]) => device.name));
  return groups.map((equals, index) => {
    const [first] = equals;
    const gap = `${namesText(equals.map(({ device }) => device.name))}: ${gapText(first)}`;
    const message = index === groups.length - 1 ? `${gap}. Run: ${remedy}` : gap;
    return { ...deviceReason("untested", first.device.name, message), remedy };
  });
}

function gapText({ coverage }: Uncovered): string {
  if (coverage.kind === "failed") return "its latest device test failed";
  const { platform, hasNewTimer } = coverage;
  if (hasNewTimer) return "it now has a rollback timer, which its latest test did not cover";
  if (platform === undefined) return "it needs a device test of its own, because its model or release is unknown";
  return `no ${platform.model} with release ${platform.release} and commit class ${platform.commitClass} has passed a device test`;
}

function testCommand([first = "", ...others]: readonly string[]): string {
  let names = first;
  for (const name of others) if (names.length + name.length < MOST_NAME_CHARACTERS) names += ` ${name}`;
  return `tenure device test ${names}`;
}
