import { expect, test } from "vitest";
import { treeFromItems } from "../../../../codec/items.ts";
import type { Result } from "../../../../model/diagnostic.ts";
import { removedPaths } from "../../../../plan/target.ts";
import { withoutChange } from "../../../../services/ownership/revert.ts";
import { rollback } from "../../../../services/ownership/rollback.ts";
import { at, network } from "../../../support/ownership-network.ts";
import { OwnershipStory, type StoryRule } from "../../../support/ownership-story.ts";
import { valueOf } from "../../../support/results.ts";

const withVlans = (...ids: readonly string[]): OwnershipStory =>
  new OwnershipStory().import("r1", { set: ids.map((id) => [at.vlan(id)]) });
const only = (...ids: readonly number[]): StoryRule => ({ path: "/vlans/vlan", value: ids, exclusive: true });
const codes = (result: Result<unknown>): readonly string[] =>
  result.kind === "ok" ? [] : result.diagnostics.map(({ code }) => code);
const each = { path: "/vlans/vlan[id='${n}']", exclusive: true };

test.each<[StoryRule, readonly string[]]>([
  [only(1, 3), ["1", "3"]],
  [only(), []],
  [{ path: at.vlan("1"), exclusive: true }, ["1"]],
  [{ path: "/vlans", value: { vlan: [2] }, exclusive: true }, ["2"]],
  [{ ...each, for: "n in [1, 3]" }, ["1", "3"]],
  [{ ...each, for: "n in []" }, []],
  [{ ...each, for: "n in [1, 2]", when: "n > 5" }, []],
  [{ ...each, for: "n in []", when: "has(n.on)" }, []],
  [{ ...each, for: "n in []", when: "device == 'r2'" }, ["1", "2"]],
  [{ ...each, for: "n in [1]", when: "n > 0 && device == 'r2'" }, ["1", "2"]],
  [{ ...only(1), relation: "depends" }, ["1", "2"]],
])("%j leaves %j", (rule, left) => {
  expect(withVlans("1", "2").putOne("a", rule).paths()).toEqual(left.map(at.vlan));
});

test("an empty inner loop empties the list of its outer item only", () => {
  const server = (vrf: string, name: string): string => `/net:vrf[name='${vrf}']/server[name='${name}']`;
  const story = new OwnershipStory().import("r1", { set: ["a/1", "b", "c"].map((vrf) => [server(vrf, "old")]) });
  story.putOne("a", {
    path: "/vrf[name='${v.name}']/server[name='${s}/x']",
    for: ['v in [{"name": dyn("a/1"), "all": dyn([])}, {"name": dyn("b"), "all": dyn(["new"])}]', "s in v.all"],
    exclusive: true,
  });
  expect(story.paths().filter((path) => path.includes("/server"))).toEqual([server("b", "new/x"), server("c", "old")]);
});

test("entries of the instance's other rules stay, with their unowned leafs", () => {
  const story = withVlans("2", "3", "4").import("r1", { set: [[at.vlanName("1"), "kept"]] });
  story.putOne("a", only(1), { path: at.vlanName("2"), value: "two" }, { path: at.vlan("3"), relation: "depends" });
  expect(story.paths()).toEqual([at.vlan("1"), at.vlanName("1"), at.vlan("2"), at.vlanName("2"), at.vlan("3")]);
  expect(story.status("a")).toBe("consistent");
});

test("a user-ordered leaf-list keeps the order of the value", () => {
  const story = new OwnershipStory().import("r1", { set: ["x", "b", "a"].map((name) => [at.dns(name)]) });
  story.putOne("a", { path: "/system/dns", value: ["a", "b"], exclusive: true });
  expect(story.order("/net:system/dns")).toEqual(["net:dns[.='a']", "net:dns[.='b']"]);
});

test.each(["import", "accept"] as const)("an entry that comes by %s is the reason until it goes", (how) => {
  const story = withVlans().putOne("a", only(1));
  story[how]("r1", { set: [[at.vlan("9")]] });
  expect(story.state.services.get("a")?.status).toMatchObject({ because: [{ path: at.vlan("9"), exclusive: true }] });
  expect(story[how]("r1", { remove: [at.vlan("9")] }).status("a")).toBe("consistent");
});

test("the later put overrides in both directions, and removal restores nothing", () => {
  const story = withVlans("5")
    .putOne("b", { path: at.vlan("2") })
    .putOne("a", only(1));
  expect(story.lastExplanations).toContainEqual(expect.objectContaining({ overridden: "b", path: at.vlan("2") }));
  expect(story.status("b")).toEqual([expect.stringMatching(/^overridden .* by a/)]);
  story.putOne("b", { path: at.vlan("2") });
  expect(story.lastExplanations).toContainEqual(expect.objectContaining({ overridden: "a", path: at.vlan("2") }));
  expect(story.status("a")).toEqual([expect.stringMatching(/^overridden .*id='2'.* by b/)]);
  expect(story.remove("b").status("a")).toBe("consistent");
  expect(story.remove("a").paths()).toEqual([]);
});

test("an entry that the service drops is deleted although another service shares it", () => {
  const story = withVlans()
    .putOne("a", only(1, 2))
    .putOne("b", { path: at.vlan("2") })
    .putOne("a", only(1));
  expect([story.paths(), story.explanations("kept")]).toEqual([[at.vlan("1")], []]);
});

test("in one submission, another service may share an entry but not add one", () => {
  const together = (id: string): Result<unknown> =>
    withVlans().propose({ name: "a", rules: [only(1)] }, { name: "b", rules: [{ path: at.vlanName(id), value: "x" }] });
  expect([codes(together("1")), codes(together("2"))]).toEqual([[], ["conflict"]]);
});

test("open proposals go stale in both directions", () => {
  const [first, second] = [withVlans("1"), withVlans("1")];
  const exclusive = valueOf(first.propose({ name: "a", rules: [only(1)] }));
  expect(first.import("r1", { set: [[at.vlan("9")]] }).staleness(exclusive)).not.toEqual([]);
  const adding = valueOf(second.propose({ name: "b", rules: [{ path: at.vlan("9") }] }));
  expect(second.putOne("a", only(1)).staleness(adding)).not.toEqual([]);
});

test("the plan deletes an entry that only the device has, and nothing inside the others", () => {
  const [wish] = valueOf(withVlans("1").propose({ name: "a", rules: [only(1)] })).wishes;
  const device = withVlans("9").import("r1", { set: [[at.vlanName("1"), "x"]] });
  const items = [...device.state.devices.get("id-r1")!.items.values()].map(({ item }) => item);
  expect(removedPaths(valueOf(treeFromItems(network, items)), wish!)).toEqual([at.vlan("9")]);
});

test("a rollback restores the deleted entries, and another restores the claim", () => {
  const story = withVlans("9");
  const [before, after] = [story.state, story.putOne("a", only(1)).state];
  const returnTo = (then: typeof before): readonly string[] =>
    story.commit(valueOf(rollback({ now: story.state, then, schemas: new Map([["id-r1", network]]), devices: "all" })));
  expect([returnTo(before), story.paths()]).toEqual([[], [at.vlan("9")]]);
  expect([returnTo(after), story.paths(), story.status("a")]).toEqual([[], [at.vlan("1")], "consistent"]);
  expect(story.import("r1", { set: [[at.vlan("8")]] }).status("a")).toHaveLength(1);
});

test("a revert does not restore an entry of a list that has become exclusive", () => {
  const story = withVlans().putOne("b", { path: at.vlan("2") });
  const states = { before: story.state, after: story.remove("b").state, now: story.putOne("a", only(1)).state };
  expect(codes(withoutChange(states, "p1"))).toEqual(["revert-conflict"]);
});

test.each<StoryRule>([
  { path: at.mtu("e0"), value: 1500, exclusive: true },
  { path: at.ospf("e0"), exclusive: true },
  { path: at.vlan("1"), absent: true, exclusive: true },
])("%j is refused", (rule) => {
  expect(codes(withVlans().propose({ name: "a", rules: [rule] }))).toEqual(["rule-exclusive"]);
});
