/** Conditions on nodes in plans: what a device deletes by itself is shown, what it would refuse is not sent (RFC 7950, 8.2 and 8.3.1). */
import { describe, expect, it } from "vitest";
import { dataFromJsonText } from "../../../codec/json/data-from-json.ts";
import { dataToJson } from "../../../codec/json/data-to-json.ts";
import { formatJson } from "../../../codec/json/json-value.ts";
import type { DataTree } from "../../../model/tree.ts";
import type { ValidationPolicy } from "../../../model/validation/policy.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { classifyOperations } from "../../../plan/impact.ts";
import { operationToDocument } from "../../../plan/documents/operation-json.ts";
import { WhenRules } from "../../../plan/compare/when-rules.ts";
import { valueOf } from "../../support/results.ts";
import { compiled, yangModule } from "../model/yang-fixture.ts";
import { noImpactRules } from "../../support/no-impact-rules.ts";

const schema = compiled([
  yangModule(
    "m",
    `leaf mode { type string; }
     leaf other { type string; }
     leaf speed { when "../mode = 'fast'"; type uint8; default 9; }
     container far { leaf limit { when "../../speed > 1"; type uint8; } leaf note { type string; } }
     list port { key id; leaf id { type uint8; } leaf kind { type string; }
       leaf-list tag { when "../kind = 'tagged'"; type uint8; } leaf plain { type uint8; } }
     leaf never { when "false()"; type uint8; }`,
  ),
]);

function tree(content: object): DataTree {
  const options = { unknown: "error", nodes: "config", defaultsMode: "explicit", source: "test" } as const;
  const members = Object.fromEntries(Object.entries(content).map(([name, value]) => [`m:${name}`, value as unknown]));
  return valueOf(dataFromJsonText(schema, JSON.stringify(members), options));
}

/** The plan from what the device has to what is desired, and the state that the device is expected to show. */
function plan(desired: object, device: object, policy?: ValidationPolicy): object {
  const observed = tree(device);
  const rules = new WhenRules(observed, policy);
  const possible = rules.possible(tree(desired));
  const made = rules.withDeletes(compare(possible.tree, observed, { defaultsMode: "explicit" }).operations);
  const text = formatJson(valueOf(dataToJson(applyOperations(observed, made))), { layout: "compact" });
  return {
    operations: classifyOperations(made, noImpactRules).map((operation) => {
      const { op, path, implied = [], impact } = operationToDocument(operation);
      return [`${op} ${path}`, ...implied.map((each) => `goes ${each.path}`), impact].join(", ");
    }),
    findings: possible.findings,
    expected: JSON.parse(text.replaceAll('"m:', '"')) as unknown,
  };
}

describe("what a device deletes by itself", () => {
  it("is shown at the operation that makes its condition false, with all that depends on it, and is not expected afterwards", () => {
    const device = { mode: "fast", speed: 5, far: { limit: 3 }, other: "a" };
    expect(plan({ ...device, mode: "slow", other: "b" }, device)).toEqual({
      operations: ["replace /m:mode, goes /m:far/limit, goes /m:speed, delete", "replace /m:other, ordinary"],
      findings: [],
      expected: { mode: "slow", other: "b" },
    });
  });

  it("is shown at a delete, and at the nearest operation of several like it", () => {
    expect(plan({ speed: 5 }, { mode: "fast", speed: 5 })).toMatchObject({
      operations: ["delete /m:mode, goes /m:speed, delete"],
      expected: {},
    });
    const ports = (kind: string) => ({ port: [1, 2].map((id) => ({ id, kind, tag: [7], plain: 1 })) });
    expect(plan(ports("x"), ports("tagged"))).toMatchObject({
      operations: [
        "replace /m:port[id='1']/kind, goes /m:port[id='1']/tag[.='7'], delete",
        "replace /m:port[id='2']/kind, goes /m:port[id='2']/tag[.='7'], delete",
      ],
      expected: { port: [1, 2].map((id) => ({ id, kind: "x", plain: 1 })) },
    });
  });
});

describe("what a device would refuse", () => {
  const notSent = { kind: "when-false", path: "/m:speed", when: "../mode = 'fast'" };

  it("is not sent and does not come back: desired state has a node whose condition is false there", () => {
    expect(plan({ mode: "slow", speed: 5 }, { mode: "slow" })).toEqual({
      operations: [],
      findings: [notSent],
      expected: { mode: "slow" },
    });
  });

  it("is left as it is where the same plan makes the condition false", () => {
    expect(plan({ mode: "slow", speed: 7 }, { mode: "fast", speed: 5 })).toEqual({
      operations: ["replace /m:mode, goes /m:speed, delete"],
      findings: [notSent],
      expected: { mode: "slow" },
    });
  });

  it("comes as soon as the condition holds", () => {
    expect(plan({ mode: "fast", speed: 5 }, { mode: "slow" })).toMatchObject({
      operations: ["replace /m:mode, ordinary", "create /m:speed, ordinary"],
      findings: [],
    });
  });

  it("takes a new entry without the part that has a false condition", () => {
    expect(plan({ port: [{ id: 1, kind: "x", tag: [7] }] }, {})).toMatchObject({
      operations: ["create /m:port[id='1'], ordinary"],
      findings: [{ kind: "when-false", path: "/m:port[id='1']/tag[.='7']" }],
      expected: { port: [{ id: 1, kind: "x" }] },
    });
  });
});

describe("conditions that nobody minds", () => {
  it("are those that the device breaks already", () => {
    const device = { mode: "slow", never: 1 };
    expect(plan({ mode: "fast", never: 2 }, device)).toEqual({
      operations: ["replace /m:mode, ordinary", "replace /m:never, ordinary"],
      findings: [],
      expected: { mode: "fast", never: 2 },
    });
  });

  it("are those that the validation policy exempts or ignores", () => {
    const rules = [{ codes: ["when-false"], schemaPaths: ["/m:never"], severity: "ignore" as const }];
    const policy = { name: "site", rules, exemptions: [] };
    expect(plan({ never: 1 }, {}, policy)).toMatchObject({ operations: ["create /m:never, ordinary"], findings: [] });
    expect(plan({ never: 1 }, {})).toMatchObject({ operations: [], findings: [{ path: "/m:never" }] });
  });
});
