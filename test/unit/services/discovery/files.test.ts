import * as fc from "fast-check";
import { expect, test } from "vitest";
import { readYaml, roundedData } from "../../../../codec/yaml/read-yaml.ts";
import { fieldText } from "../../../../services/discovery/document-text.ts";
import { type DeviceFindings, mergeFindings } from "../../../../services/discovery/merge-findings.ts";
import { servicesIn, withoutShared } from "../../../../services/discovery/shared-services.ts";
import { readSubmission } from "../../../../services/documents/documents.ts";
import { valueOf } from "../../../support/results.ts";

function device(name: string, ...specs: readonly { readonly name: string; readonly mtu?: number }[]): DeviceFindings {
  const head = "kind: Interface\n";
  const proved = specs.map((spec) => ({
    kind: "Interface",
    name: spec.name,
    head,
    body: fieldText("spec", spec),
    nodes: 10,
  }));
  return {
    device: name,
    proved,
    skipped: [{ kind: "ACL", name: "edge", reason: "unread", message: "has a time range" }],
  };
}

const fleet = [
  device("r1", { name: "eth0" }, { name: "eth1", mtu: 9000 }),
  device("r2", { name: "eth0" }, { name: "eth1", mtu: 1500 }),
  device("10", { name: "eth0" }, { name: "eth1", mtu: 1500 }),
];

test("equal specs and equal reasons are merged, in whatever order the devices come", () => {
  const merged = mergeFindings(fleet, ["interface-eth0"], { sharePorts: true });
  expect(merged.files.flatMap(({ services }) => services.map(({ service, targets }) => [service, ...targets]))).toEqual(
    [
      ["interface-eth1-r1", "r1"],
      ["interface-eth0-2", "10", "r1", "r2"],
      ["interface-eth1", "10", "r2"],
    ],
  );
  expect(merged.skipped).toMatchObject([{ name: "edge", devices: ["10", "r1", "r2"] }]);
  expect(mergeFindings(fleet.toReversed(), ["interface-eth0"], { sharePorts: true })).toEqual(merged);
});

test("ports stay in the file of their device (case 372)", () => {
  const { files } = mergeFindings([...fleet, device("a.test", { name: "eth0" })], []);
  expect(files.map(({ path }) => path)).toEqual(["10", "a_test", "r1", "r2"].map((name) => `devices/${name}.yaml`));
  expect(files[2]?.services.map(({ service }) => service)).toEqual(["interface-eth0-r1", "interface-eth1-r1"]);
});

test.each([
  [{ role: "edge", site: "fra" }, "role=access", "interface-eth1-access"],
  [{ role: "access", site: "fra" }, "role=access,site=Den Haag", "interface-eth1-access-den-haag"],
  [{ role: "access", site: "Den Haag" }, undefined, "interface-eth1"],
])("beside a device with %j that was not searched, the selector is %s", (other, selector, service) => {
  const labels = { site: "Den Haag", role: "access" };
  const inventory = [
    { name: "r1", labels: { ...labels, role: "edge" } },
    { name: "r2", labels },
    { name: "10", labels },
    { name: "new", labels: other },
  ];
  for (const selectors of [false, true]) {
    const { text = "", services = [] } =
      mergeFindings(fleet, [], { inventory, selectors, sharePorts: true }).files[1] ?? {};
    expect([services[1]?.service, services[1]?.selector]).toEqual([service, selector]);
    expect(text).toContain(selector ?? "r2");
    const targets = valueOf(readSubmission([{ name: "shared", text }])).instances[1]?.targets.map(({ name }) => name);
    expect(targets).toEqual(selectors && selector ? [selector] : ["10", "r2"]);
  }
});

test("a later discovery refers to equal shared services, and continues adopted files", () => {
  const text = `{ kind: Interface, name: a, targets: [old], spec: { name: eth0 } }
---
{ kind: Interface, name: b, targets: ["r*"], spec: { name: eth0 } }
---
{ spec: { mtu: 1500, name: eth1 }, kind: Interface, name: c, targets: { selector: { role: leaf } } }`;
  const inventory = [{ name: "r2", labels: { role: "leaf" } }];
  const { findings, matches } = withoutShared(fleet, servicesIn("ports.yaml", text), inventory);
  expect(matches).toMatchObject([
    { service: "b", devices: ["r1", "r2"], untargeted: [] },
    { service: "c", devices: ["r2", "10"], untargeted: ["10"] },
    { service: "a", devices: ["10"], untargeted: ["10"] },
  ]);
  expect(mergeFindings(findings, [], { isAdopted: (path) => path === "devices/r1.yaml" }).files).toMatchObject([
    { path: "devices/r1.2.yaml", services: [{ service: "interface-eth1-r1" }] },
  ]);
});

test("names are valid and distinct whatever devices and objects are called", () => {
  const names = ["a/1", "a.1", "A-1", "../..", "x".repeat(200), `${"x".repeat(200)}y`, `${"x".repeat(21)}/z`];
  const specs = names.map((name) => ({ name }));
  const { files } = mergeFindings([device("R_".repeat(30), ...specs)], []);
  expect(files.map(({ path }) => path)).toEqual([`devices/${"r_".repeat(30)}.yaml`]);
  expect(valueOf(readSubmission(files.map(({ path, text }) => ({ name: path, text })))).instances).toHaveLength(7);
});

test.each([
  [{ documents: 2 }, ["part-1/devices/r1.yaml", "part-1/shared/interface.yaml", "part-2/shared/interface.yaml"]],
  [{ characters: 200 }, ["part-1/devices/r1.yaml", "part-1/shared/interface.yaml", "part-2/shared/interface.yaml"]],
  [
    { nodes: 20 },
    [
      "part-1/devices/r1.yaml",
      "part-1/devices/r2.yaml",
      "part-2/shared/interface.yaml",
      "part-3/shared/interface.yaml",
    ],
  ],
  [{ fileCharacters: 100 }, ["devices/r1.yaml", "shared/interface.yaml", "shared/interface.2.yaml"]],
])("the limit %j splits the output", (limit, paths) => {
  const limits = { documents: 99, characters: 9999, nodes: 999, fileCharacters: 9999, ...limit };
  const { files } = mergeFindings(fleet, [], { limits, sharePorts: true });
  expect(files.map(({ path }) => path)).toEqual(paths);
  expect(files.flatMap(({ services }) => services.flatMap(({ targets }) => targets))).toHaveLength(6);
});

test("any data reads back from its YAML", async () => {
  const text = fc.oneof(
    fc.string({ unit: "binary" }),
    fc.string({ size: "medium" }),
    fc.constantFrom(
      "1.10",
      "007",
      "1e3",
      "0x10",
      "null",
      "~",
      "No",
      "65000:1",
      "::1",
      "a: b",
      "- a",
      "1-2",
      "10.0.0.1",
    ),
  );
  const { data } = fc.letrec((tie) => ({
    data: fc.oneof(
      { maxDepth: 3 },
      fc.oneof(text, fc.integer(), fc.boolean()),
      fc.array(tie("data")),
      fc.dictionary(fc.constantFrom("a", "b c", "on", "1"), tie("data"), { noNullPrototype: true }),
    ),
  }));
  await fc.assert(
    fc.property(data, (spec) => {
      expect(valueOf(readYaml("x", fieldText("spec", spec))).map(roundedData)).toEqual([{ spec }]);
    }),
  );
});

test("any lines read back from their block, and each has a row", async () => {
  const line = fc.constantFrom("", " ", "  pass", "end ", "# note", "---", "\tx", "a\r", 'b: "c"', "d\\", "- e");
  await fc.assert(
    fc.property(fc.array(line, { minLength: 2, maxLength: 5 }), (lines) => {
      const text = lines.join("\n");
      const spec = { first: text, list: [text, { text, next: 1 }, [text]], last: text };
      expect(valueOf(readYaml("x", fieldText("spec", spec))).map(roundedData)).toEqual([{ spec }]);
      const written = fieldText("spec", { text });
      expect(written.split("\n").length).toBeGreaterThan(lines.length);
      expect(written).not.toMatch(/ $/mu);
    }),
    { numRuns: 500 },
  );
});

test("a value with several lines is a literal block", () => {
  const subtrees = [{ path: "/policy", value: { text: "policy A\n  pass\n\nend\n" } }];
  expect(fieldText("spec", { subtrees })).toBe(`spec:
  subtrees:
    - path: "/policy"
      value:
        text: |
          policy A
            pass

          end
`);
});
