/** One login to a simulated IOS or EOS device: its privilege, prompt and open question. */
import { commitVlans } from "./behaviours/vtp.ts";
import { type Mistake, commandTable, mistakeText } from "./command-table.ts";
import { has, linesOf, valueOf } from "./config-lines.ts";
import { ConfigMode } from "./config-mode.ts";
import { EOS_SESSIONS, commitSession } from "./eos-sessions.ts";
import type { Call } from "./exec-command.ts";
import { CONFIGURE_GREETING, IOS_ROLLBACK, clockText } from "./ios-rollback.ts";
import type { Question, Reply } from "./reply.ts";
import type { ShellDevice } from "./shell-device.ts";
import { FORWARDING_COMMANDS } from "./show/forwarding.ts";
import { NEIGHBOR_COMMANDS } from "./show/neighbors.ts";
import { filtered } from "./show/output-filter.ts";
import { PING_COMMANDS } from "./show/ping.ts";
import { ROUTE_COUNT_COMMANDS } from "./show/route-counts.ts";
import { SWITCHING_COMMANDS } from "./show/switching.ts";
import { SYSTEM_COMMANDS } from "./show/system.ts";

const COMMANDS = [
  ...SYSTEM_COMMANDS,
  ...IOS_ROLLBACK,
  ...EOS_SESSIONS,
  ...SWITCHING_COMMANDS,
  ...ROUTE_COUNT_COMMANDS,
  ...FORWARDING_COMMANDS,
  ...NEIGHBOR_COMMANDS,
  ...PING_COMMANDS,
];
const PRIVILEGED = /^(?:configure|write|copy|clear|vtp|show (?:\w+-config|archive|configuration|snmp|vtp password))/u;
export const MORE = " --More-- ";
const INVALID: Mistake = { mistake: "invalid", reached: 0 };

export class ShellSession {
  hasEnded = false;
  readonly #device: ShellDevice;
  readonly #user: string;
  readonly #enable: string | undefined;
  readonly #hasTimestamps: boolean;
  #isPrivileged: boolean;
  #pageLength = 24;
  #config: ConfigMode | undefined;
  #question: Question | undefined;

  /** Without an `enable` password, the login is privileged. */
  constructor(device: ShellDevice, user: string, enable: string | undefined) {
    this.#device = device;
    this.#user = user;
    this.#enable = enable;
    this.#isPrivileged = enable === undefined;
    this.#hasTimestamps = linesOf(device.running, "line vty").some((vty) => has(vty, "exec prompt timestamp"));
  }

  get echoes(): boolean {
    return this.#question?.isPassword !== true;
  }

  /** A pager takes a single key. */
  get isPaging(): boolean {
    return this.#question?.text.endsWith(MORE) === true;
  }

  /** Empty while a question or a banner waits for input. */
  get prompt(): string {
    if (this.#question !== undefined) return this.echoes ? "" : "Password: ";
    const isIos = this.#device.platform === "ios";
    const name = valueOf(this.#device.running, "hostname") ?? (isIos ? "Switch" : "localhost");
    if (this.#config === undefined) return name + (this.#isPrivileged ? "#" : ">");
    return `${isIos ? name.slice(0, 20) : name}(${this.#config.name})#`;
  }

  /** Returns the output. */
  run(line: string): string {
    const reply = this.#question?.answer(line) ?? this.#command(line.trim());
    this.#question = undefined;
    if (typeof reply === "string") return reply;
    if ("mistake" in reply) return mistakeText(reply, line, this.prompt, this.#device.platform);
    this.#question = reply;
    return reply.text;
  }

  #command(line: string): Reply | Mistake {
    const config = this.#config;
    if (this.#device.platform === "eos" && config?.comment(line) === true) return "";
    if (line === "" || line.startsWith("!")) return "";
    if (config === undefined) return this.#exec(line);
    if (line.startsWith("do ")) return this.#exec(line.slice("do ".length));
    if (this.#device.platform === "eos" && /^(?:sh(?:ow?)? |wr|copy |clear |conf)/u.test(line)) return this.#exec(line);
    if (config.session !== undefined && /^(?:commit|abort$)/u.test(line)) return this.#endSession(config.session, line);
    const reply = this.#configure(config, line);
    return typeof reply === "string" ? commitVlans(config.root, this.#config?.headers ?? []) + reply : reply;
  }

  #configure(config: ConfigMode, line: string): Reply | Mistake {
    if (!/^(?:end|exit?|exit-address-family|exit-vrrp)$/u.test(line)) return config.run(line);
    if (line === "end" || !config.leaveBlock()) this.#config = undefined;
    return "";
  }

  #endSession(name: string, line: string): Reply | Mistake {
    const match = /^(?:abort|commit(?: timer (\d\d:\d\d:\d\d))?)$/u.exec(line);
    if (match === null) return INVALID;
    const seconds = match[1]?.split(":").reduce((sum, part) => sum * 60 + Number(part), 0);
    const refusal = line === "abort" ? "" : commitSession({ device: this.#device, user: this.#user }, name, seconds);
    if (refusal !== "") return refusal;
    this.#device.sessions.delete(name);
    this.#config = undefined;
    return "";
  }

  #exec(line: string): Reply | Mistake {
    const { platform, release } = this.#device.model;
    const [, typed = "", filter] = /^([^|]*)(?:\| *(.*))?/u.exec(line) ?? [];
    const command = commandTable(release).read("exec", typed.trim(), true);
    if ("mistake" in command) return command;
    if (command.verb !== "") return INVALID;
    if (!this.#isPrivileged && PRIVILEGED.test(command.text))
      return platform === "ios" ? INVALID : "% Invalid input (privileged mode required)";
    const wantsJson = filter === "json" && command.text.startsWith("show configuration sessions");
    const reply = this.#ownCommand(command.text) ?? this.#deviceCommand(command.text, wantsJson);
    if (typeof reply !== "string") return reply;
    const output = filter === undefined || wantsJson ? reply : filtered(reply, filter);
    if (output === undefined) return INVALID;
    return this.#paged(command.text.startsWith("show ") ? this.#timestamp() + output : output);
  }

  /** The rows are those of napalm-automation/napalm-ios, issue 53. */
  #timestamp(): string {
    if (!this.#hasTimestamps) return "";
    return `Load for five secs: 1%/0%; one minute: 2%; five minutes: 2%\nTime source is NTP, ${clockText(new Date())}\n\n`;
  }

  /** The commands that concern this login only. */
  #ownCommand(text: string): Reply | undefined {
    const device = this.#device;
    if (text.startsWith("enable")) return this.#raisePrivilege();
    if (text === "show privilege") return `Current privilege level is ${this.#isPrivileged ? 15 : 1}`;
    if (text === "show session-config" && this.#config !== undefined) return `${device.text(this.#config.root)}end`;
    if (text === "configure" || text === "configure terminal") {
      this.#config = new ConfigMode(device);
      return device.platform === "ios" ? CONFIGURE_GREETING : "";
    }
    if (text.startsWith("terminal length ")) this.#pageLength = Number(text.slice("terminal length ".length));
    else if (text === "disable") this.#isPrivileged = false;
    else if (text === "exit" || text === "logout") this.hasEnded = true;
    else return undefined;
    return "";
  }

  #deviceCommand(text: string, wantsJson: boolean): Reply | Mistake {
    const configure = (session?: string): void => {
      this.#config = new ConfigMode(this.#device, session);
    };
    const call: Call = { device: this.#device, user: this.#user, wantsJson, configure };
    for (const [pattern, run] of COMMANDS) {
      const match = pattern.exec(text);
      if (match !== null) return run(call, match.slice(1));
    }
    return INVALID;
  }

  #raisePrivilege(): Reply {
    if (this.#enable === undefined) this.#isPrivileged = true;
    if (this.#isPrivileged) return "";
    const answer = (password: string): string => {
      this.#isPrivileged = this.#device.acceptsPassword("enable", password, this.#enable);
      return this.#isPrivileged ? "" : "% Access denied";
    };
    return { text: "", isPassword: true, answer };
  }

  #paged(output: string): Reply {
    if (this.#pageLength === 0) return output;
    const rows = output.split("\n");
    const page = rows.splice(0, this.#pageLength);
    if (rows.length === 0) return output;
    return {
      text: `${page.join("\n")}\n${MORE}`,
      answer: (key) => (key.trim() === "" ? this.#paged(rows.join("\n")) : ""),
    };
  }
}
