/** A put without a repair writes only the outputs that changed. */
import { describe, expect, test } from "vitest";
import { at } from "../../support/ownership-network.ts";
import { OwnershipStory, type StoryRule } from "../../support/ownership-story.ts";
import { valueOf } from "../../support/results.ts";

const mtu = (value: string): StoryRule => ({ path: at.mtu("e1"), value });
const described = (value: string): StoryRule => ({ path: at.description("e1"), value });
const servers = (...value: readonly string[]): StoryRule => ({ path: "/net:system/dns", value });
const order = (story: OwnershipStory): string =>
  story
    .order("/net:system/dns")
    .join()
    .replaceAll(/net:dns\[\.='|'\]/gu, "");
const reasons = (story: OwnershipStory, name: string): readonly string[] => {
  const { status } = story.state.services.get(name)!;
  return status.kind === "consistent" ? [] : status.because.map(({ path, revision }) => `${path} ${revision}`);
};

function begin(...rules: readonly StoryRule[]): OwnershipStory {
  const story = new OwnershipStory().import("r1", { set: [[at.interface("e1")]] });
  story.repairs = () => undefined;
  return story.putOne("a", ...rules);
}

function repaired(story: OwnershipStory, ...rules: readonly StoryRule[]): OwnershipStory {
  story.repairs = () => "always";
  return story.putOne("a", ...rules);
}

const OVERRIDES = [
  ["a changed value", [mtu("9000")], { set: [[at.mtu("e1"), "1400"]] }],
  ["a deleted leaf", [mtu("9000")], { remove: [at.mtu("e1")] }],
  ["a deleted entry", [{ path: at.vlanName("7"), value: "x" }], { remove: [at.vlan("7")] }],
  ["a node that must be absent", [{ path: at.dns("x"), absent: true }], { set: [[at.dns("x")]] }],
  ["a foreign entry of an exclusive list", [{ path: at.vlan("7"), exclusive: true }], { set: [[at.vlan("8")]] }],
  [
    "another case of a choice",
    [{ path: at.accessVlan("e1"), value: "7" }, { path: at.vlan("7") }],
    { remove: [at.accessVlan("e1")], set: [[at.trunkVlan("e1", "7")]] },
  ],
  ["a listed order", [servers("x", "y")], { remove: [at.dns("x")], set: [[at.dns("x")]] }],
  [
    "a position",
    [{ path: at.dns("y") }, { path: at.dns("x"), insert: "first" }],
    { remove: [at.dns("x")], set: [[at.dns("x")]] },
  ],
] as const;

describe.each(OVERRIDES)("case 360: %s", (_name, rules, edit) => {
  test("stands when another field changes, under its own revision, until it is repaired", () => {
    const story = begin(...rules, described("a"));
    const wanted = [story.paths(), order(story)];
    story.import("r1", edit);
    const overridden = reasons(story, "a");
    expect(overridden).not.toEqual([]);

    const [wish] = valueOf(story.propose({ name: "a", rules: [...rules, described("b")] })).wishes;
    expect([wish!.put.map(({ path }) => path), wish!.remove, wish!.clear, wish!.only]).toEqual([
      [at.interface("e1"), at.description("e1")],
      [],
      undefined,
      undefined,
    ]);
    expect(reasons(story.putOne("a", ...rules, described("b")), "a")).toEqual(overridden);

    story.repairs = () => "always";
    const repair = valueOf(story.propose({ name: "a", rules: [...rules, described("b")] }));
    expect(repair.repairOnly).toEqual(["id-r1"]);
    expect(repair.explanations.every((each) => each.repair)).toBe(true);
    expect(reasons(repaired(story, ...rules, described("b")), "a")).toEqual([]);
    expect([story.paths(), order(story)]).toEqual(wanted);
  });
});

test("a changed leaf does not create a part of a deleted entry", () => {
  const story = begin({ path: at.vlanName("7"), value: "x" }).import("r1", { remove: [at.vlan("7")] });
  const { revision } = story;
  story.putOne("a", { path: at.vlanName("7"), value: "y" });
  expect(story.item(at.vlan("7"))).toBe("absent, owned by a");
  expect(reasons(story, "a")).toEqual([`${at.vlan("7")} ${revision}`, `${at.vlanName("7")} ${revision}`].sort());
});

test("a changed value or order is written over an override", () => {
  const story = begin(mtu("9000"), servers("x", "y", "z"));
  story.import("r1", { set: [[at.mtu("e1"), "1400"], [at.dns("x")]], remove: [at.dns("x")] });
  story.putOne("a", mtu("9100"), servers("z", "x", "y"));
  expect([story.item(at.mtu("e1")).split(",")[0], order(story), reasons(story, "a")]).toEqual(["9100", "z,x,y", []]);
});

test("splitting a service writes nothing, and its override moves along", () => {
  const story = begin(mtu("9000"), described("a")).import("r1", { set: [[at.mtu("e1"), "1400"]] });
  const overridden = reasons(story, "a");
  const parts = [
    { name: "a", rules: [described("a")] },
    { name: "b", rules: [mtu("9000")] },
  ];
  expect(valueOf(story.propose(...parts)).wishes).toMatchObject([{ put: [], remove: [] }]);
  story.put(...parts);
  expect([reasons(story, "a"), reasons(story, "b")]).toEqual([[], overridden]);
});

test("a service that another one overrode does not take the node back, and does not conflict with it", () => {
  const story = begin(mtu("9000"), described("a")).putOne("b", mtu("1400"));
  story.put({ name: "a", rules: [mtu("9000"), described("b")] }, { name: "b", rules: [mtu("1400"), servers("x")] });
  expect(story.item(at.mtu("e1"))).toMatch(/^1400, set by b/u);
});

test("a changed value is written, also if a service of the same put gives up that value", () => {
  const story = begin(mtu("9000"), described("a")).putOne("b", mtu("1400"));
  story.put({ name: "a", rules: [described("a")] }, { name: "b", rules: [mtu("9000")] });
  expect([story.item(at.mtu("e1")).split(",")[0], reasons(story, "b")]).toEqual(["9000", []]);
});

test("an adopted entry leaves an exclusive list while an override in it stays", () => {
  const only = (...ids: readonly string[]): StoryRule[] => ids.map((id) => ({ path: at.vlan(id), exclusive: true }));
  const story = begin(described("a")).import("r1", { set: [[at.vlanName("7"), "old"]] });
  story.putOne("a", ...only("6", "7")).import("r1", { set: [[at.vlan("8")]] });
  const overridden = reasons(story, "a");
  story.putOne("a", ...only("6"));
  expect(["7", "8"].map((id) => story.paths().includes(at.vlan(id)))).toEqual([false, true]);
  expect(reasons(story, "a")).toEqual(overridden);
});

test("an order that was stored without positions gets them with the next change, so that its override stands", () => {
  const story = begin({ path: at.dns("x") }, { path: at.dns("y") }, described("a"));
  story.putOne("a", servers("x", "y"), described("b"));
  story.import("r1", { remove: [at.dns("x")], set: [[at.dns("x")]] });
  expect(order(story.putOne("a", servers("x", "y"), described("c")))).toBe("y,x");
});

test.each([
  ["changed", [mtu("9100")]],
  ["added", [mtu("9000"), described("a")]],
  ["replacing", [described("a")]],
])("%s: a leaf does not create a part of a deleted entry that the service does not own", (_name, rules) => {
  const story = begin(mtu("9000")).import("r1", { remove: [at.interface("e1")] });
  const { revision } = story;
  expect(story.putOne("a", ...rules).paths()).not.toContain(at.interface("e1"));
  expect(reasons(story, "a")).toEqual(rules.map(({ path }) => `${path} ${revision}`).sort());
});

test("a changed value is written where only its leaf was deleted", () => {
  const story = begin(mtu("9000")).import("r1", { remove: [at.mtu("e1")] });
  expect(story.putOne("a", mtu("9100")).item(at.mtu("e1"))).toMatch(/^9100/u);
});
