import { spawn } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Connection } from "@temporalio/client";
import { defineSearchAttributeKey } from "@temporalio/common";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { identifyProcess, isRunning, type ProcessIdentity } from "../../../runtime/process-identity.ts";
import { startDevServer } from "../../../runtime/temporal/dev-server.ts";
import { probeTemporal } from "../../../runtime/temporal/probe-temporal.ts";
import { resolveTemporalProgram } from "../../../runtime/temporal/resolve-temporal.ts";
import { createLocalTemporal, createTimeSkippingTemporal } from "../../support/temporal.ts";
import { builtProgram } from "../../support/built-program.ts";

let folder: string;
let program: string;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "tenure-temporal-"));
  program = resolveTemporalProgram().path;
});
afterAll(() => rm(folder, { recursive: true, force: true }));

/** Polls until `condition` holds. */
async function until(what: string, condition: () => boolean | Promise<boolean>): Promise<void> {
  await expect.poll(condition, { message: what, interval: 30 }).toBe(true);
}

function identityOf(pid: number): ProcessIdentity {
  const identity = identifyProcess(pid);
  if (identity === undefined) throw new Error(`no process ${pid}`);
  return identity;
}

describe("the dev server", () => {
  test("has its UI, its namespace and its search attributes, and is gone after stop", async () => {
    const server = await startDevServer({
      program,
      storage: { kind: "memory" },
      searchAttributes: { TenureDevice: "KeywordList", TenurePlan: "Keyword" },
    });
    const identity = identityOf(server.pid);
    await probeTemporal(server.address, {
      limitMs: 30_000,
      namespace: "default",
      searchAttributes: ["TenureDevice", "TenurePlan"],
    });
    await expect(
      probeTemporal(server.address, { limitMs: 5000, namespace: "default", searchAttributes: ["Absent"] }),
    ).rejects.toThrow("Absent");
    expect((await fetch(server.uiUrl)).status).toBe(200);
    await server.stop();
    expect(isRunning(identity)).toBe(false);
    await expect(fetch(server.uiUrl)).rejects.toThrow();
    await server.stop();
  });

  test("with a file it keeps workflows over a crash, in a write-ahead log", async () => {
    const options = {
      program,
      storage: { kind: "file", path: join(folder, "data", "temporal.db") },
      searchAttributes: { TenurePlan: "Keyword" },
    } as const;
    const first = await startDevServer(options);
    await withConnection(first.address, (connection) =>
      connection.workflowService.startWorkflowExecution({
        namespace: "default",
        workflowId: "kept",
        requestId: "1",
        workflowType: { name: "nobodyRunsIt" },
        taskQueue: { name: "empty" },
      }),
    );
    process.kill(first.pid, "SIGKILL");
    await first.exited;
    expect((await readFile(`${options.storage.path}-wal`)).includes("nobodyRunsIt")).toBe(true);
    const second = await startDevServer(options);
    const described = await withConnection(second.address, (connection) =>
      connection.workflowService.describeWorkflowExecution({ namespace: "default", execution: { workflowId: "kept" } }),
    );
    expect(described.workflowExecutionInfo?.type?.name).toBe("nobodyRunsIt");
    await second.stop();
  });

  test("refuses a file that a live server uses", async () => {
    const storage = { kind: "file", path: join(folder, "shared.db") } as const;
    const server = await startDevServer({ program, storage });
    await expect(startDevServer({ program, storage })).rejects.toMatchObject({ code: "data-in-use" });
    await server.stop();
    await (await startDevServer({ program, storage })).stop();
  });

  test("says what the program said when it does not start", async () => {
    const broken = join(folder, "broken");
    await writeFile(broken, "#!/bin/sh\necho 'no disk today' >&2\nexit 3\n", { mode: 0o755 });
    await expect(startDevServer({ program: broken, storage: { kind: "memory" } })).rejects.toMatchObject({
      code: "start-failed",
      message: expect.stringMatching(/exited with code 3.*no disk today/s) as string,
    });
  });

  test.each(["SIGKILL", "SIGTERM", "SIGINT"] as const)("ends when its owner ends by %s", async (signal) => {
    const path = join(folder, `${signal}.db`);
    const owner = spawn(process.execPath, [builtProgram("test/support/dev-server-owner.ts"), program, path], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    const ended = new Promise((resolve) => owner.once("exit", resolve));
    let text = "";
    owner.stdout.setEncoding("utf8").on("data", (piece: string) => {
      text += piece;
    });
    await until("the owner names its server", () => text.includes("\n"));
    const identity = identityOf(Number(text));
    owner.kill(signal);
    await ended;
    // A server may start on the same file at once: it waits until the old one has ended.
    const next = await startDevServer({ program, storage: { kind: "file", path } });
    expect(isRunning(identity)).toBe(false);
    const record: unknown = JSON.parse(await readFile(`${path}.owner.json`, "utf8"));
    expect(record).toMatchObject({ owner: { pid: process.pid }, server: { pid: next.pid } });
    await next.stop();
  });

  test("ends with a killed owner also when nobody starts another", async () => {
    const owner = spawn(process.execPath, [builtProgram("test/support/dev-server-owner.ts"), program], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    let text = "";
    owner.stdout.setEncoding("utf8").on("data", (piece: string) => {
      text += piece;
    });
    await until("the owner names its server", () => text.includes("\n"));
    const identity = identityOf(Number(text));
    owner.kill("SIGKILL");
    await until("the server has ended", () => !isRunning(identity));
  });
});

test.each([
  ["the local server", createLocalTemporal],
  ["the time-skipping server", createTimeSkippingTemporal],
] as const)("%s of the tests knows its search attributes", async (_, create) => {
  const environment = await create({ searchAttributes: { TenurePlan: "Keyword", TenureCount: "Int" } });
  try {
    const start = (id: string, name: string) =>
      environment.client.workflow.start("nobodyRunsIt", {
        workflowId: id,
        taskQueue: "empty",
        typedSearchAttributes: [{ key: defineSearchAttributeKey(name, "KEYWORD"), value: "v" }],
      });
    await start("known", "TenurePlan");
    await expect(start("unknown", "Absent")).rejects.toThrow();
  } finally {
    await environment.teardown();
  }
});

async function withConnection<T>(address: string, use: (connection: Connection) => Promise<T>): Promise<T> {
  const connection = await Connection.connect({ address });
  try {
    return await use(connection);
  } finally {
    await connection.close();
  }
}
