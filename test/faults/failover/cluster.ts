/** Two `tenure worker --role all` commands on one PostgreSQL database, each behind its own proxy. */
import { randomBytes } from "node:crypto";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import type { HealthView } from "../../../contract/api/system/views.ts";
import { SEARCH_ATTRIBUTES } from "../../../contract/temporal/task-queue.ts";
import { readHolderInfo } from "../../../graph/disk/directory-lock.ts";
import { dataPaths } from "../../../runtime/paths.ts";
import { startDevServer } from "../../../runtime/temporal/dev-server.ts";
import { fixedPorts } from "../../support/fixed-ports.ts";
import { resolveTemporalProgram } from "../../../runtime/temporal/resolve-temporal.ts";
import type { TiedProcess } from "../../../runtime/temporal/tied-process.ts";
import { type Simulator, type SimulatorOptions, startSimulator } from "../../../simulator/simulator.ts";
import { startIsolated } from "../../support/deployment/processes.ts";
import { PATIENCE_MS, eventually } from "../../support/eventually.ts";
import { CREDENTIALS, CREDENTIALS_ENV } from "../../support/pipeline-world.ts";
import { type DatabaseProxy, startProxy } from "../../support/postgres/proxy.ts";
import { type TestPostgres, sql, startPostgres } from "../../support/postgres/server.ts";
import { type RawApi, rawApi } from "../../support/raw-api.ts";
import { runInProcess } from "../../support/run-cli.ts";

const SLOWDOWN = Number(process.env["TENURE_FAULTS_SLOWDOWN"] ?? 1);

const CONFIG = {
  postgres: { lease: 6 * SLOWDOWN },
  transaction: { confirmWindow: 180 * SLOWDOWN, heartbeatTimeout: 4 * SLOWDOWN },
  approval: { author: "may-approve" },
  auth: { credentialRefs: [CREDENTIALS] },
};

/** Notes who changed a row in which epoch, without the product's help. */
const WRITE_LOG = `CREATE TABLE test_writes (server text, epoch bigint);
  CREATE FUNCTION note_write() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO test_writes SELECT current_setting('test.server'), epoch FROM tenure_leader; RETURN NULL; END $$;
  CREATE TRIGGER note_write AFTER INSERT OR UPDATE OR DELETE ON tenure_chunks FOR EACH ROW EXECUTE FUNCTION note_write()`;

type Variables = Readonly<Record<string, string>>;

export interface Server {
  readonly name: string;
  readonly url: string;
  readonly monitor: string;
  readonly home: string;
  readonly proxy: DatabaseProxy;
  readonly variables: Variables;
}

export class Cluster {
  folder = "";
  database = "";
  postgres!: TestPostgres;
  api!: RawApi;
  readonly servers: Server[] = [];
  readonly commands = new Map<string, TiedProcess>();
  readonly #closers: (() => unknown)[] = [];
  readonly #running = new Set<string>();
  #client: Variables = {};

  async start(): Promise<void> {
    const folder = (this.folder = await mkdtemp(join(tmpdir(), "tenure-failover-")));
    this.#closers.push(() => rm(folder, { recursive: true, force: true }));
    this.postgres = await startPostgres();
    this.#closers.push(() => this.postgres.close());
    this.database = await this.postgres.createDatabase();
    const program = resolveTemporalProgram().path;
    const temporal = await startDevServer({
      program,
      storage: { kind: "memory" },
      searchAttributes: SEARCH_ATTRIBUTES,
    });
    this.#closers.push(() => temporal.stop());
    const shared = {
      ...CREDENTIALS_ENV,
      HOME: folder,
      TEMPORAL_ADDRESS: temporal.address,
      TENURE_WORKER_TOKEN: randomBytes(16).toString("hex"),
      TENURE_SECRET_KEYS: randomBytes(32).toString("base64"),
      TENURE_CHECK_REPLIES: "1",
    };
    const ports = (await fixedPorts(4)).map(String);
    for (const name of ["a", "b"]) await this.#addServer(name, shared, ports.pop()!, ports.pop()!);
    const [first, second] = this.servers as [Server, Server];
    await this.startServer(first);
    await this.#ready(first.name);
    await sql(this.database, WRITE_LOG);
    await this.startServer(second);
    await this.tenure("user add admin1 --role admin --role operator --role approver", { TENURE_HOME: first.home });
    await this.issueToken(first);
  }

  /** Creates the token for all later requests, through the leader's socket. */
  async issueToken(leader: Server): Promise<void> {
    const { token } = await this.tenure<{ token: string }>("token create --user admin1", { TENURE_HOME: leader.home });
    this.#client = { TENURE_URL: this.servers.map(({ url }) => url).join(","), TENURE_TOKEN: token };
    this.api = rawApi({ dataFolder: this.folder, actor: "admin1", environment: this.#client });
  }

  async #addServer(name: string, shared: Variables, port: string, monitorPort: string): Promise<void> {
    const home = join(this.folder, name);
    await mkdir(home);
    await writeFile(dataPaths(home).configFile, JSON.stringify(CONFIG));
    const proxy = await startProxy(this.database);
    this.#closers.push(() => {
      proxy.close();
    });
    const variables = {
      ...shared,
      TENURE_HOME: home,
      TENURE_API_PORT: port,
      TENURE_MONITOR_PORT: monitorPort,
      TENURE_POSTGRES_URL: `${proxy.url}?options=${encodeURIComponent(`-c test.server=${name}`)}`,
    };
    const [url, monitor] = [`http://127.0.0.1:${port}`, `http://127.0.0.1:${monitorPort}`];
    this.servers.push({ name, home, proxy, variables, url, monitor });
  }

  async startServer({ name, variables }: Server): Promise<void> {
    await this.commands.get(name)?.exited;
    const command = await startIsolated(["tenure", "worker", "--role", "all"], variables);
    this.commands.set(name, command);
    this.#running.add(name);
    void command.exited.then(() => this.#running.delete(name));
  }

  /** Restarts a server with other settings; by default, with the cluster's. */
  async reconfigure(server: Server, settings: object = {}): Promise<void> {
    await writeFile(dataPaths(server.home).configFile, JSON.stringify({ ...CONFIG, ...settings }));
    await this.commands.get(server.name)?.stop({ graceMs: PATIENCE_MS });
    await this.startServer(server);
  }

  /** Starts the servers that an earlier case stopped or killed. */
  async revive(): Promise<void> {
    for (const server of this.servers) if (!this.#running.has(server.name)) await this.startServer(server);
  }

  /** It runs until the cluster stops: the inventory refuses a later device on the same port. */
  async startDevice(options: SimulatorOptions): Promise<Simulator> {
    const device = await startSimulator(options);
    this.#closers.push(() => device.stop());
    return device;
  }

  #ready(name: string): Promise<true> {
    return this.eventually(
      `${name} runs`,
      () => this.commands.get(name)?.lastOutput().includes("worker runs") || undefined,
    );
  }

  /** With the logs in its error. */
  eventually<T>(what: string, ask: () => Promise<T | undefined> | T | undefined): Promise<T> {
    return eventually(what, ask, { pauseMs: 300 }).catch((error: unknown) => {
      const logs = [...this.commands].map(([name, command]) => `--- ${name}\n${command.lastOutput().slice(-3000)}`);
      throw new Error([String(error), ...logs].join("\n"));
    });
  }

  /** Runs a command with `--json`, by default with the URLs of both servers. Throws its error. */
  async tenure<Result = PlanDetail>(line: string, variables: Variables = this.#client): Promise<Result> {
    const { code, out, err } = await runInProcess([...line.split(" "), "--json"], { USER: "admin1", ...variables });
    if (code !== 0) throw new Error(`tenure ${line}: ${out}${err}`);
    return JSON.parse(out) as Result;
  }

  /** The status of a request to this server alone, or the error's code and message. */
  async answerOf({ url }: Server): Promise<string> {
    const headers = { authorization: `Bearer ${this.#client["TENURE_TOKEN"]!}` };
    const response = await fetch(`${url}/v1/devices`, { headers });
    return `${String(response.status)} ${await response.text()}`;
  }

  /** Waits until one server leads and the other names it. */
  roles(): Promise<{ leader: Server; standby: Server; epoch: number }> {
    return this.eventually("a leader and a standby", async () => {
      const answers = await Promise.all(this.servers.map((server) => this.answerOf(server)));
      const leader = this.servers[answers.findIndex((answer) => answer.startsWith("200"))];
      const standby =
        this.servers[answers.findIndex((answer) => answer.includes(`the leader is ${String(leader?.url)}`))];
      if (leader === undefined || standby === undefined) throw new Error(answers.join("; "));
      return { leader, standby, epoch: (await this.api.get<HealthView>("/health")).leader!.epoch };
    });
  }

  /** The server itself, a child of its command. */
  async pidOf({ home }: Server): Promise<number> {
    return (await readHolderInfo(dataPaths(home).ownerInfo))!.pid;
  }

  /** The epochs in which both servers changed the database. */
  async sharedEpochs(): Promise<readonly unknown[]> {
    return sql(this.database, "SELECT epoch FROM test_writes GROUP BY epoch HAVING count(DISTINCT server) > 1");
  }

  async stop(): Promise<void> {
    await Promise.all([...this.commands.values()].map((command) => command.stop()));
    for (const close of this.#closers.reverse()) await close();
  }
}
