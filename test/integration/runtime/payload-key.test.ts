/** A server that finds no payload key, after an upgrade or a loss. No worker runs, so the workflows stay as they start. */
import { rmSync } from "node:fs";
import { Client, Connection } from "@temporalio/client";
import { msToTs } from "@temporalio/common";
import { pino } from "pino";
import { expect, onTestFinished, test, vi } from "vitest";
import { TaskQueue } from "../../../contract/temporal/task-queue.ts";
import { realFiles } from "../../../graph/disk/files.ts";
import { dataPaths } from "../../../runtime/paths.ts";
import { startDevServer } from "../../../runtime/temporal/dev-server.ts";
import { PayloadCodec } from "../../../runtime/temporal/payloads/payload-codec.ts";
import { resolveTemporalProgram } from "../../../runtime/temporal/resolve-temporal.ts";
import { runningQuery, workflowsQuery } from "../../../runtime/temporal/temporal-client.ts";
import { withClient } from "../../../runtime/temporal/with-client.ts";
import { openPayloadKey } from "../../../worker/temporal/payloads/open-payload-key.ts";
import { eventually } from "../../support/eventually.ts";
import { testFolder } from "../../support/graph-bodies.ts";

const HOUR = 3_600_000;

test("a new key admits earlier clear text by Temporal's clock, and ends only the workflows of a lost key", async () => {
  const server = await startDevServer({ program: resolveTemporalProgram().path, storage: { kind: "memory" } });
  onTestFinished(() => server.stop());
  const temporal = { address: server.address };
  const connection = await Connection.connect(temporal);
  onTestFinished(() => connection.close());
  const plain = new Client({ connection });
  const paths = dataPaths(testFolder());
  const store = { paths, claim: { files: realFiles, isNew: false } } as never;
  const open = () => openPayloadKey(store, { temporal, scope: "", logger: pino({ level: "silent" }) });
  const start = (workflowId: string, client = plain) =>
    client.workflow.start("any", { workflowId, taskQueue: TaskQueue.workflows });
  const describe = (id: string) => plain.workflow.getHandle(id).describe();
  const listed = (query: string, count: number) =>
    eventually(query, async () => ((await plain.workflow.count(query)).count === count ? true : undefined));

  await start("open");
  await (await start("closed")).terminate();
  await listed(`${workflowsQuery("")} AND ExecutionStatus = "Terminated"`, 1);
  await listed(runningQuery(""), 1);
  const ahead = vi.spyOn(Date, "now").mockReturnValue(Date.now() + HOUR);
  const payloadKey = await open().finally(() => ahead.mockRestore());
  await withClient({ ...temporal, payloadKey }, (keyed) => start("new", keyed));
  const times = [
    (await describe("open")).startTime,
    (await describe("closed")).closeTime,
    (await describe("new")).startTime,
  ];
  const codec = new PayloadCodec(payloadKey);
  expect(times.map((time) => codec.predatesKey(msToTs(time.getTime())))).toEqual([true, true, false]);
  expect(await open()).toEqual(payloadKey);

  await listed(runningQuery(""), 2);
  rmSync(paths.access, { recursive: true });
  expect((await open()).key).not.toBe(payloadKey.key);
  expect((await describe("open")).status.name).toBe("RUNNING");
  expect((await describe("new")).status.name).toBe("TERMINATED");
});
