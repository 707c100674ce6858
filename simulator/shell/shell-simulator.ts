/** A simulated IOS or EOS device behind an SSH server on 127.0.0.1. */
import type { SessionWire } from "../protocols/netconf/netconf-session.ts";
import { SshServer, generateHostKey } from "../protocols/netconf/ssh-server.ts";
import type { Platform } from "./config-lines.ts";
import { ShellDevice } from "./shell-device.ts";
import { ShellSession } from "./shell-session.ts";

export interface ShellOptions {
  readonly platform: Platform;
  readonly config: string;
  readonly user: { readonly name: string; readonly password: string };
  /** Without it, a login is privileged. */
  readonly enable?: string;
}

/** Returns the output of a line, which it may run. Undefined drops the connection. */
export type LineFault = (line: string, run: () => string) => string | undefined;

/** No prompt follows a pager or a question. */
const WAITS = /(?:--More-- |\[confirm\])$/u;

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

  private constructor({ platform, config, user, enable }: ShellOptions) {
    this.device = new ShellDevice(platform, config);
    this.#server = new SshServer({
      ...{ port: 0, hostKey: generateHostKey(), passwordMethod: "password", serves: "shell" },
      logins: {
        users: [user],
        attempt: (given) =>
          given.kind === "password" && given.user === user.name && given.password === user.password
            ? { kind: "accepted", user: user.name }
            : { kind: "rejected" },
      },
      onSession: (wire) => ({
        receive: this.#terminal(wire, new ShellSession(this.device, user.name, enable)),
        transportClosed: () => undefined,
      }),
    });
  }

  get port(): number {
    return this.#server.port;
  }

  stop(): Promise<void> {
    return this.#server.close();
  }

  #terminal(wire: SessionWire, session: ShellSession): (bytes: Uint8Array) => void {
    const print = (text: string): void => {
      wire.write(Buffer.from(text.replaceAll("\n", "\r\n")));
    };
    let typed = "";
    print(`\n${session.prompt}`);
    return (bytes) => {
      const rows = (typed + Buffer.from(bytes).toString()).split(/\r\n?|\n/u);
      let echoed = typed.length;
      typed = rows.pop() ?? "";
      for (const line of rows) {
        const echo = session.echoes ? line : "";
        this.log.push(echo);
        const run = (): string => session.run(line);
        const output = this.fault === undefined ? run() : this.fault(line, run);
        if (output === undefined) {
          wire.drop();
          return;
        }
        print(`${echo.slice(echoed)}\n${WAITS.test(output) ? output : `${output}${output && "\n"}${session.prompt}`}`);
        echoed = 0;
      }
      if (session.echoes && typed.length > echoed) print(typed.slice(echoed));
    };
  }
}
