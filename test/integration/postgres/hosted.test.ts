/** PostgreSQL with TLS, several hosts, a pooler and replicas. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chownSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { openBackend } from "../../../graph/backend/open-backend.ts";
import { type Database, connectDatabase, isUnanswered, sqlStateOf } from "../../../graph/backend/postgres/database.ts";
import { tryLead } from "../../../graph/backend/postgres/leadership.ts";
import { storedFiles } from "../../../graph/backend/postgres/stored-files.ts";
import { prepareTables } from "../../../graph/backend/postgres/tables.ts";
import { replicaAlerts } from "../../../server/operations/system/replica-alerts.ts";
import { testFolder } from "../../support/graph-bodies.ts";
import { lacksPgBouncer, startPgBouncer } from "../../support/postgres/pgbouncer.ts";
import {
  type TestPostgres,
  lacksPostgres,
  programs,
  sql,
  sqlNow,
  startPostgres,
} from "../../support/postgres/server.ts";
import { freePort } from "../../support/fixed-ports.ts";

const ENCRYPTION =
  "SELECT CASE WHEN ssl THEN 'tls' ELSE 'plain' END AS kind FROM pg_stat_ssl WHERE pid = pg_backend_pid()";
const RULES = `host all tenure,ordinary 127.0.0.1/32 trust
host replication tenure 127.0.0.1/32 trust
hostssl all tls_only 127.0.0.1/32 trust
hostnossl all plain_only 127.0.0.1/32 trust
hostssl all certified 127.0.0.1/32 cert
host all secret 127.0.0.1/32 scram-sha-256
host all clear 127.0.0.1/32 password
`;

async function connect(url: string): Promise<Database> {
  const database = await connectDatabase(url);
  onTestFinished(() => database.close());
  return database;
}

async function encryptionOf(url: string): Promise<unknown> {
  return (await (await connect(url)).query("logs", ENCRYPTION))[0]?.["kind"];
}

function encryptionOfPsql(url: string): string {
  try {
    return execFileSync(join(programs ?? "", "psql"), ["-XAtwc", ENCRYPTION, url], { stdio: "pipe" })
      .toString()
      .trim();
  } catch {
    return "refused";
  }
}

describe.skipIf(lacksPostgres)("a hosted database", () => {
  let secure: TestPostgres;
  let plain: TestPostgres;
  let folder = "";
  const urlOf = (query = "", who = "tenure@127.0.0.1", { port } = secure): string =>
    `postgres://${who}:${String(port)}/postgres?${query.replaceAll("=./", `=${folder}/`)}`;

  function issue(file: string, name: string, isSigned: boolean): void {
    const key = `-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ${file}.key`;
    const line = `req -x509 ${key} -out ${file}.crt -subj /CN=${name}${isSigned ? " -CA ca.crt -CAkey ca.key" : ""}`;
    execFileSync("openssl", line.split(" "), { cwd: folder, stdio: "pipe" });
  }

  beforeAll(async () => {
    [secure, plain] = await Promise.all([startPostgres(), startPostgres()]);
    [folder = ""] = sqlNow(urlOf(), "SHOW data_directory");
    for (const name of ["ca", "other"]) issue(name, name, false);
    issue("server", "localhost", true);
    issue("client", "certified", true);
    chownSync(join(folder, "server.key"), statSync(folder).uid, statSync(folder).gid);
    for (const role of ["ordinary", "tls_only", "plain_only", "certified", "secret", "clear"])
      await sql(urlOf(), `CREATE ROLE ${role} LOGIN PASSWORD 'a/b@c+d'`);
    await secure.stop();
    writeFileSync(join(folder, "pg_hba.conf"), RULES);
    writeFileSync(join(folder, "postgresql.auto.conf"), "ssl = on\nssl_ca_file = 'ca.crt'\n");
    await secure.start();
  });
  afterAll(() => Promise.all([secure.close(), plain.close()]));

  it.each([
    ["disable", "plain"],
    ["allow", "plain"],
    ["prefer", "tls"],
    ["require", "tls"],
    ["verify-ca", "tls"],
    ["verify-full", "refused"],
  ])("connects with sslmode=%s exactly when and as psql does (case 322)", async (mode, withOtherName) => {
    const trusting = `sslmode=${mode}&sslrootcert=./ca.crt`;
    expect(encryptionOfPsql(urlOf(trusting))).toBe(withOtherName);
    const urls = [
      urlOf(`sslmode=${mode}`),
      ...["ca", "other", "missing"].map((root) => urlOf(`sslmode=${mode}&sslrootcert=./${root}.crt`)),
      ...["tenure", "tls_only", "plain_only", "certified", "secret:a%2Fb%40c+d"].map((user) =>
        urlOf(trusting, `${user}@localhost`),
      ),
      urlOf(`${trusting}&sslcert=./client.crt&sslkey=./client.key`, "certified@localhost"),
      urlOf(`${trusting}&hostaddr=127.0.0.1`, "tenure@localhost"),
      urlOf(trusting, undefined, plain),
    ];
    for (const url of urls) expect(await encryptionOf(url).catch(() => "refused"), url).toBe(encryptionOfPsql(url));
  });

  it.each([
    ["channel_binding=require", ["secret"]],
    ["channel_binding=require&sslmode=disable", []],
    ["require_auth=scram-sha-256", ["secret"]],
    ["require_auth=password,none", ["tenure", "clear"]],
    ["require_auth=!password", ["tenure", "secret"]],
  ])("logs in with %s only as %j", async (query, allowed) => {
    for (const user of ["tenure", "secret", "clear"]) {
      const result = await encryptionOf(urlOf(query, `${user}:a%2Fb%40c+d@127.0.0.1`)).catch(String);
      expect(result, user).toMatch(allowed.includes(user) ? /^tls$/u : query.split("=")[0]);
    }
  });

  it.each([
    ["sslmode=verify-full", "tenure", "set sslrootcert=FILE"],
    ["sslmode=require&sslrootcert=./other.crt", "tenure", "set sslrootcert=FILE"],
    ["sslmode=verify-full&sslrootcert=./ca.crt", "tenure", "sslmode=verify-ca"],
    ["sslmode=verify-ca&sslrootcert=./missing.crt", "tenure", "path"],
    ["sslmode=require", "certified", "sslcert=FILE"],
  ])("gives the remedy for %s as %s", async (query, user, remedy) => {
    await expect(encryptionOf(urlOf(query, `${user}@127.0.0.1`))).rejects.toMatchObject({
      message: expect.stringMatching(/^TLS with PostgreSQL at .* failed/u),
      details: { remedy: expect.stringContaining(remedy) },
    });
  });

  it("verifies the certificate by default, unless the address is known to be loopback", async () => {
    // The resolver reads this as 127.0.0.1. To Tenure it is a name, like that of another machine.
    const remote = "hostaddr=127.1";
    const remedy = (text: string) => ({ details: { remedy: expect.stringContaining(text) } });
    await expect(encryptionOf(urlOf(remote, "tenure@localhost"))).rejects.toMatchObject(remedy("sslrootcert=FILE"));
    await expect(encryptionOf(urlOf(remote, "tenure@localhost", plain))).rejects.toMatchObject(remedy("switch TLS on"));
    expect(await encryptionOf(urlOf(`${remote}&sslrootcert=./ca.crt`, "tenure@localhost"))).toBe("tls");
    expect(await encryptionOf(urlOf("", undefined, plain))).toBe("plain");
  });

  it("finds the host that accepts writes, and again after a switchover", async () => {
    const setReadOnly = async (server: TestPostgres, value: string): Promise<void> => {
      const url = urlOf("", undefined, server);
      await sql(url, `ALTER SYSTEM SET default_transaction_read_only = ${value}`);
      await sql(url, "SELECT pg_reload_conf()");
      await expect.poll(() => sqlNow(url, "SHOW transaction_read_only")).toEqual([value]);
    };
    onTestFinished(() => setReadOnly(plain, "off"));
    const hosts = [await freePort(), secure.port, plain.port].map((port) => `127.0.0.1:${String(port)}`);
    const database = await connect(`postgres://tenure@${hosts.join(",")}/postgres?target_session_attrs=read-write`);
    const port = async (): Promise<unknown> => (await database.query("logs", "SELECT inet_server_port() AS port"))[0];
    await setReadOnly(secure, "on");
    expect(await port()).toEqual({ port: plain.port });
    await setReadOnly(plain, "on");
    expect(await database.query("logs", "CREATE TABLE refused ()").catch(isUnanswered)).toBe(false);
    await expect(port()).rejects.toThrow(/read-only.*ECONNREFUSED.*read-only/u);
    await setReadOnly(secure, "off");
    expect(await port()).toEqual({ port: secure.port });
  });

  it("warns a role without pg_monitor of replicas that are all asynchronous (case 321)", async () => {
    await sql(urlOf(), "CREATE DATABASE replicated OWNER ordinary");
    const url = urlOf("dbname=replicated", "ordinary@127.0.0.1");
    const backend = await openBackend({ dataFolder: testFolder(), postgres: { url, leaseMs: 600_000 } });
    onTestFinished(() => backend.close());
    expect(await replicaAlerts(backend)).toEqual([]);
    await sql(urlOf(), "SELECT pg_create_physical_replication_slot('db3')");
    const args = ["--synchronous", "--no-loop", "-D", testFolder(), "-d", urlOf("application_name=db2")];
    const replica = spawn(join(programs ?? "", "pg_receivewal"), args, { stdio: "ignore" });
    onTestFinished(async () => {
      if (replica.kill("SIGKILL")) await once(replica, "exit");
      await sql(urlOf(), "ALTER SYSTEM RESET synchronous_standby_names");
      await sql(urlOf(), "SELECT pg_reload_conf()");
    });
    await expect
      .poll(() => replicaAlerts(backend))
      .toMatchObject([{ code: "replicas-asynchronous", details: ["replica db2", "replica db3 (disconnected)"] }]);
    await sql(urlOf(), "ALTER SYSTEM SET synchronous_standby_names = 'db2'");
    await sql(urlOf(), "SELECT pg_reload_conf()");
    await expect.poll(() => replicaAlerts(backend)).toEqual([]);
  });

  describe.skipIf(lacksPgBouncer)("behind PgBouncer in transaction mode", () => {
    it("commits with its own settings, and leaves none to other clients (case 385)", async () => {
      const url = await plain.createDatabase();
      const pooled = await startPgBouncer(url);
      const database = await connect(pooled);
      const leadership = await tryLead(database, await prepareTables(database));
      const settings = `SELECT concat_ws(', ', current_setting('synchronous_commit'), current_setting('statement_timeout'),
        current_setting('transaction_isolation'))`;
      const alter = `ALTER DATABASE ${new URL(url).pathname.slice(1)} SET`;
      await sql(
        url,
        `${alter} synchronous_commit = off; ${alter} default_transaction_isolation = serializable;
         CREATE TABLE seen (settings text);
         CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO seen ${settings}; RETURN NULL; END $$;
         CREATE CONSTRAINT TRIGGER at_commit AFTER INSERT ON tenure_chunks INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note()`,
      );
      sqlNow(new URL("pgbouncer", pooled).href, "RECONNECT");
      const files = storedFiles(database, leadership);
      await Promise.all(["access/a", "locks/a"].map((name) => files.inDatabase(name).replace(Buffer.alloc(1_000_000))));
      expect(sqlNow(url, "SELECT DISTINCT * FROM seen ORDER BY 1")).toEqual([
        "on, 15s, read committed",
        "on, 30s, read committed",
      ]);
      expect(sqlNow(pooled, settings)).toEqual(["off, 0, serializable"]);
      expect(await database.query("logs", "SELECT 1 / 0").catch(sqlStateOf)).toBe("22012");
      expect(sqlNow(pooled, settings)).toEqual(["off, 0, serializable"]);
      await leadership?.release();
    });

    it("holds no row while its process is frozen", async () => {
      const url = await plain.createDatabase();
      const pooled = await startPgBouncer(url);
      const database = await connect(pooled);
      await prepareTables(database);
      const write = database.query("logs", "UPDATE tenure_leader SET epoch = 7 FROM pg_sleep(0.2)");
      await nextTurn();
      // Blocks this process until the pool's only connection is free.
      const takeover = "UPDATE tenure_leader SET epoch = epoch + 1 RETURNING epoch";
      expect(sqlNow(pooled, takeover)).toEqual(["8"]);
      await write;
    });
  });
});
