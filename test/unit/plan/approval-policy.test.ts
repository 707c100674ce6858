/** What an approval policy asks of a plan, who counts, and how its file is read. */
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { formatDiagnostic } from "../../../model/diagnostic.ts";
import { approvalPolicyJsonSchema, readApprovalPolicy } from "../../../plan/approval/approval-policy-document.ts";
import {
  type PlanInQuestion,
  forbiddenOn,
  groupsOf,
  onePersonPolicy,
  requirementOf,
} from "../../../plan/approval/approval-policy.ts";
import { type GivenApproval, describeProgress, isNeeded, stillNeeded } from "../../../plan/approval/approvals.ts";
import { IMPACT_CLASSES, type ImpactClass } from "../../../plan/operation.ts";
import { valueOf } from "../../support/results.ts";

const schemaFile = fileURLToPath(new URL("../../../docs/schemas/approval-policy.schema.json", import.meta.url));

const head = `kind: approval-policy
name: site
groups:
  core: [anna, ben, carla]
  security: [anna, dora]
`;
const read = (rest: string) => readApprovalPolicy("policy.yaml", `${head}${rest}`);
const policyOf = (rest: string) => valueOf(read(rest));

/** A change of devices, each with the classes of its operations. */
const changeOf = (devices: Readonly<Record<string, readonly ImpactClass[]>>): PlanInQuestion => ({
  direction: "change",
  devices: Object.entries(devices).map(([name, impact]) => ({ name, impact })),
});

describe("what a policy asks of a plan", () => {
  it("is one approval where no rule applies, by another person unless the policy says otherwise", () => {
    const asked = { policy: "site", approvals: 1, author: "may-not-approve" };
    expect(requirementOf(policyOf(""), changeOf({ r1: ["delete"] }))).toEqual(asked);
    expect(requirementOf(policyOf("author: may-approve"), changeOf({ r1: [] }))).toEqual({
      ...asked,
      author: "may-approve",
    });
    expect(requirementOf(onePersonPolicy("may-approve"), changeOf({ r1: ["management-path"] }))).toEqual({
      policy: "author-may-approve",
      approvals: 1,
      author: "may-approve",
    });
  });

  it("may be to keep the state check, on the devices that a rule names", () => {
    const policy = policyOf("rules: [{ impact: [no-check], devices: [core-*], forbid: true }]");
    const plan = changeOf({ "core-1": ["no-check"], "core-2": ["delete"], "edge-1": ["no-check"] });
    expect(forbiddenOn(policy, plan)).toEqual(["core-1"]);
    expect(read("rules: [{ impact: [delete], forbid: true }]").kind).toBe("error");
    expect(read("rules: [{ forbid: true }]").kind).toBe("error");
  });

  const strict = policyOf(`author: may-approve
rules:
  - { impact: [management-path, whole-device], approvals: 3, groups: { core: 1 } }
  - { impact: [delete], devices: [core-*], groups: { core: 2 }, author: may-not-approve }
  - { direction: [accept], groups: { security: 1 } }
`);
  const asked = (plan: PlanInQuestion): unknown => {
    const { approvals, groups, author } = requirementOf(strict, plan);
    return [approvals, groups, author];
  };

  it("follows what the operations may do, and on which device", () => {
    expect(asked(changeOf({ "core-1": ["ordinary"] }))).toEqual([1, undefined, "may-approve"]);
    expect(asked(changeOf({ "edge-1": ["delete", "whole-device"] }))).toEqual([3, { core: 1 }, "may-approve"]);
    expect(asked(changeOf({ "core-1": ["delete"] }))).toEqual([2, { core: 2 }, "may-not-approve"]);
    // Nothing is deleted on a core device here.
    expect(asked(changeOf({ "core-1": ["ordinary"], "edge-1": ["delete"] }))).toEqual([1, undefined, "may-approve"]);
  });

  it("is the strictest of all rules that apply, wherever in the plan they do", () => {
    expect(asked(changeOf({ "core-1": ["delete"], "edge-1": ["management-path"] }))).toEqual([
      3,
      { core: 2 },
      "may-not-approve",
    ]);
    expect(asked({ direction: "accept", devices: [{ name: "core-1", impact: [] }] })).toEqual([
      1,
      { security: 1 },
      "may-approve",
    ]);
  });

  it.each([
    ["site=fra", 2],
    ["site in (ams,fra),role!=spine", 2],
    ["r*,site=ams", 1],
    ["r.1", 1],
  ])("case 190: the selector %s asks for %i approvals", (selector, approvals) => {
    const policy = policyOf(`rules: [{ devices: ["${selector}"], approvals: 2 }]`);
    const devices = [{ name: "r1", labels: { site: "fra", role: "leaf" }, impact: [] }];
    expect(requirementOf(policy, { direction: "change", devices }).approvals).toBe(approvals);
  });

  it.each(["site in (fra", "=fra", "r1,site=fra", "r:1"])(
    "case 190: the invalid selector %s is refused with its line",
    (selector) => {
      const result = read(`rules:\n  - { devices: ["${selector}"], approvals: 2 }`);
      expect(result.kind === "error" && result.diagnostics.map(formatDiagnostic).join()).toMatch(
        /policy.yaml:7:.*invalid selector/su,
      );
    },
  );

  it.each([
    ["core-*", "core-1", "yes"],
    ["core-*", "hardcore-1", "no"],
    ["*-lab", "r1-lab", "yes"],
    ["a*b*c", "a1b2c", "yes"],
    ["a*b*c", "acb", "no"],
    ["r.1", "r.1", "yes"],
    ["r.1", "rx1", "no"],
    ["r1", "r10", "no"],
  ])("the pattern %s takes device %s: %s", (pattern, name, taken) => {
    const policy = policyOf(`rules: [{ devices: ["${pattern}"], approvals: 2 }]`);
    expect(requirementOf(policy, changeOf({ [name]: [] })).approvals).toBe(taken === "yes" ? 2 : 1);
  });

  it("never gets less by one more device or operation", async () => {
    const impact = fc.uniqueArray(fc.constantFrom(...IMPACT_CLASSES));
    const plan = fc.dictionary(fc.constantFrom("core-1", "core-2", "edge-1"), impact);
    await fc.assert(
      fc.property(plan, plan, (one, two) => {
        const less = requirementOf(strict, changeOf(one));
        const more = requirementOf(strict, {
          direction: "change",
          devices: [...changeOf(one).devices, ...changeOf(two).devices],
        });
        expect(more.approvals).toBeGreaterThanOrEqual(less.approvals);
        for (const [group, count] of Object.entries(less.groups ?? {}))
          expect(more.groups?.[group]).toBeGreaterThanOrEqual(count);
        if (less.author === "may-not-approve") expect(more.author).toBe("may-not-approve");
      }),
    );
  });
});

describe("several approvals", () => {
  const policy = policyOf("");
  const by = (...people: readonly string[]): readonly GivenApproval[] =>
    people.map((approver) => ({ approver, groups: groupsOf(policy, approver) }));
  const [mallory, anna, ben, dora] = by("mallory", "anna", "ben", "dora") as [
    GivenApproval,
    GivenApproval,
    GivenApproval,
    GivenApproval,
  ];

  it("say who is still needed", () => {
    const needs = { approvals: 3, groups: { core: 1, security: 1 } };
    const progress = (...people: readonly string[]): string => describeProgress(needs, by(...people));
    expect(progress()).toBe("3 approvals: 1 of group core, 1 of group security");
    expect(progress("ben")).toBe("1 of 3 approvals (ben); still needed: 1 of group security, 1 by anybody");
    expect(progress("ben", "mallory")).toBe("2 of 3 approvals (ben, mallory); still needed: 1 of group security");
    expect(progress("ben", "mallory", "dora")).toBe("3 of 3 approvals (ben, mallory, dora)");
    expect(describeProgress({ approvals: 1 }, [])).toBe("1 approval");
  });

  it("of people who are in no group count only where anybody does", () => {
    expect(isNeeded({ approvals: 1, groups: { core: 1 } }, [], mallory)).toBe(false);
    expect(isNeeded({ approvals: 2, groups: { core: 1 } }, [], mallory)).toBe(true);
    expect(isNeeded({ approvals: 2, groups: { core: 1 } }, [mallory], dora)).toBe(false);
  });

  it("count a person once, for the group that needs them: who is in two makes room for who is in one", () => {
    const needs = { approvals: 2, groups: { core: 1, security: 1 } };
    expect(stillNeeded(needs, [anna]).approvals).toBe(1);
    expect(stillNeeded(needs, [anna, ben])).toEqual({ approvals: 0, groups: {} });
    expect(stillNeeded(needs, [anna, dora])).toEqual({ approvals: 0, groups: {} });
    expect(isNeeded(needs, [ben], { ...ben, approver: "carla" })).toBe(false);
  });

  it("are enough exactly when each person can stand for one of the places", async () => {
    const person = fc.uniqueArray(fc.constantFrom("a", "b", "c"));
    const groups = fc.dictionary(fc.constantFrom("a", "b", "c"), fc.integer({ min: 1, max: 2 }));
    await fc.assert(
      fc.property(groups, fc.nat(2), fc.array(person, { maxLength: 6 }), (wanted, anybody, people) => {
        const places = Object.entries(wanted).flatMap(([group, count]) => Array.from({ length: count }, () => group));
        const approvals = Math.max(1, places.length + anybody);
        const given = people.map((each, index) => ({ approver: String(index), groups: each }));
        const met = stillNeeded({ approvals, groups: wanted }, given).approvals === 0;
        expect(met).toBe(given.length >= approvals && canStand(places, people));
      }),
    );
  });
});

/** Tries every way to give the places to people. */
function canStand(places: readonly string[], people: readonly (readonly string[])[]): boolean {
  const [place, ...rest] = places;
  if (place === undefined) return true;
  return people.some(
    (person, index) =>
      person.includes(place) && canStand(rest, [...people.slice(0, index), ...people.slice(index + 1)]),
  );
}

describe("the file of a policy", () => {
  const errors = (rest: string): readonly string[] => {
    const result = read(rest);
    return result.kind === "ok" ? [] : result.diagnostics.map((each) => formatDiagnostic(each).replace(/ \[.*/u, ""));
  };

  it("names every field that is wrong, with file, line and column", () => {
    expect(
      errors(`author: nobody
rules:
  - { impact: [fatal], approvals: 0 }
  - { devices: [r1] }
  - { approvals: 1, reviewers: 2 }`),
    ).toEqual([
      expect.stringMatching(/^policy\.yaml:6:9, \/author: /),
      expect.stringMatching(/^policy\.yaml:8:16, \/rules\/0\/impact\/0: /),
      expect.stringMatching(/^policy\.yaml:8:35, \/rules\/0\/approvals: /),
      expect.stringMatching(/^policy\.yaml:9:5, \/rules\/1: a rule must set approvals, groups, owners or author/),
      expect.stringMatching(/^policy\.yaml:10:5, \/rules\/2: .*reviewers/),
    ]);
  });

  it("refuses a group that is not there, and somebody who stands in one twice", () => {
    for (const group of ["noc", "constructor"])
      expect(errors(`rules: [{ groups: { ${group}: 1 } }]`)).toEqual([
        expect.stringContaining(`, /rules/0/groups/${group}: there is no group ${group}`),
      ]);
    expect(readApprovalPolicy("p", "kind: approval-policy\nname: p\ngroups: { a: [x, x] }\n").kind).toBe("error");
  });

  it("refuses what its groups can never meet, at the rule that makes it so", () => {
    expect(errors("rules:\n  - { groups: { security: 3 } }")).toEqual([
      "policy.yaml:7:7, /rules/0/groups: this rule cannot be satisfied: the groups lack 1 of group security, and each person counts once",
    ]);
    const four = "rules:\n  - { groups: { core: 3 } }\n  - { impact: [delete], groups: { security: 2 } }";
    expect(errors(four)).toEqual([
      expect.stringMatching(
        /^policy\.yaml:8:\d+, .*cannot be satisfied with the rules before it: the groups lack 1 of/,
      ),
    ]);
    // No plan has both directions.
    const apart = four
      .replace("groups: { core", "direction: [accept], groups: { core")
      .replace("impact: [delete]", "direction: [change]");
    expect(errors(apart)).toEqual([]);
  });

  it("is described by the JSON Schema in docs/schemas", () => {
    const schema = approvalPolicyJsonSchema();
    if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(schemaFile, `${JSON.stringify(schema, null, 2)}\n`);
    expect(JSON.parse(readFileSync(schemaFile, "utf8"))).toEqual(schema);
  });

  it("has an example that can be read", () => {
    const folder = new URL("../../../examples/policies/", import.meta.url);
    const texts = readdirSync(folder).map((file) => readFileSync(new URL(file, folder), "utf8"));
    const policies = texts.filter((text) => text.includes("kind: approval-policy"));
    expect(policies.map((text) => readApprovalPolicy("example", text).kind)).toEqual(["ok"]);
  });
});
