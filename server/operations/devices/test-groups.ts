/** `GET /v1/device-tests`: which test covers each device, and which devices one more test would cover. */
import type { DeviceView, TestGroup } from "../../../contract/api/devices/views.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { groupBy } from "../../../model/grouped.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import { deviceViews } from "../../inventory/devices/device-views.ts";
import { type Coverage, coverageOf, equalsKey } from "../../inventory/devices/test-coverage.ts";

interface Member {
  readonly view: DeviceView;
  readonly coverage: Coverage;
  readonly key: string;
}

/** Devices that Tenure only reads are left out. */
export async function testGroups(store: GraphStore, devices: readonly DeviceRecord[]): Promise<readonly TestGroup[]> {
  const writable = devices.filter(({ commitClass }) => commitClass !== "read-only");
  const sorted = writable.sort((a, b) => compareNames(a.name, b.name));
  const views = await deviceViews(store, sorted);
  const members: Member[] = [];
  for (const [index, device] of sorted.entries()) {
    const view = views[index];
    const coverage = await coverageOf(store, device, device.commitClass);
    const key = coverage.kind === "covered" ? `by ${coverage.by}` : equalsKey(device, coverage);
    if (view !== undefined) members.push({ view, coverage, key });
  }
  return groupBy(members, ({ key }) => key).map(groupOf);
}

function groupOf(members: readonly [Member, ...Member[]]): TestGroup {
  const [{ coverage }] = members;
  const devices = members.map(({ view }) => view.name);
  if (coverage.kind === "covered") return { devices, state: "covered", device: coverage.by };
  const platform = coverage.kind === "untested" ? coverage.platform : undefined;
  const { name } = (members.find(isReady) ?? members[0]).view;
  return { devices, state: coverage.kind, device: name, model: platform?.model, release: platform?.release };
}

/** A test is refused on a device that is paused or has drifted. */
function isReady({ view: { state, sync } }: Member): boolean {
  return state === "managed" && sync.kind === "in-sync";
}
