/** Data that release 0.11.3 wrote for a real FRR router, with owned lines that had no pattern. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { moveDirectory } from "../../../graph/backend/move-directory.ts";
import { restoreBackup } from "../../../graph/backup/restore-backup.ts";
import { realFiles } from "../../../graph/disk/files.ts";
import { openStore } from "../../../graph/store.ts";
import { packageRoot } from "../../../runtime/package-root.ts";
import { updateDialect } from "../../../server/inventory/dialects/update-dialect.ts";
import { serverContext } from "../../../server/inventory/server-context.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { readGivenProfiles } from "../../../worker/settings/device-profiles.ts";
import { lacksRouters } from "../../support/cli/lab.ts";
import { lacksPostgres, startPostgres } from "../../support/postgres/server.ts";
import { unpackFixture, writeSecretKey } from "../fixture.ts";
import { Installation } from "../installation.ts";
import { APPLIED, ARCHIVE, IMPORTED, accessTo, startRouter } from "./lab.ts";

const INTERVAL = "/tenure-cli:interface[name='lo']/ip-ospf-retransmit-interval";

function unpacked(): string {
  const folder = unpackFixture(ARCHIVE);
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

test.skipIf(lacksRouters)("it opens without drift, and only the plan with corrected commands is stale", async () => {
  const folder = unpacked();
  const router = await startRouter(IMPORTED, APPLIED);
  onTestFinished(() => router.stop());
  const tenure = new Installation(packageRoot, join(folder, "data"));
  onTestFinished(await tenure.up(accessTo(router)));
  const run = async (line: string): Promise<string> => {
    const { code, text } = await tenure.cli(line.split(" "));
    expect(code, `${line}: ${text}`).toBe(0);
    return text;
  };
  const approve = ({ plan, digest }) => run(`plan approve ${plan} --digest ${digest}`);

  const plans = JSON.parse(await run("plan list --json"));
  const titled = (title: string) => plans.find((each) => each.title === title);
  expect(titled("corrected").staleReasons).toMatchObject([{ code: "commands-changed" }]);
  expect(titled("unchanged").staleReasons).toBeUndefined();
  expect(await run("blame r1 --json")).not.toMatch(/line\[|example-only/u);
  expect(await run(`service put ${join(folder, "tuning.yaml")}`)).toMatch(/^No changes/mu);

  await approve(titled("unchanged"));
  expect(await router.vtysh("show running-config")).toContain("ip ospf transmit-delay 3");
  await run("drift r1");
});

/** Stops the move before each of its writes in turn, as a crash would. */
async function expectInterruptedMove(options: Parameters<typeof openStore>[0]): Promise<void> {
  const store = await openStore(options);
  onTestFinished(() => store.close());
  const registry = createRegistry();
  const { profiles } = await readGivenProfiles(options.dataFolder, { profiles: [] }, registry);
  const context = serverContext({ store, registry, profiles, approval: { author: "may-approve" } });
  const { id } = (await store.device("r1"))!;
  const first = (await store.desiredDevice(id))!.moduleSet;
  for (const write of ["commitRevision", "recordCondition", "updateDevice"]) {
    const failing = { ...store, [write]: () => Promise.reject(new Error("stopped")) };
    await expect(updateDialect({ ...context, store: failing }, id)).rejects.toThrow("stopped");
    expect((await store.device(id))?.firstModuleSet).toBe(first);
  }
  await updateDialect(context, id);
  expect(await store.currentRevision()).toBe(3);
  expect((await store.device(id))?.moduleSet).toBe((await store.desiredDevice(id))?.moduleSet);
  expect(await store.blame(id, INTERVAL)).toMatchObject({ item: { since: 2 }, owners: [{ service: "tuning" }] });
  expect(await store.condition({ kind: "device", id }, "InSync")).toMatchObject({
    status: "true",
    describes: "current",
  });
  expect(await store.check()).toEqual([]);
}

test("an interrupted move of its restored backup is completed, without the router", async () => {
  const folder = unpacked();
  const dataFolder = join(folder, "restored");
  await restoreBackup({ from: join(folder, "backup"), dataFolder, files: realFiles, clock: () => new Date() });
  writeSecretKey(dataFolder);
  await expectInterruptedMove({ dataFolder });
});

test.skipIf(lacksPostgres)("an interrupted move on PostgreSQL is completed, and the device stays in sync", async () => {
  const server = await startPostgres();
  onTestFinished(() => server.close());
  const options = {
    dataFolder: join(unpacked(), "data"),
    postgres: { url: await server.createDatabase(), leaseMs: 600_000 },
  };
  await moveDirectory(options);
  await expectInterruptedMove(options);
});
