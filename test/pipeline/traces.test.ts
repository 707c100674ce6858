/** `--trace` and `--tracing` on every protocol, and the replay of each trace. */
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Trace } from "../../model/trace.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { startingConfig } from "../../simulator/shell/starting-config.ts";
import { playTrace } from "../../simulator/trace/trace-player.ts";
import { commandLine } from "../support/cli/lab.ts";
import { LOGIN, type Site, TWO_PORTS, startSite } from "../support/pipeline-site.ts";

const PROVIDERS = ["netconf", "gnmi", "restconf", "cli"] as const;
const SYSTEM = `<system xmlns="urn:tenure:demo:system"><contact>noc</contact><management><shared-secret>planted-old</shared-secret></management></system>`;
const SECRETS = new RegExp(`.{0,80}(?:planted|${LOGIN.password}|${btoa(`${LOGIN.name}:${LOGIN.password}`)})`, "u");

let site: Site;
let cli: ReturnType<typeof commandLine>;

beforeAll(async () => {
  site = await startSite();
  cli = commandLine(site);
});
afterAll(() => site.stop());

/** Returns the options that reach it, and those that its player needs too. */
async function started(name: string, provider: (typeof PROVIDERS)[number]): Promise<readonly [string, string]> {
  const at = (port: unknown): string => `--address 127.0.0.1:${String(port)} --provider ${provider}`;
  if (provider === "cli") {
    const config = `${startingConfig("ios-15")}snmp-server community planted-old RO\n`;
    const shell = await ShellSimulator.start({ platform: "ios", release: "ios-15", config, user: LOGIN });
    site.atEnd(() => shell.stop());
    return [`${at(shell.port)} --accept-new-host-key`, "--provider-option writeUntested=true"];
  }
  const device = await site.start(name, { initialConfigXml: TWO_PORTS + SYSTEM, gnmi: {}, restconf: {} });
  if (provider === "netconf") return [`${at(device.port)} --accept-new-host-key`, "--no-save"];
  const ca = join(site.folder, `${name}.pem`);
  writeFileSync(ca, device.tls.ca);
  return [`${at(device.ports[provider])} --tls-ca ${ca}`, `--no-save --yang ${resolve("examples/yang")}`];
}

function traceIn(file: string): Trace {
  const text = readFileSync(file, "utf8");
  expect(SECRETS.exec(text)?.[0]).toBeUndefined();
  return JSON.parse(text) as Trace;
}

async function played(trace: Trace): Promise<string> {
  const player = await playTrace(trace);
  site.atEnd(player.stop);
  return player.options;
}

test.for(PROVIDERS)("the trace of a %s device has no secrets, and replays its import", async (provider) => {
  const [address, options] = await started(provider, provider);
  const file = join(site.folder, `${provider}-trace.json`);
  await cli.ok(`device add ${provider} --credentials ${site.credentials} ${address} ${options} --tracing`);
  await cli.ok(`import ${provider}`);
  await cli.ok(`device trace ${provider} ${file}`);

  const copy = `${provider}-copy`;
  await cli.ok(`device add ${copy} --credentials ${site.credentials} ${await played(traceIn(file))} ${options}`);
  await cli.ok(`import ${copy}`);
  const shown = async (name: string) =>
    (await cli.ok(`show ${name}`))
      .split("\n")
      .filter((row) => !/secret|community|-copy/u.test(row) && !row.includes(provider));
  expect(await shown(copy)).toEqual(await shown(provider));

  const change = provider === "cli" ? "load cli @" : `set ${provider} /system/management/shared-secret planted-new`;
  expect(await cli.apply(change, "snmp-server community planted-new RW")).toMatch(/^applied/u);
  await cli.ok(`device trace ${provider} ${file}`);
  const sent = traceIn(file).sessions.flatMap(({ events }) => events.filter(({ kind }) => kind === "sent"));
  expect(sent.map(({ text }) => text).join("\n")).toMatch(/(?:shared-secret|community).*hidden\d\d/su);
});

test.for(PROVIDERS)("a failed %s login leaves a trace, which fails in the same way", async (provider) => {
  const name = `${provider}-locked`;
  const [address, options] = await started(name, provider);
  const file = join(site.folder, `${name}.json`);
  const login = JSON.stringify({ username: LOGIN.name, password: `planted-${name}` });
  const failed = await cli.tenure(
    `device probe ${name} --credentials file:@ ${address} ${options} --trace ${file} --json`,
    login,
  );
  expect(failed.code).not.toBe(0);
  const trace = traceIn(file);
  expect(trace.sessions.at(-1)).toMatchObject({ device: name, failure: { code: "AuthenticationFailed" } });
  expect(trace.sessions.at(-1)?.events).not.toEqual([]);

  const other = JSON.stringify({ username: LOGIN.name, password: `other-${name}` });
  const again = await cli.tenure(`device probe --credentials file:@ ${await played(trace)} ${options} --json`, other);
  expect(/"code": ?"\w+"/u.exec(again.text)?.[0]).toBe(/"code": ?"\w+"/u.exec(failed.text)?.[0]);
  expect(again.code).toBe(failed.code);
});

test("a device is traced only while a command or its setting asks for it", async () => {
  await site.imported(["quiet", "beside"]);
  const file = join(site.folder, "quiet.json");
  expect((await cli.tenure(`device trace quiet ${file}`)).text).toContain("--tracing");
  await cli.ok(`drift quiet --trace ${file}`);
  const { sessions } = traceIn(file);
  expect(sessions.map(({ device }) => device)).toEqual(["quiet"]);
  await cli.ok("drift quiet beside");
  await cli.ok(`device trace quiet ${file}`);
  expect(traceIn(file).sessions).toEqual(sessions);
});
