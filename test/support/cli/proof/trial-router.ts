/** A real FRR router that returns to a known configuration, whatever a trial did to it. */
import { setTimeout as pause } from "node:timers/promises";
import { startFrr } from "../frr-releases.ts";
import { openVtysh } from "../vtysh-session.ts";

/** Only bounds the wait for a prompt: a command returns as soon as the router answers. */
const HANG_MS = 20_000;
/** FRR 10.3 may answer a line before it releases that line's lock. It then refuses the next without running it. */
const OWN_LOCK = "% command failed, could not lock running DS";

export class TrialRouter {
  readonly #release: string;
  readonly #daemons: readonly string[];
  #router;
  #session;

  constructor(release: string, daemons: readonly string[]) {
    this.#release = release;
    this.#daemons = daemons;
  }

  /** A new router, with the ports e1 and e2. */
  async restart(): Promise<void> {
    await this.stop();
    this.#router = await startFrr(this.#release, "trial", this.#daemons);
    await this.#router.run("sh", "-c", "ip link add e1 up type veth peer name e2 && ip link set e2 up");
    this.#session = await openVtysh(this.#router);
    await this.#session.send("configure");
  }

  /** In the present mode. Returns the router's answer. */
  async send(command: string): Promise<string> {
    const answer = await this.#exchange(command);
    if (!answer.includes(OWN_LOCK)) return answer;
    await pause(250);
    return this.#exchange(command);
  }

  async #exchange(command: string): Promise<string> {
    // Some values send a daemon into an endless loop. Stopping the router also ends vtysh.
    const timer = setTimeout(() => void this.#router.stop(), HANG_MS);
    try {
      const { output } = await this.#session.send(command);
      return output.trim();
    } catch (cause) {
      throw new Error(`no answer to "${command}"`, { cause });
    } finally {
      clearTimeout(timer);
    }
  }

  /** From the top level. Returns the answers, each after its command. */
  async configure(commands: readonly string[]): Promise<readonly string[]> {
    const answers = [];
    for (const command of ["end", "configure", ...commands]) {
      const answer = await this.send(command);
      if (answer !== "") answers.push(`${command}: ${answer}`);
    }
    return answers;
  }

  async running(): Promise<string> {
    const text = await this.send("do show running-config");
    return text.slice(text.indexOf("frr version")).replace(/\nend$/u, "");
  }

  async daemons(): Promise<readonly string[]> {
    return (await this.send("do show daemons")).split(/\s+/u);
  }

  async stop(): Promise<void> {
    await this.#session?.close();
    await this.#router?.stop();
  }
}
