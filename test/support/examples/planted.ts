/** Plants secrets in the devices of a lab, and searches for them when its story has ended. */
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { dataPaths } from "../../../runtime/paths.ts";
import type { Release } from "../../../simulator/shell/releases.ts";
import { startingConfig } from "../../../simulator/shell/starting-config.ts";
import { startReceiver } from "../identity/webhook-receiver.ts";
import { PLANTED, leaks, readPlaces } from "../secret-search.ts";

/** Every secret that a page itself uses ends with it. */
const OF_PAGES = "-for-the-lab";
const SHELL_SECRETS = `snmp-server community a-${PLANTED}community ro\n`;
/** The models of the example network have no leaf for a secret. */
const BANNER = `<system xmlns="urn:tenure:lab:openconfig-system">
  <config><motd-banner>see ftp://ops:${PLANTED}banner@example.net</motd-banner></config></system>`;
/** The pages count the nodes of the first, and replace its hardware by the second. */
const SHOWN_DEVICES = ["ams-sw1", "ams-sw2"];

/**
 * The arguments of `tenure simulate`, with a configuration file in `folder` for each EOS switch of `--shell`. The pages
 * count the nodes and lines of the IOS switch.
 */
export function withPlantedShells(devices: string, folder: string): string {
  return devices.replace(/(?<= )eos-[\w.-]+(?= |$)/gu, (release) => {
    const name = release.replace(".", "-");
    const file = join(folder, `${name}.cfg`);
    writeFileSync(file, startingConfig(release as Release, name) + SHELL_SECRETS);
    return `${release}='${file}'`;
  });
}

/** Takes the output of `tenure simulate --control`. Devices that start from the files of a test have their secrets there. */
export async function plantInExampleNetwork(listing: string): Promise<void> {
  for (const [, name, url] of listing.matchAll(/^(\S+) .* (?:access|edge) .*control (http:\S+)$/gmu)) {
    if (SHOWN_DEVICES.includes(name)) continue;
    const reply = await fetch(`${url}/edit`, { method: "POST", body: BANNER });
    expect(reply.status, await reply.text()).toBe(200);
  }
}

export interface SecretWatch {
  /** Call it before each start of the server, because a page may replace `config.yaml`. */
  addWebhook(): void;
  /** `folder` has the inventory of `tenure simulate`. */
  expectNoLeak(folder: string, log: () => string): Promise<void>;
}

export async function watchSecrets(dataFolder: string): Promise<SecretWatch> {
  const receiver = await startReceiver();
  onTestFinished(receiver.stop);
  return {
    addWebhook() {
      const { configFile } = dataPaths(dataFolder);
      const line = `\nwebhooks: ${JSON.stringify([receiver.settings])}\n`;
      mkdirSync(dataFolder, { recursive: true, mode: 0o700 });
      if (!existsSync(configFile) || !readFileSync(configFile, "utf8").includes(line)) appendFileSync(configFile, line);
    },
    async expectNoLeak(folder, log) {
      const login = readFileSync(join(folder, ".tenure-lab", "lab.csv", "password"), "utf8");
      const places = await readPlaces({ dataFolder, receiver, log });
      expect.soft(leaks(places, [PLANTED, OF_PAGES, login]), "secrets in clear text").toEqual([]);
    },
  };
}
