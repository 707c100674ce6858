import { expect, test } from "vitest";
import { parse } from "yaml";
import { SMALL_MODULES } from "../../../../bench/plan/small-modules.ts";
import { compileYang } from "../../../../model/yang/compile-yang.ts";
import { notInvertible } from "../../../../services/discovery/definition/definition-candidates.ts";
import { readSubmission } from "../../../../services/documents/documents.ts";
import { ResourceLab, resource } from "../../../support/resources/lab.ts";
import { valueOf } from "../../../support/results.ts";

const schema = valueOf(compileYang(SMALL_MODULES, { implement: "all", features: "all" }));
const PORTS = "/openconfig-interfaces:interfaces/interface";
const port = (name: string, leaf = ""): string => `${PORTS}[name='${name}']${leaf && `/config/${leaf}`}`;
const INTEGER = { type: "integer" };

function definition(properties: object, content: object, required = Object.keys(properties)): string {
  const parameters = { type: "object", required, properties };
  return JSON.stringify({ kind: "definition", name: "d", version: "2", parameters, ...content });
}

async function device(): Promise<ResourceLab> {
  const lab = new ResourceLab(schema);
  await lab.put([
    resource("Interface", "a", { name: "eth1", mtu: 9000, description: "r1 to 17" }),
    resource("Interface", "b", { name: "eth2", mtu: 9000 }),
    resource("Interface", "c", { name: "eth3", mtu: 1500, description: "r1 to core" }),
    resource("BGP", "bgp", { asn: 65001 }),
    resource("BGPPeer", "peer", { address: "10.0.0.0", peerAs: 65002, password: { secretRef: "env:HIDDEN" } }),
  ]);
  lab.forgetServices();
  return lab;
}

async function discover(text: string, lab?: ResourceLab) {
  const { proved, skipped } = await (lab ?? (await device())).discover({ definition: text });
  return { found: proved.map(({ body }) => (parse(body) as { parameters: unknown }).parameters), skipped };
}

test.each([
  [
    "keys and values, typed by the parameters' schema",
    definition(
      { port: {}, peer: { type: "string" }, mtu: INTEGER },
      {
        rules: [
          { path: port("${params.port}", "mtu"), value: "${params.mtu}" },
          { path: port("${params.port}", "description"), value: "${device} to ${params.peer}" },
        ],
      },
    ),
    [
      { port: "eth1", peer: "17", mtu: 9000 },
      { port: "eth3", peer: "core", mtu: 1500 },
    ],
  ],
  [
    "a literal in a subtree selects entries",
    definition({ n: INTEGER }, { rules: [{ path: port("eth${params.n}"), value: { config: { mtu: 9000 } } }] }),
    [{ n: 1 }, { n: 2 }],
  ],
  [
    "a loop collects the entries that agree in the other parameters",
    definition(
      { ports: { type: "array" }, mtu: INTEGER },
      { rules: [{ path: port("${each}", "mtu"), for: "each in params.ports", value: "${params.mtu}" }] },
    ),
    [
      { ports: ["eth1", "eth2"], mtu: 9000 },
      { ports: ["eth3"], mtu: 1500 },
    ],
  ],
  [
    "a rule with a condition gives an optional member",
    definition(
      { ports: { type: "array" } },
      {
        rules: [
          { path: port("${p.name}", "mtu"), for: "p in params.ports", value: 9000 },
          { path: port("${p.name}", "description"), for: "p in params.ports", when: "has(p.text)", value: "${p.text}" },
        ],
      },
    ),
    [{ ports: [{ name: "eth1", text: "r1 to 17" }, { name: "eth2" }] }],
  ],
  [
    "the specs of resources, with a secret",
    definition(
      { asn: INTEGER, peer: {}, as: INTEGER, key: {} },
      {
        resources: [
          { kind: "BGP", spec: { asn: "${params.asn}" } },
          { kind: "BGPPeer", spec: { address: "${params.peer}", peerAs: "${params.as}", password: "${params.key}" } },
        ],
      },
    ),
    [{ asn: 65001, peer: "10.0.0.0", as: 65002, key: { secretRef: "existing" } }],
  ],
  [
    "nothing where no rule matches",
    definition({ p: {} }, { rules: [{ path: port("${params.p}", "mtu"), value: 68 }] }),
    [],
  ],
])("finds %s", async (_title, text, found) => {
  expect(await discover(text)).toEqual({ found, skipped: [] });
});

test.each([
  ["rules", { rules: [{ path: port("${params.p}", "mtu"), value: 1500 }] }, "delete-object"],
  ["resources", { resources: [{ kind: "Interface", spec: { name: "${params.p}", mtu: 1500 } }] }, undefined],
])("only a service of rules deletes what it adopted: a template with %s", async (_title, content, onRemove) => {
  const { proved } = await (await device()).discover({ definition: definition({ p: {} }, content) });
  expect(proved.map(({ body }) => (parse(body) as { onRemove?: string }).onRemove)).toEqual([onRemove]);
});

test("a computed value is left to the proof", async () => {
  const rules = [{ path: port("eth${params.n}", "mtu"), value: "${params.n * 4500}" }];
  const { found, skipped } = await discover(definition({ n: INTEGER }, { rules }));
  expect(found).toEqual([{ n: 2 }]);
  expect(skipped).toMatchObject([
    { name: "3", reason: "refused" },
    { name: "1", reason: "differs", differences: [{ before: "9000", after: "4500" }] },
  ]);
});

test("an instance that exists is listed as owned", async () => {
  const text = definition({ p: {} }, { rules: [{ path: port("${params.p}", "mtu"), value: 9000 }] });
  const lab = await device();
  await lab.put(`${text}\n---\n{ kind: service, name: one, definition: d, targets: [r1], parameters: { p: eth1 } }`);
  expect(await discover(text, lab)).toMatchObject({
    found: [{ p: "eth2" }],
    skipped: [{ name: "eth1", reason: "owned" }],
  });
});

test.each([
  [
    [
      { path: port("${params.a}", "mtu"), value: 9000 },
      { path: port("${params.b}"), relation: "depends" },
    ],
    "no rule shows which values of a go with which of b",
  ],
  [[{ path: port("${params.a}"), value: "${params.b}" }], "parameter b is a whole subtree"],
  [[{ path: port("${params.a}", "speed"), value: "${params.b}" }], "speed"],
  [
    [
      {
        path: "/network-instances/network-instance[name='${params.c}']/protocols/protocol[identifier='${params.d}'][name='${params.e}']/bgp/neighbors/neighbor[neighbor-address='${params.a}']/config/auth-password",
        value: "${params.b}",
      },
    ],
    "sets the secret",
  ],
])("says why it finds no instance: %#", async (rules, message) => {
  const { found, skipped } = await discover(definition({ a: {}, b: {}, c: {}, d: {}, e: {} }, { rules }, ["a", "b"]));
  expect(found).toEqual([]);
  expect(skipped.map((each) => each.message)).toEqual([expect.stringContaining(message)]);
});

test("a parameter that only expressions use cannot be found", async () => {
  const rules = [{ path: port("${params.p}", "mtu"), value: "${params.jumbo ? 9000 : 1500}" }];
  const properties = { p: {}, jumbo: { type: "boolean", default: false } };
  const [required] = valueOf(readSubmission([{ name: "d", text: definition(properties, { rules }) }])).definitions;
  expect(notInvertible(required!)).toContain("required parameter jumbo is not a plain key or value");
  const { found, skipped } = await discover(definition(properties, { rules }, ["p"]));
  expect(found).toEqual([{ p: "eth3" }]);
  expect(skipped[0]?.message).toContain("parameter jumbo");
});
