import { randomBytes } from "node:crypto";
import { cp, mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inspect } from "node:util";
import pg from "pg";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import type { Backend, Claim } from "../../../graph/backend/backend.ts";
import { openBackend } from "../../../graph/backend/open-backend.ts";
import { connectDatabase, sqlStateOf } from "../../../graph/backend/postgres/database.ts";
import { tryLead } from "../../../graph/backend/postgres/leadership.ts";
import { storedFiles } from "../../../graph/backend/postgres/stored-files.ts";
import { prepareTables } from "../../../graph/backend/postgres/tables.ts";
import { type AppendLog, openAppendLog } from "../../../graph/disk/append-log.ts";
import { type OpenFile, replaceFile } from "../../../graph/disk/files.ts";
import { openJournal } from "../../../graph/journal/journal.ts";
import { openStore } from "../../../graph/store.ts";
import { startProxy } from "../../support/postgres/proxy.ts";
import { type TestPostgres, lacksPostgres, sql, startPostgres } from "../../support/postgres/server.ts";

async function newFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "tenure-backend-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  return folder;
}

async function server(url: string | undefined, leaseMs = 600_000): Promise<{ folder: string; backend: Backend }> {
  const folder = await newFolder();
  const backend = await openBackend({ dataFolder: folder, postgres: url === undefined ? undefined : { url, leaseMs } });
  onTestFinished(() => backend.close());
  return { folder, backend };
}

async function lead(backend: Backend): Promise<Claim> {
  const claim = await backend.tryLead();
  if (claim === undefined) throw new Error("another server leads");
  return claim;
}

function logOf(folder: string, { files }: Claim): Promise<AppendLog> {
  return openAppendLog({ path: join(folder, "journal/log"), size: 0, files });
}

const text = (bytes: Uint8Array | undefined): string => new TextDecoder().decode(bytes);
const expireLease = (url: string): Promise<unknown> => sql(url, "UPDATE tenure_leader SET expires = now()");

describe.skipIf(lacksPostgres)("back ends", () => {
  let postgres: TestPostgres;
  beforeAll(async () => {
    postgres = await startPostgres();
  });
  afterAll(() => postgres.close());

  it.each(["directory", "postgres"])("%s appends, truncates, replaces, lists, renames and removes", async (kind) => {
    const { folder, backend } = await server(kind === "postgres" ? await postgres.createDatabase() : undefined);
    const { files, isNew } = await lead(backend);
    expect(isNew).toBe(true);
    const at = (name: string): string => join(folder, name);
    await files.makeFolder(at("access/a"));
    const path = at("access/a/log");
    const log = await openAppendLog({ path, size: 0, files });
    expect(await files.size(path)).toBe(0);
    for (const line of ["one\n", "two\n", "three\n"]) await log.append(Buffer.from(line));
    await log.close();
    const cut = await openAppendLog({ path, size: 6, files });
    await cut.append(Buffer.from("!"));
    await cut.close();
    expect(text(await files.read(path))).toBe("one\ntw!");
    const large = randomBytes(9 * 1024 * 1024);
    for (const content of [large, Buffer.alloc(0), Buffer.from("small")]) {
      await replaceFile(files, path, `${path}.tmp`, content);
      expect(content.equals(await files.read(path))).toBe(true);
      expect(await files.size(path)).toBe(content.length);
    }
    await replaceFile(files, at("access/a.b"), at("access/tmp"), Buffer.from("beside"));
    await files.touch(path);
    expect(Math.abs(((await files.modified(path)) ?? 0) - Date.now())).toBeLessThan(60_000);
    await files.rename(at("access/a"), at("access/c"));
    expect(await files.list(at("access"))).toEqual(["a.b", "c"]);
    expect(text(await files.read(at("access/c/log")))).toBe("small");
    await files.remove(at("access/c"));
    expect(await files.list(at("access"))).toEqual(["a.b"]);
    await expect(files.read(path)).rejects.toMatchObject({ code: "ENOENT" });
  });

  it("lets one server lead, and fences it after a takeover", async () => {
    const url = await postgres.createDatabase();
    const [a, b] = await Promise.all([server(url), server(url)]);
    const old = await lead(a.backend);
    await old.announce("http://127.0.0.1:1");
    const log = await openAppendLog({ path: join(a.folder, "locks/log"), size: 0, files: old.files });
    await log.append(Buffer.from("acknowledged\n"));
    const path = join(b.folder, "locks/log");
    expect(await b.backend.tryLead()).toBeUndefined();
    expect(await b.backend.leader()).toMatchObject({ epoch: old.epoch, address: "http://127.0.0.1:1" });
    expect(text(await b.backend.files.inDatabase?.(path)?.readFrom(3))).toBe("nowledged\n");
    await expect(b.backend.files.remove(path)).rejects.toMatchObject({ code: "not-leader" });

    await expireLease(url);
    const next = await lead(b.backend);
    await expect(log.append(Buffer.from("late\n"))).rejects.toMatchObject({ code: "not-leader" });
    expect(await old.lost).toMatchObject({ code: "not-leader" });
    await expect(old.confirm()).rejects.toMatchObject({ code: "not-leader" });
    await old.release();
    await next.confirm();
    expect(text(await next.files.read(path))).toBe("acknowledged\n");
    await next.release();
    expect((await lead(a.backend)).epoch).toBeGreaterThan(next.epoch);
  });

  it("opens the same store from another data directory", async () => {
    const settings = { url: await postgres.createDatabase() };
    const [first, second] = [await newFolder(), await newFolder()];
    const store = await openStore({ dataFolder: first, postgres: settings });
    const digest = await store.documents.put("content");
    await expect(openStore({ dataFolder: second, postgres: settings })).rejects.toMatchObject({ code: "already-open" });
    await store.close();
    expect(await readdir(first)).not.toContain("documents");
    await expect(openStore({ dataFolder: first })).rejects.toMatchObject({ code: "wrong-storage" });
    const other = await openStore({ dataFolder: second, postgres: settings });
    expect(await other.documents.getText(digest)).toBe("content");
    await other.close();
  });

  it("elects one of the servers that start together on a new database", async () => {
    const url = await postgres.createDatabase();
    const servers = await Promise.all([server(url), server(url), server(url)]);
    const claims = await Promise.all(servers.map(({ backend }) => backend.tryLead()));
    expect(claims.filter((claim) => claim !== undefined)).toHaveLength(1);
  });

  it("fences every kind of write", async () => {
    const url = await postgres.createDatabase();
    const { folder, backend } = await server(url);
    const path = join(folder, "access/file");
    const stored = "SELECT * FROM tenure_chunks ORDER BY path, position";
    const writes: readonly ((files: Claim["files"], file: OpenFile) => Promise<unknown>)[] = [
      (_files, file) => file.write(Buffer.from("more"), 4),
      (_files, file) => file.truncate(1),
      (files) => files.openForWriting(`${path}2`),
      (files) => replaceFile(files, path, "", Buffer.from("other")),
      (files) => files.touch(path),
      (files) => files.rename(path, `${path}2`),
      (files) => files.remove(path),
    ];
    for (const write of writes) {
      const { files } = await lead(backend);
      await files.remove(path);
      const file = await files.openForWriting(path);
      for (const position of [0, 2]) await file.write(Buffer.from("ab"), position);
      const before = await sql(url, stored);
      await sql(url, "UPDATE tenure_leader SET epoch = epoch + 1, expires = now()");
      await expect(write(files, file)).rejects.toMatchObject({ code: "not-leader" });
      expect(await sql(url, stored)).toEqual(before);
    }
  });

  it("ends the leadership when a write has no answer, and the next one finds the write", async () => {
    const proxy = await startProxy(await postgres.createDatabase());
    onTestFinished(() => proxy.close());
    const { folder, backend } = await server(proxy.url);
    const claim = await lead(backend);
    const log = await logOf(folder, claim);
    proxy.loseAnswerTo("unanswered");
    await expect(log.append(Buffer.from("unanswered\n"))).rejects.toThrow("may have been stored");
    expect(await claim.lost).toMatchObject({ code: "database-unavailable" });
    await expect(log.append(Buffer.from("next\n"))).rejects.toMatchObject({ code: "database-unavailable" });
    // Its own lease is still running, and it need not wait for that.
    expect(text(await (await lead(backend)).files.read(join(folder, "journal/log")))).toBe("unanswered\n");
  });

  it("takes over from a leader that was cut off between a write and its commit", async () => {
    const url = await postgres.createDatabase();
    const proxy = await startProxy(url);
    onTestFinished(() => proxy.close());
    const [a, b] = await Promise.all([server(proxy.url), server(url)]);
    const log = await logOf(a.folder, await lead(a.backend));
    const withheld = proxy.withholdCommitOf("uncommitted");
    const failure = log.append(Buffer.from("uncommitted\n")).catch((error: unknown) => error);
    await withheld;
    await expect.poll(() => sql(url, "SELECT FROM pg_stat_activity WHERE backend_xid IS NOT NULL")).toHaveLength(1);
    await expireLease(url);
    expect(await b.backend.tryLead()).toBeUndefined();
    expect(await (await lead(b.backend)).files.size(join(b.folder, "journal/log"))).toBe(0);
    expect(await failure).toMatchObject({ code: "database-unavailable" });
  });

  it("stops writing to a database that has lost acknowledged writes", async () => {
    const url = await postgres.createDatabase();
    const { folder, backend } = await server(url);
    const claim = await lead(backend);
    const log = await logOf(folder, claim);
    for (const line of ["one\n", "two\n"]) await log.append(Buffer.from(line));
    await sql(url, "DELETE FROM tenure_chunks WHERE position > 0");
    await expect(log.append(Buffer.from("three\n"))).rejects.toMatchObject({ code: "stopped" });
    expect((await claim.lost).message).toContain("does not end where this server left it");
  });

  it("starts no journal segment after one that has lost records", async () => {
    const url = await postgres.createDatabase();
    const { folder, backend } = await server(url);
    const { files, lost } = await lead(backend);
    const journal = await openJournal({ folder: join(folder, "journal"), files, clock: () => new Date(0) });
    const decide = (transaction: string): Promise<unknown> =>
      journal.append({ kind: "decision", body: { transaction, value: "abort", asked: "abort", deadline: undefined } });
    for (const transaction of ["t1", "t2"]) await decide(transaction);
    await sql(url, "DELETE FROM tenure_chunks WHERE position > 0");
    journal.endSegment();
    await expect(decide("t3")).rejects.toMatchObject({ code: "stopped" });
    expect((await lost).message).toContain("does not end where this server left it");
  });

  it("commits synchronously whatever the database's default is", async () => {
    const url = await postgres.createDatabase();
    await sql(url, `ALTER DATABASE ${new URL(url).pathname.slice(1)} SET synchronous_commit = off`);
    const database = await connectDatabase(url);
    onTestFinished(() => database.close());
    expect(await database.query("logs", "SHOW synchronous_commit")).toEqual([{ synchronous_commit: "on" }]);
  });

  it("keeps no connection to a read-only server", async () => {
    const url = await postgres.createDatabase();
    const alter = `ALTER DATABASE ${new URL(url).pathname.slice(1)}`;
    await sql(url, `${alter} SET default_transaction_read_only = on`);
    const database = await connectDatabase(url);
    onTestFinished(() => database.close());
    await expect(database.query("bulk", "SELECT")).rejects.toThrow("it is read-only");
    await sql(new URL("postgres", url).href, `${alter} RESET ALL`);
    await database.query("bulk", "CREATE TABLE writable ()");
  });

  it("reports the SQLSTATE of a server whose messages are translated", async () => {
    const database = await connectDatabase(await postgres.createDatabase());
    onTestFinished(() => database.close());
    await database.query("lease", "SELECT");
    const canceled = Object.assign(new pg.DatabaseError("storniert", 0, "error"), {
      severity: "FEHLER",
      code: "57014",
    });
    const query = vi.spyOn(pg.Client.prototype, "query").mockImplementationOnce(() => {
      throw canceled;
    });
    onTestFinished(() => query.mockRestore());
    expect(await database.query("lease", "SELECT").catch(sqlStateOf)).toBe("57014");
  });

  it("says which right the user lacks", async () => {
    const url = await postgres.createDatabase();
    await sql(url, "CREATE ROLE guest LOGIN; REVOKE CREATE ON SCHEMA public FROM PUBLIC");
    await expect(server(url.replace("tenure@", "guest@"))).rejects.toThrow(/permission denied.*must own the database/u);
  });

  it("creates no tables in a database that is waiting for its dump", async () => {
    const url = await postgres.createDatabase();
    const { folder, backend } = await server(url);
    await backend.close();
    await sql(url, "DROP TABLE tenure_leader, tenure_chunks, tenure_writes");
    await expect(openBackend({ dataFolder: folder, postgres: { url } })).rejects.toThrow("does not hold the data of");
    expect(await sql(url, "SELECT tablename FROM pg_tables WHERE schemaname = 'public'")).toEqual([]);
  });

  it("notices that the database was restored from a dump while it was a standby", async () => {
    const url = await postgres.createDatabase();
    const { backend } = await server(url);
    const first = await lead(backend);
    await first.release();
    await sql(
      url,
      `ALTER TABLE tenure_leader RENAME TO dumped; CREATE TABLE tenure_leader (LIKE dumped INCLUDING ALL);
       INSERT INTO tenure_leader TABLE dumped`,
    );
    expect(await (await lead(backend)).storageId()).not.toBe(await first.storageId());
  });

  it("does not let a copy of the leader's data directory take over before the lease ends", async () => {
    const url = await postgres.createDatabase();
    const { folder, backend } = await server(url);
    const claim = await lead(backend);
    const dataFolder = await newFolder();
    for (const name of ["database.json", "journal"]) await cp(join(folder, name), join(dataFolder, name));
    const copy = await openBackend({ dataFolder, postgres: { url } });
    onTestFinished(() => copy.close());
    expect(await copy.tryLead()).toBeUndefined();
    await claim.confirm();
  });

  it("writes the lock log while every connection for documents is busy", async () => {
    const database = await connectDatabase(await postgres.createDatabase());
    const slow = Promise.allSettled(Array.from({ length: 8 }, () => database.query("bulk", "SELECT pg_sleep(100)")));
    const leadership = await tryLead(database, await prepareTables(database));
    const files = storedFiles(database, leadership);
    await files.inDatabase("locks/log").replace(Buffer.from("granted"));
    expect(text(await files.read("locks/log"))).toBe("granted");
    await leadership?.release();
    await database.close();
    expect(new Set((await slow).map(({ status }) => status))).toEqual(new Set(["rejected"]));
  });

  it("lists more files than fit on a page", async () => {
    const url = await postgres.createDatabase();
    const { folder, backend } = await server(url);
    await sql(
      url,
      "INSERT INTO tenure_chunks SELECT 'documents/a/' || n, 0, 'abc' FROM generate_series(1, 10001) AS n",
    );
    const names = new Set<string>();
    for await (const { name, bytes } of backend.files.inDatabase?.(join(folder, "documents"))?.entries() ?? [])
      if (bytes === 3) names.add(name);
    expect(names.size).toBe(10_001);
  });

  it("refuses a newer schema, another database and a malformed URL, and never shows the password", async () => {
    const dataFolder = await newFolder();
    const open = (url: string): Promise<Backend> => openBackend({ dataFolder, postgres: { url } });
    const url = await postgres.createDatabase();
    await (await open(url)).close();
    await expect(open(await postgres.createDatabase())).rejects.toThrow("does not hold the data of");
    await sql(url, "UPDATE tenure_leader SET schema_version = 99");
    await expect(open(url)).rejects.toMatchObject({ code: "journal-newer" });
    const host = `127.0.0.1:${String(postgres.port)}`;
    for (const wrong of [`postgres://u:hunter2@${host}/none`, `postgres://u:1/hunter2@${host}/x`, "password=hunter2"]) {
      const error: unknown = await open(wrong).catch((thrown: unknown) => thrown);
      expect(error).toMatchObject({ name: "StoreError" });
      expect(inspect(error)).not.toContain("hunter2");
    }
  });

  it("refuses writes while the database is down, and gives up when the lease runs out", async () => {
    const [a, b] = [await server(await postgres.createDatabase()), await server(await postgres.createDatabase(), 1000)];
    const [patient, brief] = [await lead(a.backend), await lead(b.backend)];
    const log = await logOf(a.folder, patient);
    await log.append(Buffer.from("before\n"));
    await postgres.stop("immediate");
    expect((await brief.lost).message).toContain("the lease ran out");
    await expect(log.append(Buffer.from("refused\n"))).rejects.toMatchObject({ code: "database-unavailable" });
    await expect(patient.confirm()).rejects.toMatchObject({ code: "database-unavailable" });
    await postgres.start();
    await log.append(Buffer.from("after\n"));
    expect(text(await patient.files.read(join(a.folder, "journal/log")))).toBe("before\nafter\n");
  });
});
