/** The simulated IOS device. Most leafs of the model are descriptions of ports, so equal values are equal lines in sibling blocks. */
import { parseConfig } from "../../simulator/shell/config-lines.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { CREDENTIALS, USER } from "../support/pipeline-world.ts";
import type { Account } from "./account.ts";
import { cliConfig, nodesInLines, routeLines } from "./notation.ts";
import type { Table } from "./tables.ts";

export const PROFILE = { kind: "device-profile", name: "lab", provider: "cli", extends: "cisco-ios-cli" };
/** It gives each NTP server another path, and changes no command. */
export const OTHER_DIALECT = { patterns: "ntp server <clock:address>" };

export const NEXT = "env:TENURE_TEST_NEXT";
export const MISTYPED = "env:TENURE_TEST_MISTYPED";
const PASSWORDS: Table<string> = { [CREDENTIALS]: USER.password, [NEXT]: "next-word", [MISTYPED]: "next-wrod" };
export const ROTATION = `username ${USER.name} secret ${PASSWORDS[NEXT]}`;
export const ROTATION_ENV = {
  TENURE_TEST_NEXT_USERNAME: USER.name,
  TENURE_TEST_NEXT_PASSWORD: PASSWORDS[NEXT],
  TENURE_TEST_MISTYPED_USERNAME: USER.name,
  TENURE_TEST_MISTYPED_PASSWORD: PASSWORDS[MISTYPED],
};

/** Undefined drops the connection. */
type Fault = (line: string, run: () => string) => string | undefined;

export class CliDevice {
  readonly #shell: ShellSimulator;
  #fault: Fault | undefined;

  static async start(nodes: Table<string>, user: Account): Promise<CliDevice> {
    return new CliDevice(await ShellSimulator.start({ platform: "ios", config: cliConfig(nodes), user }));
  }

  private constructor(shell: ShellSimulator) {
    this.#shell = shell;
    shell.fault = (line, run) => {
      const reply = line.includes("show ip route") ? (): string => this.#withRoutes(run) : run;
      return this.#fault === undefined ? reply() : this.#fault(line, reply);
    };
  }

  /** The simulator runs no routing protocol, so the learned routes are static ones that last for one command. */
  #withRoutes(run: () => string): string {
    const { device } = this.#shell;
    const { running } = device;
    device.running = parseConfig(`${device.fullText()}\n${routeLines(this.nodes())}`);
    const output = run();
    device.running = running;
    return output;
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
    return nodesInLines(this.#shell.device.fullText());
  }

  configure(nodes: Table<string>): void {
    this.#shell.device.running = parseConfig(cliConfig(nodes));
  }

  setDown(isDown: boolean): void {
    this.#fault = isDown ? () => undefined : undefined;
  }

  accepts(reference: string): boolean {
    return this.#shell.device.acceptsPassword(`username ${USER.name}`, PASSWORDS[reference]!, USER.password);
  }

  /** Carries out the command, and drops the connection instead of a reply. */
  cutAfter(command: string): void {
    this.#fault = (line, run) => {
      const output = run();
      return line === command ? undefined : output;
    };
  }

  /** Refuses the command with this index in the next write. `meanwhile` gives the nodes that a colleague sets just before. */
  refuse(index: number, meanwhile: () => Table<string>): void {
    const shell = this.#shell;
    this.#fault = (_line, run) => {
      const start = shell.log.indexOf("configure terminal");
      if (start < 0 || shell.log.length < start + index + 2) return run();
      this.#fault = undefined;
      this.configure({ ...this.nodes(), ...meanwhile() });
      return "% Error: The table is full";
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
