/** The put on two devices in memory: what it compiles, what it reads, and what it proposes. */
import { describe, expect, test } from "vitest";
import { SMALL_MODULES } from "../../../bench/plan/small-modules.ts";
import { displayValue } from "../../../model/value.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { readSubmission } from "../../../services/documents/documents.ts";
import { withMarks } from "../../../services/put/guard-marks.ts";
import { presentInMemory } from "../../../services/put/memory/present-in-memory.ts";
import { requestInMemory } from "../../../services/put/memory/request-in-memory.ts";
import { put } from "../../../services/put/put.ts";
import { at, network } from "../../support/ownership-network.ts";
import { acceptBody } from "../../support/ownership-state.ts";
import { ResourceLab, resource } from "../../support/resources/lab.ts";
import { diagnosticsOf, valueOf } from "../../support/results.ts";

const NAMES = ["r1", "r2"];
const DEVICES = NAMES.map((name) => ({ id: name, device: name, schema: network, isSecret: () => false }));
const EMPTY = {
  revision: 1,
  devices: new Map(NAMES.map((name) => [name, { device: name, name, moduleSet: "", items: new Map(), links: [] }])),
  services: new Map(),
  definitions: new Map(),
};
const DIRECTORY = { repair: false, prune: true };

/** A service that gives port e0 these leafs. */
function port(name, leafs, more = {}) {
  const rules = Object.entries(leafs).map(([leaf, value]) => ({ path: `${at.interface("e0")}/${leaf}`, value }));
  return [
    { kind: "definition", name: more.definition ?? name, version: "1", rules },
    { kind: "service", name, definition: name, targets: ["r1"], ...more },
  ];
}

async function proposed(state, documents, options = {}, reads = {}) {
  const text = documents.map((each) => JSON.stringify(each)).join("\n---\n");
  const present = { ...presentInMemory(state, DEVICES), ...reads };
  const request = await requestInMemory(valueOf(readSubmission([{ name: "s.yaml", text }])), present, options);
  return put(valueOf(request), present);
}

async function applied(state, ...request) {
  return acceptBody(state, valueOf(await proposed(state, ...request)).proposal.body);
}

function leafsOf({ devices }) {
  const leafs = [...devices.get("r1").items.values()].filter(({ item }) => item.kind === "leaf");
  return Object.fromEntries(leafs.map(({ item }) => [item.path.split("/").at(-1), displayValue(item.value)]));
}

describe("the request is the difference between the previous and the next output", () => {
  const overridden = async () => {
    const first = await applied(EMPTY, port("a", { description: "old", mtu: 9000, fast: true }));
    return applied(first, port("emergency", { mtu: 1500 }));
  };
  const next = port("a", { description: "new", mtu: 9000 });

  test("so an override survives an edit of other nodes", async () => {
    const state = await applied(await overridden(), next, { repair: false });
    expect(leafsOf(state)).toEqual({ description: "new", mtu: "1500" });
    expect(state.services.get("a").status.kind).toBe("inconsistent");
  });

  test("and a repair ends it", async () => {
    const state = await applied(await overridden(), next, { repair: ["a"] });
    expect(leafsOf(state)).toEqual({ description: "new", mtu: "9000" });
  });

  test("also for a node that a mapping writes only where the device differs", async () => {
    const lab = new ResourceLab(valueOf(compileYang(SMALL_MODULES, { implement: "all", features: "all" })));
    const peer = (description) =>
      resource("BGPPeer", "peer", { address: "192.0.2.1", peerAs: 64501, enabled: true, description });
    await lab.put([resource("BGP", "bgp", { asn: 64500 }), peer("old")]);
    const running = lab.fork();
    const description = [...lab.desired.items.keys()].find((path) => path.endsWith("/description"));
    await running.configure({ [description.replace(/description$/u, "enabled")]: "false" });
    lab.acceptDrift(running);
    await lab.put([peer("new")]);
    expect(lab.text()).toBe(running.text().replace("old", "new"));
  });
});

describe("a directory", () => {
  const a = port("a", { mtu: 9000 });
  const b = port("b", { description: "far" }, { targets: ["r2"] });

  test("compiles only the changed documents, and reads only their devices", async () => {
    const state = await applied(EMPTY, [...a, ...b]);
    const { compiled, state: read } = valueOf(await proposed(state, [...port("a", { mtu: 1400 }), ...b], DIRECTORY));
    expect(compiled.outputs.map(({ name }) => name)).toEqual(["a"]);
    expect([...read.devices.keys()]).toEqual(["r1"]);
  });

  test("removes the service of a deleted document", async () => {
    const state = await applied(await applied(EMPTY, [...a, ...b]), b, DIRECTORY);
    expect([...state.services.keys()]).toEqual(["b"]);
    expect(leafsOf(state)).toEqual({});
  });

  test("renames a service without a device to read", async () => {
    const renamed = port("c", { mtu: 9000 }, { definition: "a", renamedFrom: "a" });
    const before = await applied(EMPTY, a);
    const { proposal } = valueOf(await proposed(before, renamed, DIRECTORY));
    expect(proposal.devices).toEqual([]);
    expect([...acceptBody(before, proposal.body).services.keys()]).toEqual(["c"]);
  });

  test("lists known drift, and corrects none", async () => {
    const driftOf = async () => ({ services: new Set(["a"]), reason: "drift" });
    const { compiled, proposal } = valueOf(await proposed(await applied(EMPTY, a), a, DIRECTORY, { driftOf }));
    expect(compiled.choice.notCorrected).toEqual([{ service: "a", reason: "drift", devices: ["r1"] }]);
    expect(proposal.devices).toEqual([]);
  });
});

describe("after a revert", () => {
  const file = port("a", { mtu: 1400 });

  /** The service had a description and an MTU of 9000. The put of `file` was reverted. */
  async function afterRevert(documents) {
    const original = await applied(EMPTY, port("a", { description: "kept", mtu: 9000 }));
    const undone = await applied(original, file);
    const history = {
      revertOf: async () => ({ decision: { revision: 4 }, service: { ...undone.services.get("a"), at: 3 } }),
      linksAt: async () => undone.devices.get("r1").links,
    };
    const state = { ...original, definitions: undone.definitions, revision: 4 };
    return { state, result: await proposed(state, documents, { repair: false }, { history }) };
  }

  test("the unchanged file is not put again", async () => {
    const { compiled, proposal } = valueOf((await afterRevert(file)).result);
    expect(compiled.choice.notCorrected).toEqual([{ service: "a", reason: "revert", decision: { revision: 4 } }]);
    expect(proposal.devices).toEqual([]);
  });

  test("an edit of the file does not repeat the reverted value", async () => {
    const { state, result } = await afterRevert(port("a", { description: "edited", mtu: 1400 }));
    expect(leafsOf(acceptBody(state, valueOf(result).proposal.body))).toEqual({ description: "edited", mtu: "9000" });
  });

  test("an edit that would delete a restored node again is refused", async () => {
    const { result } = await afterRevert(port("a", { mtu: 1300 }));
    expect(diagnosticsOf(result)).toMatchObject([{ code: "revert-conflict" }]);
  });
});

test.each([true, undefined])("a split copy is removed like its original: keepsExisting %s", (keepsExisting) => {
  const submission = { isGuarded: true, unfiled: [{ name: "copy", splitFrom: "desks" }] };
  const context = { request: { submission }, previous: new Map([["desks", { details: { keepsExisting } }]]) };
  const markOf = (name) => withMarks(context, { name }).details?.keepsExisting;
  expect([markOf("copy"), markOf("new")]).toEqual([keepsExisting, true]);
});
