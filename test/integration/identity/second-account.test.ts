/** `tenure up` with default settings, and another Unix account that knows its ports. */
import { execFileSync, fork, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { startSimulator } from "../../../simulator/simulator.ts";
import { builtProgram } from "../../support/built-program.ts";
import { eventually } from "../../support/eventually.ts";
import { TWO_PORTS, exampleModules, mtuPath } from "../../support/pipeline-site.ts";
import { CREDENTIALS, CREDENTIALS_ENV, USER } from "../../support/pipeline-world.ts";
import { rawApi } from "../../support/raw-api.ts";
import { runInProcess } from "../../support/run-cli.ts";

const DESCRIPTION = mtuPath().replace(/mtu$/u, "description");
const idOfNobody = (flag: string): string => execFileSync("id", [flag, "nobody"], { encoding: "utf8" }).trim();

async function startUp(folder: string): Promise<void> {
  const up = spawn(process.execPath, [builtProgram("worker/up.ts")], {
    stdio: ["ignore", "ignore", "pipe"],
    env: { ...process.env, ...CREDENTIALS_ENV, TENURE_HOME: folder, TENURE_LOG: "error", TEMPORAL_ADDRESS: "" },
  });
  const ended = once(up, "exit");
  onTestFinished(async () => {
    up.kill("SIGTERM");
    await ended;
  });
  let said = "";
  up.stderr.setEncoding("utf8").on("data", (text: string) => (said += text));
  await eventually("tenure up", () => said.includes("ready;") || undefined);
}

test.runIf(process.getuid?.() === 0)("another account cannot approve, start work or read configuration", async () => {
  const folder = await mkdtemp(join(tmpdir(), "tenure-accounts-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  const device = await startSimulator({
    name: "r1",
    modules: exampleModules(),
    users: [USER],
    initialConfigXml: TWO_PORTS,
  });
  onTestFinished(() => device.stop());
  await startUp(folder);
  const api = rawApi({ dataFolder: folder, actor: "operator1" });
  const tenure = (...argv: string[]) => runInProcess(argv, { TENURE_HOME: folder, TENURE_ACTOR: "operator1" });
  const address = `127.0.0.1:${device.port}`;
  const add = (name: string, at: string, credentials: string) =>
    tenure("device", "add", name, "--address", at, "--credentials", credentials, "--accept-new-host-key");
  expect((await add("r2", address, "env:UNSET_LOGIN")).err).toContain("UNSET_LOGIN");
  expect(await add("r1", address, CREDENTIALS)).toMatchObject({ code: 0 });
  expect(await tenure("import", "r1")).toMatchObject({ code: 0 });
  const { plan, digest, title } = JSON.parse((await tenure("set", "r1", DESCRIPTION, "private-circuit", "--json")).out);
  expect(title).toContain("private-circuit");
  const { temporal } = await api.get("/health");
  device.clearRpcs();

  const args = [idOfNobody("-u"), idOfNobody("-g"), temporal.address, folder, plan, digest];
  const stranger = fork(builtProgram("test/support/temporal-stranger.ts"), args, { execArgv: [] });
  onTestFinished(() => void stranger.kill("SIGKILL"));
  const [report] = await Promise.race([once(stranger, "message"), once(stranger, "exit")]);

  expect(report).toMatchObject({
    directory: "EACCES",
    update: "rejected",
    workflows: Array(6).fill("encrypted by Tenure"),
    activities: Array(2).fill("Tenure did not schedule this activity"),
  });
  expect(device.rpcs()).toEqual([]);
  for (const text of [address, CREDENTIALS, "UNSET_LOGIN", "SHA256:", "private-circuit"])
    expect(report.read.includes(text), text).toBe(false);
  expect(report.read).toMatch(new RegExp(`Plan ${plan}\\*\\*: [\\w ]+, by operator1`, "u"));
  expect(report.read).toContain("State: **waiting**");

  const refused = await eventually("both refusals", async () => {
    const view = await api.get(`/plans/${plan}`);
    return view.approvals.length === 2 ? view : undefined;
  });
  expect(refused).toMatchObject({
    state: "waiting",
    approvals: Array(2).fill({ kind: "refusal", actor: "(unverified)" }),
  });

  const workflows = `${temporal.ui}/api/v1/namespaces/default/workflows`;
  expect(await (await fetch(`${temporal.ui}/api/v1/settings`)).json()).toMatchObject({ DisableWriteActions: true });
  expect(await (await fetch(workflows)).text()).toContain(`plan/${plan}`);
  const planUrl = `${workflows}/${encodeURIComponent(`plan/${plan}`)}`;
  expect((await fetch(`${planUrl}/terminate`, { method: "POST", body: "{}" })).status).toBe(405);
  expect(
    (await fetch(`${planUrl}/query/__temporal_workflow_metadata`, { method: "POST", body: "{}" })).status,
  ).not.toBe(405);

  // The forged messages have not wedged the plan.
  expect(await tenure("plan", "approve", plan, "--digest", digest)).toMatchObject({ code: 0 });
  expect(device.configXml("running")).toContain("private-circuit");
  expect((await tenure("audit", "--plan", plan)).out).toMatch(/operator1 \(unverified\) +plan\.approve/u);
});
