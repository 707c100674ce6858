/** Edits of prefix lists and routing policies change only what was edited. */
import { beforeAll, describe, expect, test } from "vitest";
import type { Schema } from "../../../../model/schema.ts";
import type { PrefixListSpec } from "../../../../resources/kinds/policy.ts";
import { observeChange } from "../../../../services/ownership/observe-change.ts";
import { waitingConditions } from "../../../../services/resources/conditions.ts";
import type { FamilyCase } from "../family-suite.ts";
import { ResourceLab, resource } from "../lab.ts";
import { compileSet } from "../module-set.ts";
import { evaluateRoute } from "../routes/evaluate-route.ts";

const hosts = (...numbers: readonly number[]): object[] =>
  numbers.map((each) => ({ prefix: `10.${each >> 8}.${each % 256}.0/24` }));
const list = (entries: readonly object[], more?: object): object =>
  resource("PrefixList", "list", { name: "l", entries }, more);
const policy = (statements: readonly object[], otherwise = "reject", more?: object): object =>
  resource("RoutingPolicy", "policy", { name: "p", statements, otherwise }, more);
const matchesList = { name: 10, match: { prefixList: "l" }, action: "accept" };
const rejectsStatic = { name: 20, match: { protocol: "static" }, action: "reject" };
const bgp = resource("BGP", "bgp", { asn: 64_500, routerId: "192.0.2.254" });
const specOf = (lab: ResourceLab, kind: string): unknown => [...lab.read(kind).found.values()][0]?.spec;

function entriesOf(lab: ResourceLab): ReadonlySet<object> {
  const { entries } = specOf(lab, "PrefixList") as PrefixListSpec;
  return new Set(entries.map(({ prefix, le }) => ({ prefix, le })));
}

/** The operations of a put, as `+`, `-` or `~` and the path. A created or deleted entry counts once. */
async function operations(lab: ResourceLab, ...documents: readonly object[]): Promise<string[]> {
  const nodes = (): Map<string, string> =>
    new Map(
      [...lab.desired.items].flatMap(([path, { item }]) =>
        item.kind === "order" ? [] : [[path, JSON.stringify("value" in item ? item.value : "")]],
      ),
    );
  const before = nodes();
  expect((await lab.put(documents)).flatMap(waitingConditions)).toEqual([]);
  const after = nodes();
  const changes = [...new Set([...before.keys(), ...after.keys()])]
    .filter((path) => before.get(path) !== after.get(path))
    .map((path) => `${before.has(path) ? (after.has(path) ? "~" : "-") : "+"} ${path}`);
  return changes.filter((each) => !changes.some((other) => each.startsWith(`${other}/`))).sort();
}

const signs = (changes: readonly string[]): string => changes.map((each) => each[0]).join("");

export function policyLaws(set: FamilyCase): void {
  const { family } = set;
  if (set.lacks?.includes("PrefixList") === true || set.adapted?.["from-customers"] !== undefined) return;
  let schema: Schema;

  async function labWith(origin: string, ...documents: readonly object[]): Promise<ResourceLab> {
    const lab = new ResourceLab(schema);
    await lab.put(documents);
    if (origin === "created") return lab;
    lab.forgetServices();
    expect(await operations(lab, ...documents)).toEqual([]);
    return lab;
  }

  describe("policies", () => {
    beforeAll(async () => {
      schema = await compileSet(set);
    });

    test("a statement behind one that matches everything warns", async () => {
      const lab = await labWith("created", policy([{ name: 10, action: "accept" }, rejectsStatic]));
      expect(lab.warnings).toEqual([expect.stringContaining("statement 10 matches everything")]);
    });

    if (family === "junos")
      test("case 348: a list or policy that only a group defines is unread", async () => {
        const lab = new ResourceLab(schema);
        const options = "/configuration/groups[name='g']/policy-options";
        await lab.configure({
          "/configuration/apply-groups": "g",
          [`${options}/prefix-list[name='l']`]: undefined,
          [`${options}/policy-statement[name='p']`]: undefined,
        });
        expect(
          ["PrefixList", "RoutingPolicy"].flatMap((kind) => lab.read(kind).unread.map(({ name }) => name)),
        ).toEqual(["l", "p"]);
      });

    if (family === "iosxe") {
      test("an entry without a number joins a numbered list", async () => {
        const first = { sequence: 5, prefix: "192.0.2.0/24" };
        const lab = await labWith("adopted", list([first]));
        expect(signs(await operations(lab, list([first, ...hosts(1)])))).toBe("+");
      });

      test.each(["a", "z"])("an IPv6 list of service %s can have the name of an IPv4 list", async (service) => {
        const twin = (prefix: string): object => resource("PrefixList", service, { name: "l", entries: [{ prefix }] });
        const lab = await labWith("created", twin("::/0"), list(hosts(1)));
        expect(await operations(lab, twin("2001:db8::/32"))).toEqual([expect.stringMatching(/^~ .*ipv6/u)]);
      });

      test("case 325: the plan names the description of a deleted route map entry", async () => {
        const lab = await labWith("created", policy([rejectsStatic], "accept"));
        await lab.configure({
          "/native/route-map[name='p']/route-map-without-order-seq[seq_no='20']/description": "x",
        });
        await lab.put([policy([rejectsStatic], "accept")]);
        await lab.put([policy([], "accept")]);
        expect(lab.warnings).toEqual([expect.stringContaining("deletes the description of entry 20")]);
      });
    }

    test("case 311: removing one entry of 500 is one operation", async () => {
      const numbers = Array.from({ length: 500 }, (_, index) => index);
      const lab = await labWith("created", list(hosts(...numbers)));
      expect(signs(await operations(lab, list(hosts(...numbers.slice(1)))))).toBe("-");
    });

    describe.each(["created", "adopted"])("%s", (origin) => {
      test("case 311: the other entries of a prefix list stay as they are", async () => {
        const lab = await labWith(origin, list(hosts(1, 2, 3)));
        expect(signs(await operations(lab, list(hosts(1, 9, 2, 3))))).toBe("+");
        expect(signs(await operations(lab, list(hosts(8, 1, 9, 3))))).toBe("+-");
        expect(await operations(lab, list(hosts(8, 1, 9, 3)))).toEqual([]);
        expect(lab.warnings).toEqual([]);
        lab.remove("list");
        expect(lab.text()).toBe("");
      });

      test("the other statements of a policy stay as they are", async () => {
        const lab = await labWith(origin, list(hosts(1)), policy([matchesList, rejectsStatic], "accept"));
        const added = { ...rejectsStatic, name: 15, action: "accept" };
        expect(signs(await operations(lab, policy([matchesList, added, rejectsStatic], "accept")))).toBe("+");
        expect(signs(await operations(lab, policy([added, rejectsStatic], "accept")))).toBe("-");
        expect(await operations(lab, policy([added, rejectsStatic], "accept"))).toEqual([]);
      });

      test("case 333: editing a list does not break a policy that matches it", async () => {
        const lab = await labWith(
          origin,
          list([{ prefix: "1.0.0.0/8", le: 24 }, ...hosts(2, 3)]),
          policy([matchesList]),
        );
        for (const entries of [
          [{ prefix: "1.0.0.0/8" }, ...hosts(2, 3)],
          hosts(2, 3),
          hosts(3),
          hosts(5),
          hosts(5, 6),
        ]) {
          await lab.put([list(entries)]);
          expect(entriesOf(lab)).toEqual(new Set(entries));
          expect(lab.explanations.filter(({ kind }) => kind === "overrides" || kind === "kept")).toEqual([]);
          expect([lab.status("policy"), ...lab.warnings]).toEqual(["consistent"]);
        }
        lab.remove("list");
        expect(lab.status("policy")).toBe("consistent");
        if (family !== "iosxe") return;
        expect(entriesOf(lab)).toEqual(new Set(hosts(5, 6)));
        lab.remove("policy");
        expect(lab.text()).toBe("");
      });
    });

    test("an imported policy that accepts everything can get a statement and reject the rest", async () => {
      const lab = await labWith("created", policy([], "accept"));
      lab.forgetServices();
      const statement = { name: "10", match: { protocol: "static" }, action: "accept" };
      await lab.put([policy([statement])]);
      expect(specOf(lab, "RoutingPolicy")).toEqual({ name: "p", statements: [statement], otherwise: "reject" });
    });

    test("case 335: an exclusive list or policy loses entries that others added", async () => {
      const lab = await labWith("created", list(hosts(1, 2)), policy([rejectsStatic]));
      lab.forgetServices();
      const exclusive = { exclusive: true };
      expect(signs(await operations(lab, list(hosts(1), exclusive), policy([], "accept", exclusive)))).toContain("-");
      expect(specOf(lab, "RoutingPolicy")).toMatchObject({ statements: [], otherwise: "accept" });
      await lab.put([resource("PrefixList", "other", { name: "m", entries: hosts(7) })]);
      expect(lab.status("list")).toBe("consistent");
      const claims = lab.desired.links.flatMap(({ service, exclusive: claim }) => (claim ? service : []));
      expect(new Set(claims)).toEqual(new Set(["list", "policy"]));
    });

    test.runIf(family !== "ietf")("a statement can match the protocol bgp", async () => {
      const statement = { name: "10", match: { protocol: "bgp" }, action: "accept" };
      const lab = await labWith("adopted", bgp, policy([statement]));
      expect(specOf(lab, "RoutingPolicy")).toMatchObject({ statements: [statement] });
    });

    test.runIf(["iosxe", "junos", "srlinux"].includes(family))("sequence numbers are accepted", async () => {
      const entries = [{ prefix: "10.0.0.0/8", sequence: 5 }];
      expect(await new ResourceLab(schema).refusals([list(entries)])).toEqual([]);
    });

    if (family === "iosxe") iosxeLaws(() => new ResourceLab(schema));
    if (family === "junos") junosLaws(() => new ResourceLab(schema));
    test.runIf(family === "srlinux" && !set.title.includes("23."))(
      "case 325: a statement keeps a leaf that only qualifies others",
      async () => {
        const lab = await labWith("created", policy([rejectsStatic]));
        await lab.configure({
          "/routing-policy/policy[name='p']/statement[name='20']/match/prefix/match-set-options": "any",
        });
        expect(await operations(lab, policy([rejectsStatic]))).toEqual([]);
        expect(signs(await operations(lab, policy([{ ...rejectsStatic, match: { protocol: "connected" } }])))).toBe(
          "+~",
        );
        expect(lab.warnings).toEqual([]);
      },
    );

    // EOS 4.28 has no match-set-options.
    if (family === "openconfig" && set.title !== "eos-4.28") openconfigLaws(() => new ResourceLab(schema));
  });
}

const preferring = (localPreference: number): object => ({ ...matchesList, set: { localPreference } });

function iosxeLaws(newLab: () => ResourceLab): void {
  const entry = (number: number): string =>
    `/native/route-map[name='p']/route-map-without-order-seq[seq_no='${number}']`;

  test("case 325: a route map entry keeps its description and its notation", async () => {
    const lab = newLab();
    await lab.put([list(hosts(1))]);
    await lab.configure({
      [`${entry(10)}/description`]: "customers",
      [`${entry(10)}/match/ip/address/prefix-list[.='l']`]: undefined,
      [`${entry(10)}/set/metric/values/value`]: 5,
      [`${entry(20)}/description`]: "the rest",
      [`${entry(20)}/operation`]: "permit",
    });
    const statement = (med: number): object => ({ ...matchesList, set: { med } });
    expect(await operations(lab, policy([statement(5)], "accept"))).toEqual([]);
    expect(await operations(lab, policy([statement(6)], "accept"))).toEqual([expect.stringMatching(/^~.*\/value$/u)]);
    await lab.put([policy([statement(6), rejectsStatic], "accept")]);
    expect(lab.text()).toMatch(/seq 20\n\s+match source-protocol static\n.*seq 30\n\s+description the rest/su);
    expect(lab.warnings).toEqual([expect.stringContaining("renumbered (20 to 30)")]);
  });

  test("case 311: moved entries get free numbers, with a warning, and a swap of numbers is refused", async () => {
    const lab = newLab();
    await lab.put([list(hosts(1, 2, 3))]);
    const swapped = hosts(2, 1, 3).map((each, index) => ({ ...each, sequence: (index + 1) * 10 }));
    expect((await lab.refusals([list(swapped)]))[0]?.message).toContain("would equal");
    expect(signs(await operations(lab, list(hosts(3, 1, 2))))).toBe("+-");
    expect(lab.warnings).toEqual([expect.stringContaining("renumbered (30 to 5)")]);
  });

  test("case 311: renumbering every entry of a list in use is refused, or warns that the list is empty meanwhile", async () => {
    const lab = newLab();
    await lab.put([list(hosts(1, 2)), policy([matchesList])]);
    const renumbered = list(hosts(1, 2).map((each, index) => ({ ...each, sequence: index + 1 })));
    if (lab.text().includes("prefix-lists"))
      expect((await lab.refusals([renumbered]))[0]?.message).toContain("keep one number");
    else {
      await lab.put([renumbered]);
      expect(lab.warnings.join()).toContain("matches every route meanwhile");
    }
  });

  test("a list can change its IP version together with its policy", async () => {
    const lab = newLab();
    await lab.put([list(hosts(1)), policy([matchesList])]);
    await lab.put([list([{ prefix: "2001:db8::/32" }]), policy([matchesList])]);
    expect(lab.text()).toContain("match ipv6 address prefix-list l");
    expect(lab.text()).not.toMatch(/10\.0\.1|match ip /u);
  });

  test.for(["a service", "no service"])("a list keeps its IP version for a route map of %s", async (owner) => {
    const lab = newLab();
    await lab.put([list(hosts(1)), policy([matchesList])]);
    if (owner === "no service") lab.forgetServices();
    await lab.put([list(hosts(1))]);
    expect(await lab.refusals([list([{ prefix: "2001:db8::/32" }])])).toMatchObject([
      { message: expect.stringMatching(/cannot change its IP version while .*route-map\[name='p'\]/u) },
    ]);
  });

  test("case 333: an import that lacks the first entry breaks a policy only if the list is then empty", async () => {
    const lab = newLab();
    await lab.put([list(hosts(1, 2))]);
    lab.forgetServices();
    await lab.put([policy([matchesList])]);
    const statuses = (gone: RegExp): unknown => {
      const items = [...lab.desired.items.values()].flatMap(({ item }) => (gone.test(item.path) ? [] : item));
      const observed = { device: "r1", items, observation: "", moduleSet: undefined };
      const schemas = new Map([["r1", lab.tree().schema]]);
      return observeChange(lab.state, schemas, [observed], { setBy: { kind: "import" } }).statuses;
    };
    expect(statuses(/\[no='10'\]/u)).toEqual([]);
    expect(statuses(/\[no=/u)).toMatchObject([{ service: "policy", status: { kind: "inconsistent" } }]);
  });

  test("case 333: a rule that depends on one entry of a list still needs that entry", async () => {
    const lab = newLab();
    await lab.put([list(hosts(1, 2))]);
    const path = [...lab.desired.items.keys()].find((each) => each.endsWith("[no='10']"));
    await lab.put([
      { kind: "definition", name: "user", version: "1", rules: [{ path, relation: "depends" }] },
      { kind: "service", name: "user", definition: "user", targets: ["r1"] },
    ]);
    await lab.put([list(hosts(2))]);
    expect(lab.status("user")).toBe("inconsistent");
  });

  test("prepending for an iBGP peer warns, whichever is put last", async () => {
    const lab = newLab();
    const prepending = policy([{ name: 10, set: { prepend: { asn: 64_500, count: 1 } }, action: "accept" }]);
    await lab.put([bgp, prepending]);
    expect(lab.warnings).toEqual([]);
    for (const document of [
      resource("BGPPeer", "peer", { address: "192.0.2.1", peerAs: 64_500, exportPolicy: "p" }),
      prepending,
    ]) {
      await lab.put([document]);
      expect(lab.warnings).toEqual([expect.stringContaining("does not prepend")]);
    }
  });
}

function junosLaws(newLab: () => ResourceLab): void {
  const term = (name: string): string =>
    `/configuration/policy-options/policy-statement[name='p']/term[name='${name}']`;
  const peer = resource("BGPPeer", "peer", { address: "192.0.2.1", peerAs: 64_501, exportPolicy: "p" });
  const prepending = (asn: number): object =>
    policy([{ name: 10, set: { prepend: { asn, count: 2 } }, action: "accept" }], "continue");
  const advertised = (lab: ResourceLab): unknown =>
    evaluateRoute(
      "junos",
      lab.tree(),
      { peer: "192.0.2.1", direction: "export" },
      { prefix: "10.0.0.0/8", protocol: "bgp", path: [1] },
    );

  test("case 324: the local AS comes first, whatever is prepended", async () => {
    const lab = newLab();
    await lab.put([bgp, prepending(64_999), peer]);
    expect(advertised(lab)).toMatchObject({ path: [64_500, 64_999, 64_999, 1] });
    const own = newLab();
    await own.put([bgp, prepending(64_500), peer]);
    expect(own.text()).toContain("as-path-prepend 64500 64500");
    await own.put([prepending(64_999)]);
    expect(advertised(own)).toEqual(advertised(lab));
  });

  test("case 324: an adopted term that prepends another AS stays, with a warning", async () => {
    const lab = newLab();
    await lab.configure({
      [`${term("10")}/then/as-path-prepend`]: "64999 64999",
      [`${term("10")}/then/accept`]: undefined,
    });
    await lab.put([bgp, peer]);
    expect(await operations(lab, prepending(64_999))).toEqual([]);
    expect(lab.warnings).toEqual([expect.stringContaining("puts 64999 before the local AS")]);
  });

  test("case 325: a last term and a prefix-list keep their form", async () => {
    const lab = newLab();
    await lab.configure({
      "/configuration/policy-options/prefix-list[name='l']/prefix-list-item[name='10.0.1.0/24']": undefined,
      [`${term("10")}/from/prefix-list[name='l']`]: undefined,
      [`${term("10")}/then/local-preference/local-preference`]: 200,
      [`${term("10")}/then/accept`]: undefined,
    });
    await lab.configure({ [`${term("rest")}/then/reject`]: undefined });
    expect(await operations(lab, list(hosts(1)), policy([preferring(200)]))).toEqual([]);
    expect(signs(await operations(lab, list(hosts(1, 2)), policy([preferring(300)])))).toBe("+~");
    expect(await operations(lab, policy([preferring(300)], "accept"))).toEqual([
      expect.stringMatching(/^\+.*'rest'\]\/then\/accept$/u),
      expect.stringMatching(/^-.*'rest'\]\/then\/reject$/u),
    ]);
  });
}

function openconfigLaws(newLab: () => ResourceLab): void {
  test("case 325: a statement keeps the leafs that only qualify others", async () => {
    const lab = newLab();
    const prepending = (localPreference: number): object =>
      policy([{ ...matchesList, set: { localPreference, prepend: { asn: 64_500, count: 1 } } }]);
    await lab.put([list(hosts(1)), policy([preferring(200)])]);
    const statement = "/routing-policy/policy-definitions/policy-definition[name='p']/statements/statement[name='10']";
    await lab.configure({
      [`${statement}/conditions/match-prefix-set/config/match-set-options`]: "ANY",
      [`${statement}/actions/bgp-actions/set-as-path-prepend/config/asn`]: 64_500,
    });
    expect(await operations(lab, prepending(200))).toEqual([]);
    expect(await operations(lab, prepending(300))).toEqual([expect.stringMatching(/^~.*set-local-pref$/u)]);
  });
}
