/** Runs the commands of the README that `tenure init` writes, on one device. */
import { execFileSync, execSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { commandLine, summary } from "./cli/lab.ts";
import type { Site } from "./pipeline-site.ts";

export interface StarterDevice {
  readonly port: number;
  readonly credentials: string;
  /** What the platform needs beside the README's options of `inventory load`. */
  readonly options: readonly string[];
  /** Lines that give a port the description `old-name`, or the path of a description. */
  readonly paste: { readonly lines: string } | { readonly path: string };
  /** The platform has no kind NTP, so the README says to delete the example rule. */
  readonly lacksNtp?: boolean;
  running(): string | Promise<string>;
}

/** Adopts the device as r1, pulls a change that was made outside the files, and changes it again in its file. */
export async function followStarter(site: Site, device: StarterDevice): Promise<void> {
  const cli = commandLine(site);
  const folder = join(site.folder, "net");
  await cli.ok(["init", folder]);
  const readme = readFileSync(join(folder, "README.md"), "utf8");
  const git = (...args: readonly string[]): string =>
    execFileSync("git", ["-C", folder, "-c", "user.name=noc", "-c", "user.email=noc@example.net", ...args]).toString();

  async function run(line: string): Promise<string> {
    const [program, ...words] = line.match(/"[^"]*"|\S+/gu).map((word) => word.replace(/["']/gu, ""));
    if (program === "git") return git(...words);
    const args = words.map((word) => (/^(?:network\/|inventory\.csv)/u.test(word) ? join(folder, word) : word));
    if (words[0] === "inventory") return cli.ok([...args, ...device.options]);
    if (words[0] !== "service") return cli.ok(args);
    // `--apply` asks on a terminal.
    const plan = JSON.parse(await cli.ok([...args.filter((word) => word !== "--apply"), "--json"]));
    expect(summary(await site.apply(plan))).toMatch(/^applied/u);
    return `${plan.operations} operations`;
  }

  async function follow(heading: string): Promise<string> {
    const sections = readme.split(/^## /mu);
    const lines = sections.find((each) => each.startsWith(heading)).match(/(?<=^ {4}).*/gmu);
    let output = "";
    for (const line of lines) output = await run(line);
    return output;
  }

  if (device.lacksNtp) execSync(/`(rm .*)`/u.exec(readme)[1], { cwd: folder });
  const row = `r1,127.0.0.1:${device.port},${device.credentials}`;
  writeFileSync(join(folder, "inventory.csv"), `name,address,credentials\n${row}\n`);
  const before = await device.running();
  expect(await follow("Adopt the running configuration")).toBe("0 operations");
  expect(await device.running()).toBe(before);

  const { paste } = device;
  const pasted = "lines" in paste ? cli.apply("load r1 @", paste.lines) : cli.apply(`set r1 ${paste.path} old-name`);
  expect(await pasted).toMatch(/^applied/u);
  await follow("Pull changes into the files");
  git("commit", "--all", "--message", "Pull");
  expect(await follow("Make a change")).toBe("0 operations");

  const described = await device.running();
  expect(described).toContain("old-name");
  const file = join(folder, "network/services/devices/r1.yaml");
  writeFileSync(file, readFileSync(file, "utf8").replace("old-name", "new-name"));
  git("commit", "--all", "--message", "Rename");
  expect(await follow("Make a change")).toBe("1 operations");
  expect(await device.running()).toBe(described.replaceAll("old-name", "new-name"));
}
