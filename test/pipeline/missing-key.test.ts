/** A server whose data needs a secrets key that it does not have. */
import { execFileSync } from "node:child_process";
import { existsSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { StatusView } from "../../contract/api/system/views.ts";
import { packageRoot } from "../../runtime/package-root.ts";
import { commandLine } from "../support/cli/lab.ts";
import { startSite } from "../support/pipeline-site.ts";

const system = (secret: string) =>
  `<system xmlns="urn:tenure:demo:system"><management><shared-secret>${secret}</shared-secret></management></system>`;

test("it raises an alert, creates no key until the loss is accepted, and calls no device with a secret in sync", async () => {
  const site = await startSite({ skipsPauses: true });
  onTestFinished(() => site.stop());
  const cli = commandLine(site);
  const alerts = async () => (await site.api.get<StatusView>("/status")).alerts?.map(({ code }) => code) ?? [];
  const [r1] = await site.imported(["r1"], { initialConfigXml: system("first-secret") });
  await site.imported(["plain"]);
  const [keys, exported] = [join(site.folder, "secret-keys"), join(site.folder, "exported")];
  await cli.ok(`admin secrets export-key ${exported}`);
  expect(statSync(exported).mode & 0o777).toBe(0o600);
  await cli.ok(`admin secrets recovery-key ${exported}.pem`);
  expect(statSync(`${exported}.pem`).mode & 0o777).toBe(0o600);
  expect(await cli.plan(`admin backup ${exported}-backup`)).toMatchObject({ hasKeys: true });

  await site.worker().shutDown();
  rmSync(keys, { recursive: true });
  await site.restart();
  r1.edit(system("second-secret"));
  expect(await alerts()).toContain("secrets-key-missing");
  expect(await site.drift(["plain"])).toMatchObject([{ kind: "in-sync" }]);
  for (const command of ["drift r1", "import r1", "set plain /system/contact noc", "admin check"])
    expect
      .soft(await cli.tenure(command), command)
      .toMatchObject({ code: 1, text: expect.stringContaining("accept-loss") });
  expect((await site.show("r1")).sync.kind).toBe("unchecked");
  expect(existsSync(keys)).toBe(false);

  await site.worker().shutDown();
  const program = join(packageRoot, "dist", "worker", "accept-key-loss.js");
  execFileSync(process.execPath, [program, "operator1"], { env: { ...process.env, TENURE_HOME: site.folder } });
  await site.restart();
  expect(await alerts()).not.toContain("secrets-key-missing");
  expect(await cli.tenure("drift r1")).toMatchObject({ code: 1, text: expect.stringContaining("tenure import r1") });
  expect((await site.show("r1")).sync.kind).toBe("unchecked");
  await cli.ok("import r1 --overwrite-desired");
  await cli.ok("drift r1");
  await cli.ok("admin check");
});
