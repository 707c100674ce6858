/** Case 148: a Temporal server that Tenure did not start. */
import { cpSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { msToTs } from "@temporalio/common";
import type { TestWorkflowEnvironment } from "@temporalio/testing";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { TaskQueue } from "../../../contract/temporal/task-queue.ts";
import { createLogger } from "../../../runtime/logging.ts";
import { checkNamespace, unusableAttributes } from "../../../runtime/temporal/namespace.ts";
import { unservedSteps } from "../../../runtime/temporal/pollers.ts";
import { withClient } from "../../../runtime/temporal/with-client.ts";
import { journalInode } from "../../../graph/backend/directory-backend.ts";
import { realFiles } from "../../../graph/disk/files.ts";
import { dataPaths } from "../../../runtime/paths.ts";
import { chooseScope } from "../../../worker/temporal/choose-scope.ts";
import { readIdentity, writeIdentity } from "../../../worker/temporal/directory-identity.ts";
import { createLocalTemporal } from "../../support/temporal.ts";

const root = mkdtempSync(join(tmpdir(), "tenure-namespace-"));
const logger = createLogger({ name: "test", level: "silent" });
let temporal: TestWorkflowEnvironment;

beforeAll(async () => {
  temporal = await createLocalTemporal({ searchAttributes: { TenurePlan: "Keyword", TenureDevice: "KeywordList" } });
});
afterAll(async () => {
  await temporal.teardown();
  rmSync(root, { recursive: true });
});

test("missing and mistyped search attributes are named, with the command to run", async () => {
  await expect(checkNamespace(temporal.client)).rejects.toThrow(
    "--namespace default --name TenureService --type KeywordList --name TenurePhase --type Keyword",
  );
  expect((await unusableAttributes(temporal.client)).map(([name]) => name)).toEqual(["TenureService", "TenurePhase"]);
  await temporal.connection.operatorService.addSearchAttributes({
    namespace: "default",
    searchAttributes: { TenurePhase: 3 },
  });
  await expect.poll(() => checkNamespace(temporal.client).catch(String)).toContain("must have type Keyword");
});

test("TLS against a server without it fails instead of falling back", async () => {
  const settings = { address: temporal.address, security: { tls: { serverNameOverride: "localhost" } } };
  await expect(withClient(settings, checkNamespace)).rejects.toThrow(`${temporal.address} (with TLS`);
});

test("an activity that waits on a queue without workers is reported", async () => {
  const { client } = temporal;
  const handle = await client.workflow.start("read", { workflowId: "waits", taskQueue: "manual" });
  const namespace = "default";
  const { taskToken } = await withClient({ address: temporal.address }, ({ workflowService }) =>
    workflowService.pollWorkflowTaskQueue({ namespace, taskQueue: { name: "manual" } }),
  );
  const activity = {
    activityId: "1",
    activityType: { name: "read" },
    taskQueue: { name: "devices@ams" },
    startToCloseTimeout: msToTs("1h"),
  };
  const commands = [{ commandType: 1, scheduleActivityTaskCommandAttributes: activity }];
  await client.workflowService.respondWorkflowTaskCompleted({ namespace, taskToken, commands });
  const { raw, startTime } = await handle.describe();
  expect(await unservedSteps(client, raw, startTime.getTime())).toEqual([]);
  expect(await unservedSteps(client, raw, Infinity)).toEqual([
    { step: "dispatch to devices@ams", message: "no worker is running" },
  ]);
});

describe("data directories in one namespace", () => {
  afterEach(() => temporal.client.workflow.getHandle("tenure-namespace-claim").terminate());

  function start(name: string, isNew = false): Promise<string> {
    const dataFolder = join(root, name);
    mkdirSync(join(dataFolder, "journal"), { recursive: true });
    return chooseScope(temporal.client, storage(dataFolder, isNew), logger);
  }

  function storage(folder: string, isNew = false): Parameters<typeof chooseScope>[1] {
    const paths = dataPaths(folder);
    return { paths, claim: { files: realFiles, isNew, storageId: () => journalInode(paths) } };
  }

  test("get different names when they start at once, and keep them", async () => {
    const scopes = await Promise.all(["a", "b", "c"].map((name) => start(name, true)));
    expect(new Set(scopes).size).toBe(3);
    expect(scopes).toContain("");
    expect(await Promise.all(["a", "b", "c"].map((name) => start(name)))).toEqual(scopes);
  });

  test("a renamed one continues; a copy is refused until it is adopted or detached", async () => {
    expect(await start("original")).toBe("");
    renameSync(join(root, "original"), join(root, "renamed"));
    expect(await start("renamed")).toBe("");
    const copy = join(root, "copy");
    cpSync(join(root, "renamed"), copy, { recursive: true });
    await expect(start("copy")).rejects.toThrow(/temporal adopt.*temporal detach/su);
    await writeIdentity(storage(copy), "plain", (await readIdentity(storage(copy)))?.id);
    expect(await start("copy")).toBe("");
    await writeIdentity(storage(copy), "scoped");
    expect(await start("copy")).not.toBe("");
  });

  test("open workflows of an earlier release stay with the upgraded directory, even if a new one starts first", async () => {
    const { workflow } = temporal.client;
    await workflow.start("planAndApply", { workflowId: "plan/p-open", taskQueue: TaskQueue.workflows });
    await expect.poll(async () => (await workflow.count('WorkflowId = "plan/p-open"')).count).toBe(1);
    expect(await start("new", true)).not.toBe("");
    expect(await start("upgraded")).toBe("");
    expect(await start("second upgraded")).not.toBe("");
  });
});
