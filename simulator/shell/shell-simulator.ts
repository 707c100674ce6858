/** A simulated IOS or EOS device behind an SSH server on 127.0.0.1. */
import type { Credentials, Login } from "../protocols/logins.ts";
import type { SessionWire } from "../protocols/netconf/netconf-session.ts";
import { SshServer, generateHostKey } from "../protocols/netconf/ssh-server.ts";
import type { Platform } from "./releases.ts";
import { type DeviceOptions, ShellDevice } from "./shell-device.ts";
import { MORE, ShellSession } from "./shell-session.ts";

export interface ShellOptions extends DeviceOptions {
  readonly platform: Platform;
  readonly config: string;
  /** Valid until a `username` command changes this user's secret. */
  readonly user: { readonly name: string; readonly password: string };
  /** Without it, a login is privileged. */
  readonly enable?: string;
  readonly port?: number;
  readonly hostKey?: string;
}

/** Returns the output of a line, which it may run. Undefined drops the connection. */
export type LineFault = (line: string, run: () => string) => string | undefined;

/** No prompt follows a pager or a question. */
const WAITS = /(?:--More-- |\[confirm\]|\][?:] )$/u;

const ERASE_MORE = ["\b", " ", "\b"].map((each) => each.repeat(MORE.length)).join("");

export class ShellSimulator {
  readonly device: ShellDevice;
  /** The lines received, without passwords for `enable`. */
  readonly log: string[] = [];
  fault: LineFault | undefined;
  readonly #server: SshServer;

  static async start(options: ShellOptions): Promise<ShellSimulator> {
    const simulator = new ShellSimulator(options);
    await simulator.#server.listen();
    return simulator;
  }

  private constructor(options: ShellOptions) {
    const { platform, config, user, enable, port = 0, hostKey = generateHostKey() } = options;
    this.device = new ShellDevice(platform, config, options);
    this.#server = new SshServer({
      port,
      hostKey,
      passwordMethod: "password",
      serves: "shell",
      logins: { users: [user], attempt: (given) => this.#login(given, user) },
      onSession: (wire, name) => ({
        receive: this.#terminal(wire, new ShellSession(this.device, name, enable)),
        transportClosed: () => undefined,
      }),
    });
  }

  get port(): number {
    return this.#server.port;
  }

  get fingerprint(): string {
    return this.#server.fingerprint;
  }

  stop(): Promise<void> {
    return this.#server.close();
  }

  #login(given: Credentials, user: ShellOptions["user"]): Login {
    if (!this.device.reachable) return { kind: "dropped" };
    if (given.kind !== "password") return { kind: "rejected" };
    const initial = given.user === user.name ? user.password : undefined;
    const isValid = this.device.acceptsPassword(`username ${given.user}`, given.password, initial);
    return isValid ? { kind: "accepted", user: given.user } : { kind: "rejected" };
  }

  /** Undefined if the line or its answer is lost. */
  #answer(session: ShellSession, line: string): string | undefined {
    if (!this.device.keepsSessions) return undefined;
    this.log.push(session.echoes ? line : "");
    const run = (): string => session.run(line);
    return this.fault === undefined ? run() : this.fault(line, run);
  }

  #terminal(wire: SessionWire, session: ShellSession): (bytes: Uint8Array) => void {
    const print = (text: string): void => {
      wire.write(Buffer.from(text.replaceAll("\n", "\r\n")));
    };
    const withPrompt = (output: string): string =>
      WAITS.test(output) ? output : `${output}${output && "\n"}${session.prompt}`;
    let typed = "";
    print(`\n${session.prompt}`);
    return (bytes) => {
      const text = Buffer.from(bytes).toString();
      if (session.isPaging && text === " ") {
        print(ERASE_MORE + withPrompt(session.run(text)));
        return;
      }
      const rows = (typed + text).split(/\r\n?|\n/u);
      let echoed = typed.length;
      typed = rows.pop() ?? "";
      for (const line of rows) {
        const echo = session.echoes ? line : "";
        const output = this.#answer(session, line);
        if (output === undefined || !this.device.keepsSessions) {
          wire.drop();
          return;
        }
        if (session.hasEnded) {
          wire.end();
          return;
        }
        print(`${echo.slice(echoed)}\n${withPrompt(output)}`);
        echoed = 0;
      }
      if (session.echoes && typed.length > echoed) print(typed.slice(echoed));
    };
  }
}
