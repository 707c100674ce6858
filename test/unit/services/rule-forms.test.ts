/** Subtree and list values, `absent` and `insert`. */
import { describe, expect, test } from "vitest";
import type { Result } from "../../../model/diagnostic.ts";
import { withoutChange } from "../../../services/ownership/revert.ts";
import { rollback } from "../../../services/ownership/rollback.ts";
import { at, network } from "../../support/ownership-network.ts";
import { OwnershipStory, type StoryRule } from "../../support/ownership-story.ts";
import { valueOf } from "../../support/results.ts";

const DNS = "/net:system/dns";
const withDns = (...servers: readonly string[]): OwnershipStory =>
  new OwnershipStory().import("r1", { set: servers.map((each) => [at.dns(each)]) });
const dnsOf = (story: OwnershipStory): string =>
  story
    .order(DNS)
    .map((key) => key.split("'")[1])
    .join(" ");
const dns = (value: unknown, insert?: unknown): StoryRule => ({ path: DNS, value, insert });
const codes = (result: Result<unknown>): readonly string[] =>
  result.kind === "ok" ? [] : result.diagnostics.map(({ code }) => code);

describe("structured values", () => {
  test("a map sets a subtree, and removal deletes only that", () => {
    const story = new OwnershipStory().import("r1", { set: [[at.description("e0"), "kept"]] });
    const value = { mtu: "${9000 + 1}", fast: true, ospf: {}, filter: [{ seq: 20, action: "permit" }, { seq: 10 }] };
    story.putOne("a", { path: "/interfaces/interface[name=e0]", value });
    expect(story.item(at.mtu("e0"))).toBe("9001, set by a, since 2, owned by a");
    expect(story.paths()).toEqual(expect.arrayContaining([at.ospf("e0"), `${at.interface("e0")}/fast`]));
    expect(story.order(`${at.interface("e0")}/filter`)).toEqual(["net:filter[seq='20']", "net:filter[seq='10']"]);
    expect(story.remove("a").paths()).toEqual([at.interface("e0"), at.description("e0")]);
  });

  test("an expression gives a list of entries", () => {
    const story = new OwnershipStory().putOne("a", {
      path: "/vlans/vlan",
      value: '${range(10, 30, 10).map(n, {"id": n, "name": "v" + string(n)})}',
    });
    expect(story.paths()).toEqual([at.vlan("10"), at.vlanName("10"), at.vlan("20"), at.vlanName("20")]);
  });

  test.each<[StoryRule, string]>([
    [{ path: at.interface("e0"), value: { mut: 1500 } }, "rule-path"],
    [{ path: at.interface("e0"), value: { mtu: 1 } }, "rule-value"],
    [{ path: at.interface("e0"), value: { name: "e1" } }, "rule-key"],
    [{ path: at.interface("e0"), value: { octets: 1 } }, "rule-not-writable"],
    [{ path: at.interface("e0"), value: { "access-vlan": 1, "trunk-vlan": [2] } }, "conflict"],
    [{ path: "/system/user", value: [{ name: "u" }] }, "rule-key"],
    [{ path: "/system", value: { password: "clear" } }, "rule-secret-literal"],
    [{ path: at.mtu("e0"), value: 1500, absent: true }, "rule-value-not-taken"],
    [{ path: at.vlan("1"), insert: "first" }, "rule-insert"],
    [dns("a", { before: "missing" }), "rule-insert"],
    [dns("a", { after: "a" }), "rule-insert"],
    [dns("${range(1, 2, 0)}"), "expression-value"],
    [dns("${range(99999999999)}"), "expression-value"],
  ])("%j is refused with %s", (rule, code) => {
    expect(codes(new OwnershipStory().propose({ name: "a", rules: [rule] }))).toEqual([code]);
  });
});

describe("absent", () => {
  const noDns = { path: DNS, absent: true };

  test("deletes imported nodes, and reports their return", () => {
    const story = withDns("x", "y").putOne("a", noDns);
    expect([story.paths(), story.status("a")]).toEqual([[], "consistent"]);
    story.import("r1", { set: [[at.dns("z")]] });
    expect(story.state.services.get("a")?.status).toMatchObject({ because: [{ path: DNS, absent: true }] });
    expect(dnsOf(story.remove("a"))).toBe("z");
  });

  test("the later put overrides, in both directions", () => {
    const story = new OwnershipStory().putOne("a", dns("x")).putOne("b", noDns);
    expect(story.status("a")).toEqual([expect.stringMatching(/^overridden .* by b/)]);
    story.putOne("a", dns("x"));
    expect(story.lastExplanations).toContainEqual(expect.objectContaining({ overridden: "b", requirement: "absent" }));
    expect(story.remove("a").status("b")).toBe("consistent");
  });

  test("conflicts with a node below it in the same submission", () => {
    expect(
      codes(new OwnershipStory().propose({ name: "a", rules: [dns("x")] }, { name: "b", rules: [noDns] })),
    ).toEqual(["conflict"]);
  });

  test("neither creates nor keeps its parents", () => {
    const story = new OwnershipStory().putOne("b", { path: at.ospf("e0"), absent: true });
    expect(story.paths()).toEqual([]);
    expect(
      story
        .putOne("a", { path: at.mtu("e0"), value: 1500 })
        .remove("a")
        .paths(),
    ).toEqual([]);
  });

  test("makes an earlier proposal below it stale", () => {
    const story = new OwnershipStory();
    const pending = valueOf(story.propose({ name: "a", rules: [{ path: at.vlan("1") }] }));
    expect(story.putOne("b", { path: "/vlans", absent: true }).staleness(pending)).toHaveLength(1);
  });

  test("with depends it only checks", () => {
    const story = withDns("x").putOne("a", { ...noDns, relation: "depends" });
    expect([dnsOf(story), story.state.services.get("a")?.status.kind]).toEqual(["x", "inconsistent"]);
  });

  test("a revert does not restore what a newer service forbids", () => {
    const story = new OwnershipStory().putOne("a", dns("x"));
    const states = { before: story.state, after: story.remove("a").state, now: story.putOne("b", noDns).state };
    expect(codes(withoutChange(states, "p1"))).toEqual(["revert-conflict"]);
  });
});

describe("insert", () => {
  test.each<[readonly StoryRule[], string]>([
    [[dns("a", "first")], "a x y"],
    [[dns("x", "last")], "y x"],
    [[dns(["a", "b"], { before: "y" })], "x a b y"],
    [[{ ...dns("${n}", { after: "${'x'}" }), for: "n in range(3)" }], "x 0 1 2 y"],
    [[dns("a", { before: "b" }), dns("b", { before: "x" })], "a b x y"],
    [[dns(["a", "x", "b", "y"])], "a x b y"],
    [[dns(["y", "a", "x"])], "y a x"],
  ])("%j gives %s, also when put again", (rules, order) => {
    const story = withDns("x", "y");
    expect(dnsOf(story.putOne("a", ...rules))).toBe(order);
    expect(story.putOne("a", ...rules).body.devices).toMatchObject([{ put: [], putLinks: [] }]);
    expect(story.status("a")).toBe("consistent");
  });

  test("services that share an anchor do not move each other", () => {
    const before = { before: "deny" };
    const story = withDns("deny").putOne("a", dns("a", before)).putOne("b", dns("b", before));
    expect(dnsOf(story.putOne("a", dns(["a", "a2"], before)))).toBe("a a2 b deny");
  });

  test("a new entry goes in front of one that is kept last", () => {
    const story = withDns("x").putOne("a", dns("deny", "last")).putOne("b", dns("permit"));
    expect([dnsOf(story), story.status("a")]).toEqual(["x permit deny", "consistent"]);
  });

  test("a second first overrides, and a rollback restores order and status", () => {
    const story = withDns("x").putOne("a", dns("a", "first"));
    const then = story.state;
    expect(story.putOne("b", dns("x", "first")).status("a")).toEqual([expect.stringMatching(/^overridden .* by b/)]);
    story.commit(valueOf(rollback({ now: story.state, then, schemas: new Map([["id-r1", network]]), devices: "all" })));
    expect([dnsOf(story), story.status("a")]).toEqual(["a x", "consistent"]);
  });

  test.each([
    [dns("a", "first"), dns("b", "first")],
    [dns("a", { before: "b" }), dns("b", { before: "a" })],
  ])("%j and %j conflict", (a, b) => {
    expect(codes(withDns("x").propose({ name: "a", rules: [a] }, { name: "b", rules: [b] }))).toEqual(["conflict"]);
  });
});
