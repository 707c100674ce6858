/** Plan, verification, drift and import agree on what differs, in every encoding and defaults mode. */
import { describe, expect, test } from "vitest";
import { MergedDocument } from "../../../codec/gnmi/merged-document.ts";
import { NodeNames } from "../../../codec/gnmi/node-names.ts";
import { itemsOf, treeFromItems } from "../../../codec/items.ts";
import { dataFromJson, dataFromJsonText } from "../../../codec/json/data-from-json.ts";
import { dataToJson } from "../../../codec/json/data-to-json.ts";
import { formatJson } from "../../../codec/json/json-value.ts";
import type { ReadDataOptions } from "../../../codec/data-reading.ts";
import { dataFromXmlText } from "../../../codec/xml/data-from-xml-text.ts";
import { dataToXml } from "../../../codec/xml/data-to-xml.ts";
import { formatXml } from "../../../codec/xml/format-xml.ts";
import { xmlElement } from "../../../codec/xml/xml-element.ts";
import { type DataTree, walkTree } from "../../../model/tree.ts";
import { verifyExpected } from "../../../plan/apply/verify-change.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { type DesiredOptions, compareDesired } from "../../../plan/device/compare-desired.ts";
import { plainDevice } from "../../../plan/device/device-words.ts";
import { importedTree } from "../../../plan/device/imported-tree.ts";
import { operationPath } from "../../../plan/operation.ts";
import type { DesiredState, RevisionBody, ServiceLink } from "../../../services/desired-state.ts";
import { itemValue } from "../../../services/ownership/draft/assert-yields.ts";
import { observeChange } from "../../../services/ownership/observe-change.ts";
import { Random } from "../../fuzz/random.ts";
import { DEVICE_MODES, type DeviceMode, held, shown } from "../../support/compare/device-model.ts";
import { compileModules } from "../../support/compare/random-schema.ts";
import { randomTree } from "../../support/compare/random-tree.ts";
import { randomSchemas } from "../../support/compare/scenarios.ts";
import { valueOf } from "../../support/results.ts";
import { runCount, testSeed } from "../../support/seed.ts";

type Transfer = (tree: DataTree, options: ReadDataOptions) => DataTree;

const json = (tree: DataTree) => valueOf(dataToJson(tree, { defaults: "tag" }));

const ENCODINGS: Readonly<Record<string, Transfer>> = {
  "NETCONF XML": (tree, options) => {
    const children = valueOf(dataToXml(tree, { defaults: "tag" }));
    const text = formatXml(
      xmlElement({ namespace: "urn:ietf:params:xml:ns:netconf:base:1.0", name: "data", children }),
    );
    if (text.kind !== "ok") throw new Error("not writable as XML");
    return valueOf(dataFromXmlText(tree.schema, text.value, { ...options, source: "reply" }));
  },
  "RESTCONF JSON": (tree, options) =>
    valueOf(
      dataFromJsonText(tree.schema, formatJson(json(tree), { layout: "compact" }), { ...options, source: "reply" }),
    ),
  // gNMI has no tags: a default that is returned looks like any other value.
  "gNMI JSON_IETF": (tree, options) => {
    const defaults = options.defaultsMode === "report-all-tagged" ? "omit" : "write";
    const merged = new MergedDocument(tree.schema, new NodeNames(tree.schema, [...tree.schema.roots.values()]), {
      nodes: "config",
    });
    merged.update({ elem: [] }, () => valueOf(dataToJson(tree, { defaults })), { isIetf: true });
    return valueOf(dataFromJson(tree.schema, merged.json(), options));
  },
};

/** The random schemas have no union whose members share texts. */
const unions = compileModules([
  {
    name: "u.yang",
    text: `module u { yang-version 1.1; namespace "urn:u"; prefix u;
      typedef mixed { type union { type uint8; type boolean; type string; } }
      leaf one { type mixed; } leaf two { type mixed; default 2; } leaf-list many { type mixed; }
      list entry { key id; leaf id { type mixed; } leaf value { type mixed; default true; } } }`,
  },
]);

/** As a JSON file with quoted values gives it. */
function quoted(tree: DataTree): DataTree {
  const text = formatJson(json(tree), { layout: "compact" }).replace(/(?<=[:,[])(\d+|true|false)(?=[,\]}])/gu, '"$1"');
  const options = { unknown: "error", nodes: "config", defaultsMode: "explicit", source: "file" } as const;
  return valueOf(dataFromJsonText(tree.schema, text, options));
}

/** The write set of an import, where one service owns all of the desired configuration. */
function importOf(
  desired: DataTree,
  running: DataTree,
  options: DesiredOptions,
): { tree: DataTree; body: RevisionBody } {
  const tree = importedTree({
    stored: desired,
    goal: desired,
    shown: running,
    taken: running,
    isOutdated: false,
    options,
  });
  const items = itemsOf(desired);
  const links = items
    .filter(({ kind }) => kind !== "order")
    .map(
      (item): ServiceLink => ({
        ...{ service: "all", device: "d", path: item.path, relation: "owns", value: itemValue(item) },
        ...{ scope: "node", onRemove: "delete", existedBefore: undefined, implied: false },
      }),
    );
  const stored = new Map(
    items.map((item) => [item.path, { item, setBy: { kind: "import" }, since: 1, retained: false } as const]),
  );
  const state: DesiredState = {
    revision: 1,
    devices: new Map([["d", { device: "d", name: "d", moduleSet: "m", items: stored, links }]]),
    services: new Map(),
    definitions: new Map(),
  };
  const observed = [{ device: "d", items: itemsOf(tree), observation: "o", moduleSet: "m" }];
  return {
    tree,
    body: observeChange(state, new Map([["d", desired.schema]]), observed, { setBy: { kind: "import" } }),
  };
}

function check(desired: DataTree, configured: DataTree, mode: DeviceMode, transfer: Transfer): void {
  const defaultsMode = mode === "tagged" ? "explicit" : mode;
  const options: DesiredOptions = { defaultsMode, device: plainDevice, policy: undefined };
  const read = (tree: DataTree): DataTree =>
    transfer(shown(tree, mode), {
      unknown: "error",
      nodes: "config",
      defaultsMode: mode === "tagged" ? "report-all-tagged" : mode,
    });
  const device = held(configured, mode);
  const before = read(device);
  const { operations } = compareDesired(desired, before, options);

  const drifted = importOf(desired, before, options);
  const stored = valueOf(treeFromItems(desired.schema, itemsOf(drifted.tree)));
  expect(compareDesired(stored, before, options).operations.map(operationPath), "drift after an import").toEqual([]);
  if (operations.length > 0) expect(drifted.body.devices, "an import of drift").not.toEqual([]);

  const after = read(held(applyOperations(device, operations), mode));
  const change = { device: plainDevice, operations, planned: before, expected: applyOperations(before, operations) };
  const { mismatches } = verifyExpected(change, { tree: after, basicMode: defaultsMode });
  expect(mismatches.map(operationPath), "verification").toEqual([]);
  expect(compareDesired(desired, after, options).operations.map(operationPath), "drift after the plan").toEqual([]);
  expect(importOf(desired, after, options).body, "an import in sync").toMatchObject({
    devices: [],
    statuses: [],
    evidence: [],
  });
}

const seed = testSeed();
const schemas = randomSchemas(runCount(12, 200), seed);

describe.each(Object.entries(ENCODINGS))("cases 181, 182: %s", (_name, transfer) => {
  test.each(DEVICE_MODES)("plan, verification, drift and import agree in mode %s", (mode) => {
    const random = new Random(seed);
    for (const schema of schemas) {
      for (let run = 0; run < 3; run += 1) {
        const device = randomTree(schema, random);
        const desired = randomTree(schema, random, device);
        if (![desired, device].some(hasOpaqueContent)) check(desired, device, mode, transfer);
      }
      const device = randomTree(unions, random);
      check(quoted(randomTree(unions, random, device)), device, mode, transfer);
    }
  });
});

/** Opaque content has one encoding and cannot cross to another. */
function hasOpaqueContent(tree: DataTree): boolean {
  return [...walkTree(tree)].some(({ node }) => node.kind === "anydata");
}
