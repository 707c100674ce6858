import { describe, expect, it } from "vitest";
import type { InstancePath } from "../../../model/path.ts";
import { parseInstancePath } from "../../../model/paths/parse-path.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { attributeOperations, causeText } from "../../../plan/attribute.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { type ImpactRules, classifyOperations, countImpact } from "../../../plan/impact.ts";
import type { OperationCause } from "../../../plan/operation.ts";
import { emptyTree } from "../../../model/tree.ts";
import { jsonTree } from "../../support/json-tree.ts";
import { valueOf } from "../../support/results.ts";
import { explicit, net, operationsFor, schema } from "./plan-model.ts";
import { noImpactRules } from "../../support/no-impact-rules.ts";

const at = (path: string): InstancePath => valueOf(parseInstancePath(schema, `/plan-net:net/${path}`)).path;

function classes(desired: object, observed: object, rules: Partial<ImpactRules> = {}): readonly string[] {
  return classifyOperations(operationsFor(desired, observed), { ...noImpactRules, ...rules }).map(
    ({ impact }) => impact,
  );
}

describe("impact", () => {
  const one = {
    interface: [
      { name: "e0", mtu: 1400 },
      { name: "e1", mtu: 1400 },
    ],
  };

  it("is ordinary, or delete where anything goes", () => {
    expect(classes({ hostname: "b" }, { hostname: "a" })).toEqual(["ordinary"]);
    expect(classes({}, { hostname: "a" })).toEqual(["delete"]);
    expect(classes({ size: 5 }, { seconds: 60 })).toEqual(["delete"]);
  });

  it("is management-path at, below and above the way that Tenure comes in", () => {
    const rules = { managementPaths: [at("interface[name='e0']")] };
    expect(
      classes(
        {
          interface: [
            { name: "e0", mtu: 9000 },
            { name: "e1", mtu: 9000 },
          ],
        },
        one,
        rules,
      ),
    ).toEqual(["management-path", "ordinary"]);
    expect(classes({}, one, rules)).toEqual(["management-path", "delete"]);
    const deep = { managementPaths: [at("interface[name='e0']/address[.='10.0.0.1']")] };
    expect(classes({ interface: [{ name: "e1", mtu: 1400 }] }, one, deep)).toEqual(["management-path"]);
    expect(classes({ size: 5 }, { seconds: 60 }, { managementPaths: [at("seconds")] })).toEqual(["management-path"]);
  });

  it("follows the schema paths of the profile, in subtrees too, strongest first", () => {
    const reset = { sessionReset: new Set(["/plan-net:net/plan-net:interface/plan-net:vrf"]) };
    const entry = { interface: [{ name: "e0", vrf: "a" }] };
    expect(classes(entry, {}, reset)).toEqual(["session-reset"]);
    expect(classes({}, entry, reset)).toEqual(["session-reset"]);
    expect(classes({ interface: [{ name: "e0" }] }, {}, reset)).toEqual(["ordinary"]);
    const whole = { ...reset, wholeDevice: new Set(["/plan-net:net/plan-net:hostname"]) };
    expect(classes({ hostname: "r" }, {}, whole)).toEqual(["whole-device"]);
    expect(
      countImpact(classifyOperations(operationsFor({ ...entry, hostname: "r" }, {}), { ...noImpactRules, ...whole })),
    ).toEqual([
      { impact: "whole-device", count: 1 },
      { impact: "session-reset", count: 1 },
    ]);
  });

  it("counts the move of an entry by where it stands, not by what it holds", () => {
    const rules = (...names: readonly string[]): object => ({ rule: names.map((name) => ({ name, action: "drop" })) });
    const moved = (given: Partial<ImpactRules>): readonly string[] => classes(rules("b", "a"), rules("a", "b"), given);
    expect(moved({})).toEqual(["ordinary"]);
    expect(moved({ managementPaths: [at("rule[name='a']")] })).toEqual(["management-path"]);
    expect(moved({ managementPaths: [at("rule[name='c']")] })).toEqual(["ordinary"]);
    expect(moved({ sessionReset: new Set(["/plan-net:net/plan-net:rule"]) })).toEqual(["session-reset"]);
    expect(moved({ sessionReset: new Set(["/plan-net:net/plan-net:rule/plan-net:action"]) })).toEqual(["ordinary"]);
  });

  it("counts what goes by itself like what is deleted, and a parent for all that goes with it", () => {
    const burst = { size: 5, queue: { depth: 3 } };
    const depth = "/plan-net:net/plan-net:queue/plan-net:depth";
    expect(classes({ seconds: 60 }, burst, { wholeDevice: new Set([depth]) })).toEqual(["whole-device"]);
    expect(classes({ seconds: 60 }, burst, { managementPaths: [at("queue/depth")] })).toEqual(["management-path"]);
    const entry = { interface: [{ name: "e0", ipv4: { forwarding: true } }] };
    const forwarding = "/plan-net:net/plan-net:interface/plan-net:ipv4/plan-net:forwarding";
    expect(classes({}, entry, { sessionReset: new Set([forwarding]) })).toEqual(["session-reset"]);
    expect(classes({}, entry, { managementPaths: [at("interface[name='e0']/ipv4")] })).toEqual(["management-path"]);
  });

  it("is whole-device where a container at the top goes as a whole, not where one entry or value there does", () => {
    const top = valueOf(
      compileYang(
        [
          {
            name: "top",
            text: `module top { yang-version 1.1; namespace "urn:t:top"; prefix t;
              container routing { presence "It routes."; leaf id { type string; } }
              list port { key "name"; leaf name { type string; } }
              leaf-list dns { type string; } }`,
          },
        ],
        { implement: "all", features: "all" },
      ),
    );
    const json = { "top:routing": { id: "1" }, "top:port": [{ name: "p" }], "top:dns": ["192.0.2.53"] };
    const observed = jsonTree(top, json);
    const { operations } = compare(emptyTree(top), observed, explicit);
    expect(classifyOperations(operations, noImpactRules).map(({ path, impact }) => [path[0]?.name, impact])).toEqual([
      ["routing", "whole-device"],
      ["port", "delete"],
      ["dns", "delete"],
    ]);
  });

  it("leaves a device that lost everything to be read from its deletes", () => {
    const { operations } = compare(emptyTree(schema), net(one), explicit);
    expect(operations.map(({ impact }) => impact)).toEqual(["delete", "delete"]);
  });
});

describe("causes", () => {
  const web: OperationCause = { kind: "service-put", service: "web" };
  const old: OperationCause = { kind: "service-remove", service: "old" };
  const causesOf = (
    desired: object,
    observed: object,
    attributions: readonly [string, OperationCause][],
  ): readonly string[] =>
    attributeOperations(
      operationsFor(desired, observed),
      attributions.map(([path, cause]) => ({ path: at(path), cause })),
      { kind: "drift" },
    ).map(({ causes }) => causes.map(causeText).join(", "));

  it("come from the path itself, from what the operation carries, from the subtree it belongs to, or are drift", () => {
    const created = { interface: [{ name: "e0", mtu: 9000, description: "x" }] };
    expect(
      causesOf(created, {}, [
        ["interface[name='e0']/mtu", web],
        ["interface[name='e0']/description", old],
        ["interface[name='e0']", web],
      ]),
    ).toEqual(["removal of service old, service web"]);
    const existing = { interface: [{ name: "e0", description: "y" }] };
    expect(causesOf({ interface: [{ name: "e0" }] }, existing, [["interface[name='e0']", old]])).toEqual([
      "removal of service old",
    ]);
    expect(causesOf({ hostname: "b" }, { hostname: "a" }, [["interface[name='e0']", web]])).toEqual(["drift"]);
  });
});
