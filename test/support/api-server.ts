/** The API over a real store in a temporary folder, with a Temporal that the test plays. */
import { rmSync } from "node:fs";
import { onTestFinished } from "vitest";
import { type ServeOptions, serveApi } from "../../api/serve-api.ts";
import { ACTOR_HEADER } from "../../contract/api/protocol.ts";
import type { RetriedStep } from "../../contract/api/common.ts";
import { type GraphStore, openStore } from "./postgres/either-store.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { createLogger } from "../../runtime/logging.ts";
import type {
  RunOrigin,
  RunState,
  StartRequest,
  TemporalPort,
  UpdateAnswer,
  UpdateRequest,
} from "../../runtime/temporal/temporal-port.ts";
import type { ServerOptions } from "../../server/inventory/server-context.ts";
import { createRegistry } from "../../worker/providers.ts";
import type { ApprovalSignal, ApproveArgs } from "../../contract/messages.ts";
import { testFolder } from "./graph-bodies.ts";
import { type CliOutcome, runInProcess } from "./run-cli.ts";
import { type RequestContext, requestContext } from "../../server/inventory/request-context.ts";
import { Tasks } from "../../server/base/tasks.ts";

export const PAYLOAD_KEY = { key: Buffer.alloc(32, 7).toString("base64"), since: 0 };

/** Remembers what it was asked; the test says how workflows stand and what updates are answered. */
export class PlayedTemporal implements TemporalPort {
  readonly address = "127.0.0.1:7233";
  readonly namespace = "default";
  readonly ui = "http://127.0.0.1:8233";
  readonly started: StartRequest[] = [];
  readonly updates: UpdateRequest[] = [];
  readonly states = new Map<string, RunState>();
  readonly queries = new Map<string, unknown>();
  readonly retried = new Map<string, readonly RetriedStep[]>();
  answer: (request: UpdateRequest) => UpdateAnswer | Promise<UpdateAnswer> = () => ({ kind: "closed" });

  start(request: StartRequest): Promise<{ readonly kind: "started" | "already-started" }> {
    if (this.states.get(request.id)?.kind === "running") return Promise.resolve({ kind: "already-started" });
    this.started.push(request);
    this.states.set(request.id, { kind: "running" });
    return Promise.resolve({ kind: "started" });
  }
  state(id: string): Promise<RunState | undefined> {
    return Promise.resolve(this.states.get(id));
  }
  async update(request: UpdateRequest): Promise<UpdateAnswer> {
    this.updates.push(request);
    return this.answer(request);
  }
  approvalSignal(_id: string, { digest, approver, hold }: ApproveArgs): ApprovalSignal {
    return { digest, approver, hold, proof: "played" };
  }
  query({ id }: { readonly id: string }): Promise<unknown> {
    return Promise.resolve(this.queries.get(id));
  }
  signal(): Promise<void> {
    return Promise.resolve();
  }
  planningWorkflows(): Promise<readonly string[]> {
    return Promise.resolve([]);
  }
  origin(): Promise<RunOrigin | undefined> {
    return Promise.resolve(undefined);
  }
  runId(): Promise<string | undefined> {
    return Promise.resolve(undefined);
  }
  cancel(): Promise<void> {
    return Promise.resolve();
  }
  terminate(): Promise<void> {
    return Promise.resolve();
  }
  retrying(id: string): Promise<readonly RetriedStep[]> {
    return Promise.resolve(this.retried.get(id) ?? []);
  }
  isDown(): Promise<boolean> {
    return Promise.resolve(false);
  }
  hasWorkers(): Promise<boolean> {
    return Promise.resolve(true);
  }
  close(): Promise<void> {
    return Promise.resolve();
  }
}

export interface Answer<T> {
  readonly status: number;
  readonly body: T;
  readonly text: string;
}

export interface TestApi {
  readonly folder: string;
  readonly store: GraphStore;
  readonly context: RequestContext;
  readonly temporal: PlayedTemporal;
  readonly address: string;
  readonly token: string;
  /** Lines that the API logged. */
  readonly log: readonly string[];
  get<T = unknown>(path: string): Promise<Answer<T>>;
  post<T = unknown>(path: string, body?: object, actor?: string): Promise<Answer<T>>;
  delete<T = unknown>(path: string): Promise<Answer<T>>;
  /** Closes the server, not the store. */
  close(): Promise<void>;
  /** Runs `tenure` in this process against this API. */
  cli(...argv: readonly string[]): Promise<CliOutcome>;
}

export type TestApiOptions = Partial<
  ServeOptions & Pick<ServerOptions, "approval" | "timeZone"> & Pick<RequestContext, "transactionLimit">
>;

export async function openTestApi(options: TestApiOptions = {}): Promise<TestApi> {
  const folder = testFolder();
  const store = await openStore({ dataFolder: folder, reserveBytes: 0 });
  const temporal = new PlayedTemporal();
  const log: string[] = [];
  const logger = createLogger({ name: "api", level: "debug", write: (line) => log.push(line) });
  const { approval = { author: "may-approve" }, transactionLimit, timeZone } = options;
  const context = requestContext(
    { store, registry: createRegistry(), approval, ...(timeZone && { timeZone }) },
    { temporal, tasks: new Tasks(logger), ...(transactionLimit && { transactionLimit }) },
  );
  const served = await serveApi({ context, logger, payloadKey: PAYLOAD_KEY, ...options });
  onTestFinished(async () => {
    await served.close();
    await store.close();
    rmSync(folder, { recursive: true, force: true });
  });
  const access = await readApiAccess(folder);
  if (access === undefined) throw new Error("no access file");
  const { address, token } = access;

  async function call<T>(
    method: string,
    path: string,
    more: { readonly body?: object | undefined; readonly actor?: string } = {},
  ): Promise<Answer<T>> {
    const response = await fetch(`${address}${path}`, {
      method,
      headers: {
        authorization: `Bearer ${token}`,
        [ACTOR_HEADER]: encodeURIComponent(more.actor ?? "tester"),
        ...(more.body === undefined ? {} : { "content-type": "application/json" }),
      },
      ...(more.body === undefined ? {} : { body: JSON.stringify(more.body) }),
    });
    const text = await response.text();
    const isJson = response.headers.get("content-type")?.startsWith("application/json") === true;
    return { status: response.status, text, body: (isJson ? JSON.parse(text) : text) as T };
  }

  return {
    folder,
    store,
    context,
    temporal,
    address,
    token,
    log,
    get: (path) => call("GET", path),
    post: (path, body, actor) => call("POST", path, { body, ...(actor === undefined ? {} : { actor }) }),
    delete: (path) => call("DELETE", path),
    close: () => served.close(),
    cli: (...argv) => runInProcess(argv, { TENURE_HOME: folder, TENURE_ACTOR: "tester" }),
  };
}
