/** The guide's recipe for Vault, on a real server in development mode. That server contacts no other host. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine } from "../support/cli/lab.ts";
import { eventually } from "../support/eventually.ts";
import { freePort } from "../support/fixed-ports.ts";
import { peerPath } from "../support/peer-folder.ts";
import { describePeer } from "../support/peer-suite.ts";
import { startSite } from "../support/pipeline-site.ts";

const VAULT = peerPath("vault", "env", "bin", "vault");
const missing = existsSync(VAULT) ? undefined : "Vault is missing; run scripts/install-peers vault";
const GUIDE = readFileSync(new URL("../../docs/guides/secrets.md", import.meta.url), "utf8");
const RECIPE = /## Read secrets from Vault\n(.*?)\n## /su.exec(GUIDE)[1];
const [STORE, LOGIN_SCRIPT, SECRET_SCRIPT, POLICY] = [...RECIPE.matchAll(/```\w+\n(.*?)```/gsu)].map(
  ([, text]) => text,
);
const ROOT_TOKEN = "only-for-this-test";

describePeer("secrets from Vault", missing, () => {
  let folder, server, site, cli, asRoot;
  const script = (name, text) => {
    writeFileSync(join(folder, name), text, { mode: 0o700 });
    return `command:${join(folder, name)}`;
  };
  const store = (name, password) => asRoot(STORE.replace("/r1 ", `/${name} `), password);

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "tenure-vault-"));
    const address = `127.0.0.1:${await freePort()}`;
    const PATH = `${dirname(VAULT)}:${process.env["PATH"]}`;
    const env = { PATH, HOME: folder, VAULT_ADDR: `http://${address}`, OPTOUT_LICENSE_REPORTING: "true" };
    const flags = [`-dev-listen-address=${address}`, `-dev-root-token-id=${ROOT_TOKEN}`, "-dev-no-store-token"];
    server = spawn(VAULT, ["server", "-dev", ...flags], { env, stdio: ["ignore", "pipe", "ignore"] });
    let log = "";
    server.stdout.on("data", (text) => (log += text));
    await eventually("Vault", () => log.includes("Root Token") || undefined);
    asRoot = (command, input = "") =>
      execFileSync("sh", ["-c", command], { env: { ...env, VAULT_TOKEN: ROOT_TOKEN }, input, encoding: "utf8" });
    asRoot("vault policy write tenure -", POLICY);
    writeFileSync(join(folder, ".vault-token"), asRoot("vault token create -policy=tenure -field=token"));
    site = await startSite({ skipsPauses: true });
    cli = commandLine(site);
    for (const [name, value] of Object.entries({ ...env, VAULT_TOKEN: undefined })) vi.stubEnv(name, value);
  });
  afterAll(async () => {
    vi.unstubAllEnvs();
    await site?.stop();
    if (server.kill("SIGKILL")) await once(server, "exit");
    rmSync(folder, { recursive: true });
  });

  async function added(name) {
    const user = { name: "tenure", password: `"word" of ${name}` };
    const shell = await ShellSimulator.start({ platform: "ios", config: `hostname ${name}\n`, user });
    site.atEnd(() => shell.stop());
    store(name, user.password);
    const login = `--credentials ${script("vault-login", LOGIN_SCRIPT)} --accept-new-host-key`;
    const options = "--provider cli --provider-option writeUntested=true";
    await cli.ok(`device add ${name} --address 127.0.0.1:${shell.port} ${login} ${options}`);
    await cli.ok(`import ${name}`);
    return { shell, password: user.password };
  }

  test("each device gets its own password, and a wrong one suspends only that device", async () => {
    const { password } = await added("r1");
    await added("r2");
    store("r1", "wrong");
    for (let attempt = 0; attempt < 3; attempt += 1) expect((await cli.tenure("drift r1")).code).toBe(1);
    await cli.ok("drift r2");
    expect((await cli.tenure("drift r1")).text).toContain("login not tried");
    expect(await cli.plan("credentials list")).toMatchObject([{ rejectedBy: ["r1"], othersAreTried: false }]);
    store("r1", password);
    await cli.ok("drift r1");
  });

  test("a service reads its secret, and never shows it", async () => {
    const { shell } = await added("r3");
    asRoot("vault kv put -mount=secret network/snmp community=-", "from-the-vault");
    const communities = [{ name: "nms", secret: { secretRef: script("vault-snmp", SECRET_SCRIPT) } }];
    const service = `kind: SNMP\nname: snmp\ntargets: [r3]\nspec: ${JSON.stringify({ communities })}\n`;
    const plan = await cli.plan("service put @", service);
    expect(await cli.ok(`plan show ${plan.plan}`)).not.toContain("from-the-vault");
    expect((await site.apply(plan)).state).toBe("applied");
    expect(shell.device.fullText()).toMatch(/community from-the-vault ro/iu);
  });
});
