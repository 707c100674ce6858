import { randomBytes } from "node:crypto";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import type { Backend, Claim } from "../../../graph/backend/backend.ts";
import { openBackend } from "../../../graph/backend/open-backend.ts";
import { openAppendLog } from "../../../graph/disk/append-log.ts";
import { replaceFile } from "../../../graph/disk/files.ts";
import { openStore } from "../../../graph/store.ts";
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
});
