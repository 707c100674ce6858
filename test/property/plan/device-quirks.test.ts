/** Whatever a plan brings to a device with a mind of its own: it is verified, and the next plan is empty. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { itemsOf } from "../../../codec/items.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { compareGoal, compareSeen, isDeviceMade } from "../../../plan/device/compare-device.ts";
import type { SecretReading } from "../../../plan/device/device-memory.ts";
import type { DeviceQuirks } from "../../../plan/device/device-quirks.ts";
import { inWordsOf } from "../../../plan/device/device-words.ts";
import { box, known, sealed } from "../../unit/plan/device-model.ts";

const BOX = "/box:box/box";
const quirks: Partial<DeviceQuirks> = {
  sameValues: [
    { path: `${BOX}:acl/box:rule/box:port`, names: { www: "80", telnet: "23" } },
    { path: `${BOX}:banner`, whitespace: "final-newline" },
  ],
  secrets: [{ path: `${BOX}:user/box:password`, returned: "encoded-once" }],
  deviceMade: [`${BOX}:user/box:uid`],
  undeletable: [`${BOX}:new-model`],
  prunedWhenEmpty: [`${BOX}:acl`],
};

interface Content {
  readonly banner?: string;
  readonly "new-model"?: readonly [null];
  readonly user: readonly {
    readonly name: string;
    readonly password?: ReturnType<typeof sealed>;
    readonly uid?: number;
  }[];
  readonly acl: readonly {
    readonly name: string;
    readonly rule: readonly { readonly seq: number; readonly port?: string }[];
  }[];
}

const password = fc.constantFrom("a", "b", "c").map(sealed);
const port = fc.constantFrom("80", "www", "23", "443");
const rules = fc.uniqueArray(fc.record({ seq: fc.nat(3), port }, { requiredKeys: ["seq"] }), {
  selector: ({ seq }) => seq,
  maxLength: 3,
});
const content: fc.Arbitrary<Content> = fc
  .record(
    { banner: fc.constantFrom("hi", "hi\n", "ho"), "new-model": fc.constant([null] as const) },
    { requiredKeys: [] },
  )
  .chain((top) =>
    fc
      .record({
        user: fc.uniqueArray(
          fc.record({ name: fc.constantFrom("x", "y"), password, uid: fc.nat(2) }, { requiredKeys: ["name"] }),
          { selector: ({ name }) => name },
        ),
        acl: fc.uniqueArray(fc.record({ name: fc.constantFrom("in", "out"), rule: rules }), {
          selector: ({ name }) => name,
        }),
      })
      .map((lists) => ({ ...top, ...lists })),
  );

const SHOWN: Readonly<Record<string, string>> = { "80": "www", "23": "telnet" };
/** What it makes of a text that it is given; no desired secret has such a form. */
const encodedForm = ({ hmac }: { readonly hmac: string }) => sealed({ a: "1", b: "2", c: "3" }[hmac.charAt(0)] ?? "9");

/** What the device shows once it has the goal. */
function shownBy(goal: Content, before: Content): Content {
  const { banner } = goal;
  return {
    ...(banner === undefined ? {} : { banner: banner.trimEnd() }),
    ...(goal["new-model"] === undefined && before["new-model"] === undefined ? {} : { "new-model": [null] }),
    user: goal.user.map((user) => ({ uid: 2001, ...user, ...passwordShown(user, before) })),
    acl: goal.acl
      .filter(({ rule }) => rule.length > 0)
      .map(({ name, rule }) => ({
        name,
        rule: rule.map((each) => (each.port === undefined ? each : { ...each, port: SHOWN[each.port] ?? each.port })),
      })),
  };
}

type User = Content["user"][number];

/** A secret that stood there with the same text was not written, and stays as it is. */
function passwordShown({ name, password: given }: User, before: Content): Pick<User, "password"> {
  const had = before.user.find((user) => user.name === name)?.password;
  return given === undefined ? {} : { password: had?.hmac === given.hmac ? had : encodedForm(given) };
}

function readingsOf(goal: Content, before: Content): readonly SecretReading[] {
  return goal.user.flatMap((user) => {
    const { password: shown } = passwordShown(user, before);
    const path = `/box:box/user[name='${user.name}']/password`;
    return shown === undefined || user.password === undefined ? [] : [{ path, desired: user.password, shown }];
  });
}

test("written, read back, verified, and nothing left to do; an import changes nothing that was desired", async () => {
  let planned = 0;
  await fc.assert(
    fc.property(content, content, (goal, before) => {
      const [wanted, observed, shown] = [box(goal), box(before), box(shownBy(goal, before))];
      const options = { defaultsMode: "explicit" } as const;
      const untaught = known(quirks);
      const { operations } = compareGoal(wanted, observed, { ...options, device: untaught });
      if (operations.length > 0) planned += 1;

      const expected = applyOperations(observed, operations);
      const off = compareSeen(expected, shown, { ...options, device: untaught, written: operations }).operations;
      const isMade = isDeviceMade(untaught.quirks);
      expect(off.filter((each) => !isMade(each))).toEqual([]);

      const device = known(quirks, { secrets: readingsOf(goal, before) });
      expect(compareGoal(wanted, shown, { ...options, device }).operations).toEqual([]);
      const taken = new Map(
        itemsOf(inWordsOf(wanted, shown, device, { kind: "desired" }).tree).map((each) => [each.path, each]),
      );
      for (const item of itemsOf(wanted)) expect(taken.get(item.path)).toEqual(item);
    }),
    { numRuns: 300 },
  );
  // A law about plans that do nothing would say nothing.
  expect(planned).toBeGreaterThan(100);
});
