/** The shortcuts that keep the cost per device constant, and that they change no result. */
import { MockActivityEnvironment } from "@temporalio/testing";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { compilePut } from "../../../server/delivery/changes/put.ts";
import { type ServerContext, serverContext } from "../../../server/inventory/server-context.ts";
import { observationSteps } from "../../../server/operations/devices/observations.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import { contentText } from "../../../graph/documents/content-trees.ts";
import type { ConditionEntry } from "../../../graph/journal/record.ts";
import { type GraphStore, openStore } from "../../../graph/store.ts";
import type { RevisionBody } from "../../../services/desired-state.ts";
import { checkBasis } from "../../../services/ownership/basis.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { BEFORE, MTU_PATH, importDevice, labTree } from "../../support/api-lab.ts";
import { body, commit, testFolder, wholeState } from "../../support/graph-bodies.ts";
import { faultyFiles, systemError } from "../../support/graph-faulty-files.ts";

const DEVICES = ["r1", "r2", "r3"];

let files: ReturnType<typeof faultyFiles>;
let store: GraphStore;
let context: ServerContext;
let moduleSet = "";

beforeEach(async () => {
  files = faultyFiles();
  store = await openStore({ dataFolder: testFolder(), reserveBytes: 0, files, checkBasis });
  context = serverContext({ store, registry: createRegistry(), approval: { author: "may-approve" } });
  for (const id of DEVICES) moduleSet = await importDevice(store, { id, name: id });
  files.steps.length = 0;
});

afterEach(() => store.close());

describe("group commit", () => {
  const condition = (id: string, message: string): ConditionEntry => ({
    ...{ subject: { kind: "device", id }, type: "Reachable", status: "true", reason: "Answered", message },
    ...{ path: undefined, revision: undefined, observation: undefined },
  });
  const messages = async (): Promise<string[]> => (await store.conditions()).map(({ message }) => message);
  const recordAll = async (texts: readonly string[]): Promise<string[]> => {
    const writes = texts.map((text, at) => store.recordCondition(condition(`r${at + 1}`, text)));
    return (await Promise.allSettled(writes)).map(({ status }) => status);
  };

  test("concurrent writes share one fsync, and an invalid one fails alone", async () => {
    expect(await recordAll(["a", "\ud800", "c"])).toEqual(["fulfilled", "rejected", "fulfilled"]);
    expect(files.steps.filter(({ what }) => what === "sync")).toHaveLength(1);
    expect(await messages()).toEqual(["a", "c"]);
    expect(await store.check()).toEqual([]);
  });

  test("a failed fsync fails the whole group and leaves nothing", async () => {
    files.inject({ what: "sync", path: /journal/u, error: systemError("EIO") });
    expect(await recordAll(["a", "b"])).toEqual(["rejected", "rejected"]);
    expect(await recordAll(["c"])).toEqual(["fulfilled"]);
    await store.rebuild();
    expect(await messages()).toEqual(["c"]);
  });

  test("writes of one row keep their order", async () => {
    const decisions = (["abort", "confirm"] as const).map((value) => store.decide({ transaction: "t", value }));
    const written = await Promise.all(["a", "a", "b"].map((text) => store.recordCondition(condition("r1", text))));
    expect(await Promise.all(decisions)).toEqual(["abort", "abort"]);
    expect(written.map(({ alreadyThere }) => alreadyThere)).toEqual([false, true, false]);
    expect(await messages()).toEqual(["b"]);
  });
});

describe("devices that share a service", () => {
  async function proposed(name: string, targets: readonly string[], value: number): Promise<RevisionBody> {
    const definition = { kind: "definition", name, version: String(value), rules: [{ path: MTU_PATH, value }] };
    const service = { kind: "service", name, definition: name, version: String(value), targets };
    const text = [definition, service].map((each) => JSON.stringify(each)).join("\n---\n");
    return (await compilePut(context, { format: "tenure-submission/1", files: [{ name, text }] })).proposal.body;
  }

  async function importMtu(device: string, mtu: number): Promise<void> {
    const tree = labTree({ ...BEFORE, "lab:ports": { port: [{ name: "a/1", mtu }] } });
    const content = await store.documents.put(contentText(tree));
    const document = { format: "tenure-observation/1", device, moduleSet, content };
    const observation = await store.documents.put(canonicalJson(document));
    const request = { submission: String(mtu), device, observation, actor: "operator1" };
    await new MockActivityEnvironment().run(() =>
      observationSteps(context).importObservation({
        ...request,
        mode: "record",
        empty: "refuse",
        desired: "overwrite",
      }),
    );
  }

  async function inconsistentOn(): Promise<readonly string[]> {
    const status = (await store.service("all"))?.status;
    return status?.kind === "inconsistent" ? status.because.map(({ device }) => device) : [];
  }

  beforeEach(async () => {
    await store.commitRevision(commit(await proposed("all", DEVICES, 9000), "all"));
  });

  test("a change or an import of one device reads no other", async () => {
    const reads = vi.spyOn(store, "desiredState");
    await proposed("one", ["r2"], 9000);
    await importMtu("r2", 1400);
    expect(new Set(reads.mock.calls.flatMap(([{ devices }]) => devices))).toEqual(new Set(["r2"]));
  });

  test("concurrent imports all reach the status, and the cached state equals a rebuilt one", async () => {
    await Promise.all(DEVICES.map((device) => importMtu(device, 1400)));
    expect(await inconsistentOn()).toEqual(DEVICES);
    await importMtu("r2", 9000);
    expect(await inconsistentOn()).toEqual(["r1", "r3"]);
    await store.commitRevision(commit(await proposed("all", ["r1", "r2"], 8000), "fewer"));
    expect(await store.check()).toEqual([]);
    const cached = await wholeState(store);
    await store.rebuild();
    expect(await wholeState(store)).toBe(cached);
  });

  test("a change of the status is stale once another device has changed it", async () => {
    const statusesAt = await store.currentRevision();
    const override = await proposed("one", ["r1"], 1300);
    await importMtu("r3", 1400);
    const blind = { ...commit(body({ statuses: override.statuses }), "blind"), statusesAt };
    for (const request of [commit(override, "override"), blind])
      await expect(store.commitRevision(request)).rejects.toMatchObject({ code: "stale-basis" });
  });
});
