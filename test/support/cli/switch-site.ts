/** A site with simulated IOS switches, whose configuration a test can edit out of band. */
import { ShellSimulator } from "../../../simulator/shell/shell-simulator.ts";
import { LOGIN, startSite } from "../pipeline-site.ts";
import { commandLine } from "./lab.ts";

const login = { username: LOGIN.name, password: LOGIN.password };

export async function switchSite() {
  const site = await startSite({ skipsPauses: true });
  const cli = commandLine(site);
  const start = async (config: string) => {
    const shell = await ShellSimulator.start({ platform: "ios", config, user: LOGIN });
    site.atEnd(() => shell.stop());
    return shell;
  };
  /** Adds and imports it. */
  const added = async (name: string, config: string, options = "--provider-option writeUntested=true") => {
    const shell = await start(`hostname ${name}\n${config}`);
    await cli.add(name, shell.port, login, `--provider cli ${options}`);
    return shell;
  };
  const neverRead = async (name: string) => {
    const { port } = await start(`hostname ${name}`);
    const options = "--provider cli --credentials file:@ --accept-new-host-key";
    await cli.ok(`device add ${name} --address 127.0.0.1:${port} ${options}`, JSON.stringify(login));
  };
  return { site, cli, start, added, neverRead };
}

/** Deletes the lines that start with these words, at any depth. */
export function loseLines(block, start: string): void {
  const kept = block.lines.filter(({ text }) => !text.startsWith(start));
  block.lines.splice(0, Infinity, ...kept);
  for (const line of kept) loseLines(line, start);
}

export function gainLine(block, text: string, ...below: readonly string[]): void {
  block.lines.push({ text, lines: below.map((each) => ({ text: each, lines: [] })) });
}
