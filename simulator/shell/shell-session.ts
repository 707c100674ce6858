/** One login to a simulated IOS or EOS device: its modes and its operational commands. */
import { type Block, INVALID, configure, modeOf, printConfig } from "./config-lines.ts";
import type { ShellDevice } from "./shell-device.ts";

const NO_TIMER = "%No Rollback Confirmed Change pending";

export class ShellSession {
  readonly #device: ShellDevice;
  readonly #user: string;
  /** Set until the session is privileged. */
  #enable: string | undefined;
  #asksPassword = false;
  #pages = true;
  #modes: Block[] = [];
  #session: string | undefined;
  #banner: string | undefined;

  constructor(device: ShellDevice, user: string, enable: string | undefined) {
    this.#device = device;
    this.#user = user;
    this.#enable = enable;
  }

  get echoes(): boolean {
    return !this.#asksPassword;
  }

  get prompt(): string {
    if (this.#asksPassword) return "Password: ";
    if (this.#banner !== undefined) return "";
    const name = this.#device.linesOf("hostname ")[0]?.text.slice("hostname ".length) ?? "Router";
    const block = this.#modes.at(-1);
    if (block === undefined) return name + (this.#enable === undefined ? "#" : ">");
    const mode = ["config", this.#session && `s-${this.#session.slice(0, 6)}`, modeOf(block.text)];
    return `${name.slice(0, 20)}(${mode.filter(Boolean).join("-")})#`;
  }

  /** Returns the output. */
  run(line: string): string {
    if (this.#asksPassword) {
      this.#asksPassword = false;
      if (line !== this.#enable) return "% Access denied";
      this.#enable = undefined;
      return "";
    }
    if (this.#modes.length === 0) return this.#exec(line);
    if (this.#banner !== undefined || line.startsWith("banner ")) return this.#bannerRow(line);
    if (line.startsWith("do ")) return this.#exec(line.slice(3));
    if (this.#session !== undefined && line.startsWith("commit")) return this.#commit(this.#session, line);
    // On EOS, the configuration as it would be after the commit.
    if (this.#session !== undefined && line === "show session-config")
      return `${printConfig(this.#modes[0] ?? this.#device.running, "eos")}end`;
    if (line === "end") this.#modes = [];
    else if (line.startsWith("exit")) this.#modes.pop();
    else return configure(this.#modes, line, this.#device.platform);
    return "";
  }

  #bannerRow(row: string): string {
    const isFirst = this.#banner === undefined;
    const text = this.#banner === undefined ? row : `${this.#banner}\n${row}`;
    const isIos = this.#device.platform === "ios";
    this.#banner = (isIos ? /\^[^]*\^$/u.test(text) : row === "EOF") ? undefined : text;
    if (this.#banner !== undefined)
      return isFirst ? `Enter TEXT message. End with ${isIos ? "the character '^'" : "EOF"}.` : "";
    const kind = /^banner \w+/u.exec(text)?.[0] ?? "";
    configure(this.#modes, `no ${kind}`, this.#device.platform);
    this.#modes[0]?.lines.push({ text: isIos ? text.replaceAll("^", "^C") : text, lines: [] });
    return "";
  }

  #exec(line: string): string {
    const device = this.#device;
    if (line === "terminal length 0") this.#pages = false;
    if (line === "enable") this.#asksPassword = this.#enable !== undefined;
    if (/^(?:terminal |enable$|$)/u.test(line)) return "";
    if (line === "show version")
      return device.platform === "ios" ? "Cisco IOS Software, simulated" : "Arista vEOS, simulated";
    if (this.#enable !== undefined) return INVALID;
    if (line === "show privilege") return "Current privilege level is 15";
    if (line === "show interfaces") return device.linesOf("interface ").map(portStatus).join("\n");
    if (line === "show running-config") {
      const text = device.text();
      const head =
        device.platform === "ios"
          ? `Building configuration...\n\nCurrent configuration : ${String(text.length)} bytes\n`
          : "";
      return this.#pages ? " --More-- " : `${head}! Time: ${new Date().toISOString()}\n${text}end`;
    }
    if (line !== "write memory") return device.platform === "ios" ? this.#iosExec(line) : this.#eosExec(line);
    device.startup = device.text();
    return device.platform === "ios" ? "Building configuration...\n[OK]" : "Copy completed successfully.";
  }

  #iosExec(line: string): string {
    const device = this.#device;
    const { pending } = device;
    const hasArchive = device.linesOf("archive").length > 0;
    if (line === "show archive")
      return hasArchive ? "The next archive file will be named flash:backup-1" : "Archive feature not enabled";
    if (/^(?:show archive config rollback timer|configure confirm|configure revert now)$/u.test(line)) {
      if (pending === undefined) return NO_TIMER;
      if (line.startsWith("show"))
        return `Time configured(or reconfigured): ${pending.started.toISOString()}\nTimer type: absolute timer\nTimer value: ${String(pending.seconds / 60)} min\nUser: ${pending.owner}`;
      if (pending.owner !== this.#user) return "%Only the user who started the change can end it";
      device.settle(line.endsWith("confirm") ? "confirm" : "revert");
      return "";
    }
    const [start, minutes] = /^configure terminal(?: revert timer (\d+))?$/u.exec(line) ?? [];
    if (start === undefined) return INVALID;
    if (minutes !== undefined) {
      if (!hasArchive || pending !== undefined) return "%Rollback Confirmed Change cannot start";
      device.startTimer(this.#user, Number(minutes) * 60);
    }
    this.#modes = [device.running];
    return minutes === undefined
      ? "Enter configuration commands, one per line."
      : "Rollback Confirmed Change: Backing up current running config to flash:backup-1";
  }

  #eosExec(line: string): string {
    const device = this.#device;
    const { sessions, pending } = device;
    if (line === "show configuration sessions") {
      const rows = [
        ...Array.from(sessions.keys(), (name) => `  ${name} pending`),
        pending ? `  ${pending.owner} pendingCommitTimer` : "",
      ];
      return ["Maximum number of pending sessions: 5", "  Name State", ...rows].join("\n");
    }
    const [, name, verb] = /^configure session (\S+)(?: (commit|abort))?$/u.exec(line) ?? [];
    if (name === undefined) return INVALID;
    if (name === pending?.owner) {
      if (verb === undefined) return "% Cannot enter a session in state pendingCommitTimer";
      device.settle(verb === "commit" ? "confirm" : "revert");
    } else if (verb === "commit") return this.#commit(name, verb);
    else if (verb === "abort") sessions.delete(name);
    else {
      const copy = sessions.get(name) ?? structuredClone(device.running);
      sessions.set((this.#session = name), copy);
      this.#modes = [copy];
    }
    return "";
  }

  #commit(name: string, line: string): string {
    const device = this.#device;
    const edited = device.sessions.get(name);
    if (edited === undefined || device.pending !== undefined)
      return "% Cannot commit: no such session, or another has a commit timer";
    const time = /^commit timer (\d\d:\d\d:\d\d)$/u.exec(line)?.[1];
    if (time !== undefined) device.startTimer(name, Date.parse(`1970-01-01T${time}Z`) / 1000);
    device.running = edited;
    device.sessions.delete(name);
    this.#modes = [];
    return "";
  }
}

function portStatus({ text, lines }: Block): string {
  const isShut = lines.some((each) => each.text === "shutdown");
  return `${text.slice("interface ".length)} is ${isShut ? "administratively down, line protocol is down" : "up, line protocol is up"}`;
}
