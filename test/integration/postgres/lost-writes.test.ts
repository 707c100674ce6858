/** The database goes back to an earlier copy of its tables. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { openUserDirectory } from "../../../graph/access/user-directory.ts";
import { openBackend } from "../../../graph/backend/open-backend.ts";
import { replaceFile } from "../../../graph/disk/files.ts";
import { LossLog } from "../../../graph/losses/loss-log.ts";
import { dataPaths } from "../../../runtime/paths.ts";
import { lacksPostgres, sql, startPostgres } from "../../support/postgres/server.ts";
import { snapshot } from "../../support/postgres/snapshot.ts";

async function machine(url) {
  const paths = dataPaths(await mkdtemp(join(tmpdir(), "tenure-lost-")));
  let backend;
  onTestFinished(() => backend.close().then(() => rm(paths.folder, { recursive: true })));
  /** Starts the server, or restarts it. Undefined: it is a standby. */
  return async () => {
    await backend?.close();
    backend = await openBackend({ dataFolder: paths.folder, postgres: { url, leaseMs: 600_000 } });
    const claim = await backend.tryLead();
    return (
      claim && {
        claim,
        losses: await LossLog.open(paths, claim.files),
        users: await openUserDirectory(paths.access, claim.files),
        write: (name) => replaceFile(claim.files, join(paths.folder, name), "", Buffer.from("x")),
      }
    );
  };
}

describe.skipIf(lacksPostgres)("case 377", () => {
  let postgres;
  beforeAll(async () => {
    postgres = await startPostgres();
  });
  afterAll(() => postgres.close());

  it.each([
    ["journal/1", "the journal"],
    ["locks/transactions.jsonl", "the transaction journal"],
    ["locks/locks.jsonl", "the lock table"],
    ["access/audit-1.jsonl", "the audit log"],
    ["drift-watches.json", "watches"],
  ])("a lost write to %s stops the leader, and is known after each restart", async (file, log) => {
    const url = await postgres.createDatabase();
    const start = await machine(url);
    const leader = await start();
    await leader.write(file);
    const rewind = await snapshot(url);
    await leader.write(file);
    await rewind();
    await expect(leader.claim.confirm()).rejects.toMatchObject({ code: "not-leader" });
    await start();
    expect((await start()).losses.unaccepted.evidence).toEqual([expect.stringContaining(`writes to ${log}`)]);
  });

  it("lost background saves are no loss of data", async () => {
    const url = await postgres.createDatabase();
    const start = await machine(url);
    const leader = await start();
    const rewind = await snapshot(url);
    for (const name of ["clock", "credentials", "read-times"]) await leader.write(`access/${name}.jsonl`);
    await rewind();
    await leader.claim.confirm();
    expect((await start()).losses.unaccepted).toBeUndefined();
  });

  it("a standby deposes a leader that knows nothing, and a late witness only revokes tokens", async () => {
    const url = await postgres.createDatabase();
    const [first, standby, fresh] = [await machine(url), await machine(url), await machine(url)];
    const leader = await first();
    const token = { id: "t", user: "leaver", created: 0, expires: 1, revoked: false };
    await leader.users.record(() => ({ kind: "add-token", token }));
    const rewind = await snapshot(url);
    await leader.write("journal/1");
    expect(await standby()).toBeUndefined();
    await leader.users.record(() => ({ kind: "remove-user", name: "leaver" }));
    await rewind();
    await sql(url, "UPDATE tenure_leader SET expires = now()");

    const unaware = await fresh();
    await unaware.write("journal/1");
    expect(unaware.losses.unaccepted).toBeUndefined();
    const aware = await standby();
    await expect(unaware.write("journal/1")).rejects.toMatchObject({ code: "not-leader" });
    expect(aware.losses.unaccepted).toBeDefined();
    await aware.losses.update({ accepted: 1 });

    const late = await first();
    expect([late.losses.unaccepted, late.users.table.tokens]).toEqual([undefined, [{ ...token, revoked: true }]]);
    expect([await standby(), await fresh()]).toEqual([undefined, undefined]);

    const rewindAgain = await snapshot(url);
    await late.write("journal/1");
    await rewindAgain();
    expect((await first()).losses.unaccepted).toBeDefined();
  });
});
