/** Public recordings of IOS and EOS against the CLI provider. docs/development/testing.md says what TENURE_DIALOGUE_DIR holds. */
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { loadProfile } from "../../client/cli/offline/profile-file.ts";
import { prepare } from "../../providers/cli/login.ts";
import { cliWriter, mechanismOf } from "../../providers/cli/write/cli-writer.ts";
import { scriptedShell } from "../support/cli/scripted-shell.ts";
import { replayWrites } from "../support/cli/replay-writes.ts";

const ROOT = process.env["TENURE_DIALOGUE_DIR"];
const NETOPS = "netops/components/netops-admin/tests/fixtures";
const SCRAPLI = "scrapli_cfg/tests/integration/platform/scrapli_replay_sessions";
const UNICON = "unicon.plugins/src/unicon/plugins/tests/mock_data";
const TIMER = { seconds: 60, id: "t" };

const has = (folder) => ROOT !== undefined && existsSync(join(ROOT, folder));
const filesIn = (folder) => (has(folder) ? readdirSync(join(ROOT, folder)) : []);
const textOf = (...path) => readFileSync(join(ROOT, ...path), "utf8");
const profileOf = (name) => loadProfile(name.includes("eos") ? "arista-eos-cli" : "cisco-ios-cli");

/** For recordings without echo and prompt. Each step is the start of a command, its output, and the next mode. */
async function session(platform, steps) {
  const profile = await profileOf(platform);
  let name = "other";
  const shell = scriptedShell(profile, (line) => {
    name = /^configure session (\S+)/u.exec(line)?.[1] ?? name;
    const [, output, mode = ""] = line.startsWith(steps[0]?.[0]) ? steps.shift() : ["", "% Not recorded\n"];
    return `${line}\n${output.replaceAll("netops-c7-1", name)}sw${mode}#`;
  });
  return { profile, shell, mechanism: await mechanismOf(shell, shell.rules) };
}

function save(shell, profile) {
  return cliWriter(shell, profile, { requireIdle: () => Promise.resolve() }).saving.save();
}

describe.skipIf(!has("traces"))("traces of tenure device test", () => {
  test.for(filesIn("traces"))("%s replays", async (file) => {
    expect(await replayWrites(JSON.parse(textOf("traces", file)))).toContain("as predicted");
  });
});

describe.skipIf(!has(NETOPS))("netops", () => {
  const ios = (device, name) => textOf(NETOPS, "ios_c45", device, `${name}.txt`);
  const archive = (device) => ["show archive", ios(device, "show-archive__baseline")];
  const pending = (device) => ios(device, "show-archive-config-rollback-timer__pending");
  const eos = (name) => textOf(NETOPS, "eos_4_36_1F", name);
  const sessions = (state) => [
    "show configuration sessions detail | json",
    eos(`show-configuration-sessions-detail-json__${state}.json`),
  ];
  const opening = ["configure session", "", "(config-s-tenure)"];

  test.for(["iosvl2", "iolxe"])("%s starts its timer and reverts", async (device) => {
    const { mechanism } = await session("ios", [
      archive(device),
      ["configure terminal revert", ios(device, "configure-terminal-revert-timer-1__empty-safeguard"), "(config)"],
      ["do show archive config", pending(device), "(config)"],
      ["end", ""],
      ["show archive config", pending(device)],
      ["configure revert now", ios(device, "configure-revert-now__ok")],
      // This reply is not among the recordings.
      ["show archive config", "%No Rollback Confirmed Change pending\n"],
    ]);
    await mechanism.begin(TIMER);
    await mechanism.finish(TIMER);
    expect((await mechanism.confirmedCommit.cancel()).kind).toBe("done");
  });

  test.for(["iosvl2", "iolxe"])("%s shows another user's timer", async (device) => {
    const { mechanism } = await session("ios", [archive(device), ["show archive config", pending(device)]]);
    await expect(mechanism.requireIdle()).rejects.toThrow("has an unconfirmed change");
  });

  test("IOS refuses a second timer", async () => {
    const refusal = ios("iolxe", "configure-terminal-revert-timer__second-while-pending");
    const { mechanism } = await session("ios", [archive("iolxe"), ["configure terminal revert", refusal]]);
    await expect(mechanism.begin(TIMER)).rejects.toThrow("already activated");
  });

  test("IOS saves", async () => {
    const saving = ["write memory", ios("iosvl2", "write-memory__after-confirm")];
    const { shell, profile } = await session("ios", [archive("iosvl2"), saving]);
    expect(await save(shell, profile)).toEqual({ warnings: [] });
  });

  test("EOS starts its timer and reverts", async () => {
    const { mechanism } = await session("eos", [
      opening,
      ["commit timer", ""],
      sessions("timer-armed"),
      sessions("timer-armed"),
      ["configure session", eos("configure-session-abort__timer-armed.txt")],
      sessions("fired"),
    ]);
    await mechanism.begin(TIMER);
    await mechanism.finish(TIMER);
    expect((await mechanism.confirmedCommit.cancel()).kind).toBe("done");
  });

  test("EOS shows another user's timer", async () => {
    const { mechanism } = await session("eos", [sessions("timer-armed")]);
    await expect(mechanism.requireIdle()).rejects.toThrow("has an unconfirmed change");
  });

  test("an expired EOS timer is not confirmed", async () => {
    const { mechanism } = await session("eos", [sessions("fired")]);
    expect((await mechanism.confirmedCommit.confirm("t")).kind).toBe("not-pending");
  });

  test("EOS refuses a second timer", async () => {
    const refusal = ["commit timer", eos("commit-timer__rejected-other-pending.txt")];
    const { mechanism } = await session("eos", [opening, refusal]);
    await mechanism.begin(TIMER);
    await expect(mechanism.finish(TIMER)).rejects.toThrow("Cannot commit");
  });

  test("EOS saves", async () => {
    const { shell, profile } = await session("eos", [["write memory", eos("write-memory__ok.txt")]]);
    expect(await save(shell, profile)).toEqual({ warnings: [] });
  });
});

describe.skipIf(!has(SCRAPLI))("scrapli_cfg", () => {
  const files = filesIn(SCRAPLI).filter((name) => /commit\[(?:arista_eos|cisco_iosxe)-(?!.*telnet)/u.test(name));

  /** The outputs after the echo of a command. */
  function outputsAfter(file, command) {
    const [{ interactions }] = Object.values(parse(textOf(SCRAPLI, file)));
    const at = interactions.findIndex((each) => each.expected_channel_input === command);
    return interactions.slice(at + 2).flatMap((each) => each.channel_output || []);
  }

  test.for(files)("%s saves with the recorded command", async (file) => {
    const command = "copy running-config startup-config";
    const base = await profileOf(file);
    const profile = { ...base, shell: { ...base.shell, save: { ...base.shell.save, command } } };
    const outputs = outputsAfter(file, command);
    const shell = scriptedShell(profile, (line) => line + outputs.shift());
    shell.prompt = /\S+#/u.exec(outputs.join(""))[0];
    expect(await save(shell, profile)).toEqual({ warnings: [] });
  });

  test.for(files.filter((name) => name.includes("eos")))("%s logs in", async (file) => {
    const profile = await profileOf(file);
    const outputs = outputsAfter(file, "enable");
    const shell = scriptedShell(profile, (line) =>
      line.startsWith("terminal") ? `${line}\nlocalhost>` : line.replace("password", "") + outputs.shift(),
    );
    await prepare(shell, { profile, credentials: { enable: "password" } });
    expect(shell.prompt).toBe("localhost#");
  });
});

/** A mock is a set of states, each with a prompt and its commands. */
function statesOf(platform) {
  const files = filesIn(join(UNICON, platform)).filter((name) => name.endsWith(".yaml"));
  const options = { merge: true, uniqueKeys: false, maxAliasCount: -1, logLevel: "silent" };
  return Object.assign({}, ...files.map((name) => parse(textOf(UNICON, platform, name), options)));
}

/** Each way from a user prompt through `enable` to a privileged prompt. */
function loginsOf(platform) {
  const states = statesOf(platform);
  const prefaceOf = (state) => (typeof state?.preface === "string" ? state.preface : "");
  const promptOf = (state) => (prefaceOf(state) + (state?.prompt ?? "")).replaceAll("%N", "Router");
  const after = (state, line) => states[state?.commands?.[line]?.new_state];
  const isPrivileged = (state) => promptOf(state).trim().endsWith("#");
  return Object.entries(states).flatMap(([name, state]) => {
    const next = after(state, "enable");
    if (next === undefined || !promptOf(state).trim().endsWith(">")) return [];
    const password = Object.keys(next.commands ?? {}).find((line) => isPrivileged(after(next, line)));
    const path = isPrivileged(next) ? [state, next] : [state, next, after(next, password)];
    return isPrivileged(path.at(-1)) ? { platform, name, prompts: path.map(promptOf) } : [];
  });
}

describe.skipIf(!has(UNICON))("unicon.plugins", () => {
  test.for(["ios", "iosxe", "eos"].flatMap(loginsOf))("$platform $name logs in", async ({ platform, prompts }) => {
    const profile = await profileOf(platform);
    const [first, ...later] = prompts;
    const shell = scriptedShell(profile, (line) => `${line}\n${line.startsWith("terminal") ? first : later.shift()}`);
    await prepare(shell, { profile, credentials: { enable: "password" } });
    expect(shell.prompt).toBe(prompts.at(-1).trim().split("\n").at(-1));
  });
});
