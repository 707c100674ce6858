/** What one kind of device does by itself is no difference, and no operation that comes back for ever. */
import { describe, expect, it } from "vitest";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { compareGoal, compareSeen } from "../../../plan/device/compare-device.ts";
import type { DeviceMemory } from "../../../plan/device/device-memory.ts";
import type { DeviceQuirks } from "../../../plan/device/device-quirks.ts";
import { box, known, outlineOf, sealed } from "./device-model.ts";

const explicit = { defaultsMode: "explicit" } as const;
const BOX = "/box:box/box";

interface Story {
  readonly quirks?: Partial<DeviceQuirks>;
  readonly memory?: Partial<DeviceMemory>;
  readonly decided?: readonly string[];
}

/** What a plan would do to the device, and what it would say. */
function planned(goal: object, observed: object, { quirks = {}, memory = {}, decided = [] }: Story = {}) {
  return outlineOf(compareGoal(box(goal), box(observed), { ...explicit, device: known(quirks, memory), decided }));
}
/** How the device differs from what it was to show. */
function differing(before: object, now: object, { quirks = {} }: Story = {}) {
  return outlineOf(compareSeen(box(before), box(now), { ...explicit, device: known(quirks) }));
}

describe("case 64: the device shows another text that means the same", () => {
  const quirks = {
    sameValues: [
      { path: `${BOX}:acl/box:rule/box:port`, names: { www: "80", Telnet: "23" }, letterCase: "ignore" },
      { path: `${BOX}:banner`, whitespace: "final-newline" },
    ],
  } as const;
  const rule = (port: string) => ({ acl: [{ name: "in", rule: [{ seq: 10, port }] }] });

  it("a symbolic name for a number, whichever side says which", () => {
    expect(planned(rule("80"), rule("www"), { quirks })).toEqual([]);
    expect(planned(rule("WWW"), rule("80"), { quirks })).toEqual([]);
    expect(planned(rule("telnet"), rule("23"), { quirks })).toEqual([]);
    expect(planned(rule("80"), rule("www"))).toHaveLength(1);
  });

  it("another value is sent as desired, and never as it would be compared", () => {
    expect(planned(rule("WWW"), rule("23"), { quirks })).toEqual([
      `replace acl[name='in']/rule[seq='10']/port: "23" -> "WWW"`,
    ]);
    expect(planned({ banner: "hi\n" }, { banner: "hi" }, { quirks })).toEqual([]);
    expect(planned({ banner: "hi\n" }, { banner: "CHANGED" }, { quirks })).toEqual([
      String.raw`replace banner: "CHANGED" -> "hi\n"`,
    ]);
    expect(planned({ banner: " hi" }, { banner: "hi" }, { quirks })).toHaveLength(1);
  });

  it("white space at the ends, and between words, where the profile says so", () => {
    const blanks = (whitespace: "ends" | "runs") => ({
      quirks: { sameValues: [{ path: `${BOX}:banner`, whitespace }] },
    });
    expect(planned({ banner: " a b\t" }, { banner: "a b" }, blanks("ends"))).toEqual([]);
    expect(planned({ banner: "a  b" }, { banner: "a b" }, blanks("ends"))).toHaveLength(1);
    expect(planned({ banner: "a \n b" }, { banner: "a b" }, blanks("runs"))).toEqual([]);
  });
});

it("a parent that cannot stand empty and is shown so holds what is not shown: it is left as it is", () => {
  const quirks = { prunedWhenEmpty: [`${BOX}:acl`] };
  const acl = { acl: [{ name: "L" }] };
  for (const goal of [acl, {}]) expect(planned(goal, acl, { quirks })).toEqual([]);
});

it("case 61: absent, false and default stay apart", () => {
  expect(planned({}, {})).toEqual([]);
  expect(planned({ enabled: false }, {})).toEqual(["create enabled: null -> false"]);
  expect(planned({}, { enabled: true })).toEqual(["explicitness enabled"]);
  expect(planned({}, { "new-model": [null] })).toEqual(["delete new-model: [null] -> null"]);
});

describe("case 67: the device adds nodes by itself", () => {
  const quirks = { deviceMade: [`${BOX}:user/box:uid`] };
  const alice = (more: object) => ({ user: [{ name: "alice", ...more }] });

  it("what only the device has is a finding and no operation", () => {
    expect(planned(alice({}), alice({ uid: 2001 }), { quirks })).toEqual([
      "left-alone device-made user[name='alice']/uid",
    ]);
  });
  it("once desired state has it, a change is drift", () => {
    expect(planned(alice({ uid: 2001 }), alice({ uid: 2001 }), { quirks })).toEqual([]);
    expect(planned(alice({ uid: 2001 }), alice({ uid: 7 }), { quirks })).toEqual([
      "replace user[name='alice']/uid: 7 -> 2001",
    ]);
  });
  it("it goes with what it belongs to", () => {
    expect(planned({}, alice({ uid: 2001 }), { quirks })).toEqual([
      `delete user[name='alice']: {"name":"alice","uid":2001} -> null`,
    ]);
  });
});

describe("case 87: the device does not let go of a node", () => {
  const observed = { "new-model": [null], vlan: [{ id: 1 }, { id: 20 }], banner: "old" };

  it("of its kind: the delete is left out, the other operations stand", () => {
    const quirks = { undeletable: [`${BOX}:new-model`, `${BOX}:vlan[id='1']`] };
    expect(planned({}, observed, { quirks })).toEqual([
      `delete vlan[id='20']: {"id":20} -> null`,
      `delete banner: "old" -> null`,
      "left-alone undeletable new-model",
      "left-alone undeletable vlan[id='1']",
    ]);
  });

  it("this one refused: the same, until somebody names the node", () => {
    const memory = { refusedDeletes: [{ path: "/box:box/new-model", message: "in use by login" }] };
    const rest = { vlan: observed.vlan, banner: "old" };
    expect(planned(rest, observed, { memory })).toEqual(["left-alone delete-refused new-model"]);
    expect(planned(rest, observed, { memory, decided: ["/box:box/new-model"] })).toEqual([
      "delete new-model: [null] -> null",
    ]);
  });
});

describe("case 68: a parent goes with its last child", () => {
  const quirks = { prunedWhenEmpty: [`${BOX}:acl`] };
  const acl = (...seqs: readonly number[]) => ({ acl: [{ name: "L", rule: seqs.map((seq) => ({ seq })) }] });

  it("taking the last entry is one remove on the parent", () => {
    expect(planned(acl(), acl(10, 20), { quirks }).map((line) => line.split(":")[0])).toEqual(["delete acl[name='L']"]);
    expect(planned(acl(10), acl(10, 20), { quirks })).toEqual([
      `delete acl[name='L']/rule[seq='20']: {"seq":20} -> null`,
    ]);
  });
  it("an absent parent is as good as an empty one", () => {
    expect(planned(acl(), {}, { quirks })).toEqual([]);
    expect(planned(acl(), {})).toHaveLength(1);
    expect(differing(acl(), {}, { quirks })).toEqual([]);
  });
});

describe("case 71: what is the device's own business is never sent", () => {
  const quirks = { reserved: [`${BOX}:vlan[id='4094']`] };
  it("neither whole nor in part, with the reason", () => {
    const goal = { vlan: [{ id: 4094, name: "internal" }, { id: 5 }] };
    expect(planned(goal, {}, { quirks })).toEqual([
      `create vlan[id='5']: null -> {"id":5}`,
      "left-alone reserved vlan[id='4094']",
    ]);
  });
});

describe("case 63: secrets that come back in other words", () => {
  const password = (letter: string) => ({ user: [{ name: "a", password: sealed(letter) }] });
  const path = "/box:box/user[name='a']/password";
  const secrets = (returned: "stable" | "encoded-once" | "opaque") => [{ path: `${BOX}:user/box:password`, returned }];
  /** Given `a`, the device showed `1`. */
  const memory = { secrets: [{ path, desired: sealed("a"), shown: sealed("1") }] };

  it("stable: fingerprints compare", () => {
    const quirks = { secrets: secrets("stable") };
    expect(planned(password("a"), password("a"), { quirks })).toEqual([]);
    expect(planned(password("a"), password("1"), { quirks, memory })).toHaveLength(1);
  });

  it("encoded once: the text that the device showed after our write is no difference", () => {
    const quirks = { secrets: secrets("encoded-once") };
    expect(planned(password("a"), password("1"), { quirks, memory })).toEqual([]);
  });
  it("encoded once: another text is for somebody to decide, and never mended by itself", () => {
    const quirks = { secrets: secrets("encoded-once") };
    expect(planned(password("a"), password("2"), { quirks, memory })).toEqual([
      "left-alone secret-changed user[name='a']/password",
    ]);
    expect(planned(password("a"), password("2"), { quirks, memory, decided: [path] })).toEqual([
      `replace user[name='a']/password: {"keyId":"k1","hmac":"2.."} -> {"keyId":"k1","hmac":"a.."}`,
    ]);
  });
  it("encoded once: another desired secret is written", () => {
    const quirks = { secrets: secrets("encoded-once") };
    expect(planned(password("b"), password("1"), { quirks, memory })).toHaveLength(1);
    expect(planned(password("b"), password("1"), { quirks })).toHaveLength(1);
  });

  it("opaque: only its presence is known, and said", () => {
    const quirks = { secrets: [{ extension: "box:hidden", returned: "opaque" }] } as const;
    const token = (letter: string) => ({ user: [{ name: "a", token: sealed(letter) }] });
    const given = { secrets: [{ path: "/box:box/user[name='a']/token", desired: sealed("a"), shown: sealed("1") }] };
    expect(planned(token("a"), token("7"), { quirks, memory: given })).toEqual([
      "unverifiable secret-text user[name='a']/token",
    ]);
    expect(planned(token("b"), token("7"), { quirks, memory: given })).toHaveLength(1);
    expect(planned(token("a"), { user: [{ name: "a" }] }, { quirks, memory: given })).toHaveLength(1);
    expect(differing(token("6"), token("7"), { quirks })).toEqual([]);
    expect(differing(token("6"), { user: [{ name: "a" }] }, { quirks })).toHaveLength(1);
  });

  it("what was just written may be shown in any words, anything else has to be as it was", () => {
    const device = known({ secrets: secrets("encoded-once") });
    const [before, goal] = [box(password("1")), box(password("b"))];
    const { operations: written } = compareGoal(goal, before, { ...explicit, device });
    const expected = applyOperations(before, written);
    const seen = box(password("2"));
    expect(compareSeen(expected, seen, { ...explicit, device, written }).operations).toEqual([]);
    expect(compareSeen(before, seen, { ...explicit, device }).operations).toHaveLength(1);
  });
});

it("towards desired state nothing is left alone", () => {
  const device = known({ undeletable: [`${BOX}:new-model`], reserved: [`${BOX}:vlan`] });
  const options = { ...explicit, device, towards: "desired-state" } as const;
  expect(outlineOf(compareGoal(box({ vlan: [{ id: 1 }] }), box({ "new-model": [null] }), options))).toEqual([
    "delete new-model: [null] -> null",
    `create vlan[id='1']: null -> {"id":1}`,
  ]);
});
