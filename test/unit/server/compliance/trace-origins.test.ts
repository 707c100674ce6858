import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Member, traceOrigins } from "../../../../server/intent/compliance/trace-origins.ts";

/** The values of each device, from revision 1 on. A negative one is shared. */
type History = readonly Readonly<Record<string, readonly number[]>>[];
const DEVICES = ["a", "b", "c"];

function lab(history: History, isUnique: boolean) {
  const membersAt = (device: string, revision: number): Member[] =>
    (history[revision - 1]?.[device] ?? []).map((signed) => {
      const value = Math.abs(signed);
      const id = `${device} ${String(value)}`;
      return { id, group: isUnique ? String(value) : id, isShared: signed < 0 };
    });
  const violationsAt = (revision: number) => {
    const all = DEVICES.flatMap((device) => membersAt(device, revision).map((each) => ({ ...each, device })));
    return all.filter(({ group }) => {
      const members = all.filter((other) => other.group === group);
      return !isUnique || (members.length > 1 && members.some(({ isShared }) => !isShared));
    });
  };
  const changes = (device: string): number[] =>
    history.flatMap((now, index) =>
      String(now[device] ?? []) === String(history[index - 1]?.[device] ?? []) ? [] : [index + 1],
    );
  const revision = history.length;
  const trace = {
    revision,
    oldest: 0,
    isUnique,
    violations: violationsAt(revision),
    devices: new Map(DEVICES.map((device) => [device, membersAt(device, revision)])),
    writes: new Map(DEVICES.map((device) => [device, changes(device)])),
    read: (devices: readonly string[], at: number) =>
      Promise.resolve(new Map(devices.map((device) => [device, { members: membersAt(device, at), isComplete: true }]))),
  };
  return { trace, violationsAt };
}

test("the origin is the start of the last unbroken run, as a check of every revision finds it", async () => {
  const values = fc.oneof(fc.subarray([1, 2]), fc.subarray([-1, 2]));
  const histories = fc.array(fc.record({ a: values, b: values, c: values }), { minLength: 1, maxLength: 8 });
  await fc.assert(
    fc.property(histories, fc.boolean(), fc.nat(8), async (history, isUnique, pruned) => {
      const { trace, violationsAt } = lab(history, isUnique);
      const oldest = Math.min(pruned, history.length);
      const expected = trace.violations.map(({ id }) => {
        let revision = history.length;
        while (violationsAt(revision - 1).some((each) => each.id === id)) revision -= 1;
        return [id, revision > oldest ? { revision } : { reason: "pruned", since: oldest }];
      });
      expect([...(await traceOrigins({ ...trace, oldest }))]).toEqual(expected);
    }),
    { numRuns: 300 },
  );
});

test("no revision is blamed at the limit, or if the earlier state cannot be evaluated", async () => {
  const { trace } = lab([{ a: [1] }, { a: [1, 2] }], false);
  const limited = await traceOrigins({ ...trace, read: () => Promise.resolve(undefined) });
  expect(limited.get("a 1")).toEqual({ reason: "limit", since: 2 });
  const read = () => Promise.resolve(new Map([["a", { members: [], isComplete: false }]]));
  expect((await traceOrigins({ ...trace, read })).get("a 2")).toEqual({ reason: "not-evaluated", since: 2 });
});
