/** The simulated IOS device. Each leaf of the model is the description of a port, so equal values are equal lines in sibling blocks. */
import { parseConfig } from "../../simulator/shell/config-lines.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { USER } from "../support/pipeline-world.ts";
import { cliConfig, nodesInLines } from "./notation.ts";
import type { Table } from "./tables.ts";

export const PROFILE = { kind: "device-profile", name: "lab", provider: "cli", extends: "cisco-ios-cli" };
/** It gives each NTP server another path, and changes no command. */
export const OTHER_DIALECT = { patterns: "ntp server <clock:address>" };

export class CliDevice {
  readonly #shell: ShellSimulator;

  static async start(nodes: Table<string>): Promise<CliDevice> {
    return new CliDevice(await ShellSimulator.start({ platform: "ios", config: cliConfig(nodes), user: USER }));
  }

  private constructor(shell: ShellSimulator) {
    this.#shell = shell;
  }

  /** For `POST /v1/devices`. */
  get settings(): object {
    return {
      provider: "cli",
      profile: PROFILE.name,
      address: `127.0.0.1:${this.#shell.port}`,
      hostKey: { kind: "accept-new" },
      providerOptions: { writeUntested: "true" },
    };
  }

  nodes(): Table<string> {
    return nodesInLines(this.#shell.device.text());
  }

  configure(nodes: Table<string>): void {
    this.#shell.device.running = parseConfig(cliConfig(nodes));
  }

  setDown(isDown: boolean): void {
    this.#shell.fault = isDown ? () => undefined : undefined;
  }

  /** Refuses the command with this index in the next write, without a known error. `meanwhile` gives the nodes that a colleague sets just before. */
  refuse(index: number, meanwhile: () => Table<string>): void {
    const shell = this.#shell;
    shell.fault = (_line, run) => {
      const start = shell.log.indexOf("configure terminal");
      if (start < 0 || shell.log.length < start + index + 2) return run();
      shell.fault = undefined;
      this.configure({ ...this.nodes(), ...meanwhile() });
      return "The table is full";
    };
  }

  /** The commands of each visit to configuration mode since `clearLog`. */
  edits(): string[][] {
    const visits = this.#shell.log.join("\n").matchAll(/^configure terminal\n([^]*?)^end$/gmu);
    return Array.from(visits, ([, lines]) =>
      lines!.split("\n").filter((line) => line !== "" && !line.startsWith("do show ")),
    );
  }

  clearLog(): void {
    this.#shell.log.length = 0;
  }

  stop(): Promise<void> {
    return this.#shell.stop();
  }
}
