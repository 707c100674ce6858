/** EOS: a named configuration session, and `commit timer`. */
import { randomUUID } from "node:crypto";
import { digestOfParts } from "../../read.ts";
import type { PendingCommitReply } from "../../write.ts";
import type { Shell } from "../shell.ts";
import { TIMED, sessionStates } from "./eos-states.ts";
import { type Mechanism, enter, refusal, timerRuns } from "./mechanism.ts";
import { filled, sessionCommands } from "./session-commands.ts";

const KNOWN_STATES = [TIMED, "pending", "completed", "committed", "aborted"];

export function eosSession(shell: Shell): Mechanism {
  const commands = sessionCommands("eos-session", shell.rules);
  const outside = shell.modeOf(shell.prompt);
  let session = "";
  const abandon = async (): Promise<void> => {
    await shell.runAndLearn(commands.leave);
    await shell.run(filled(commands.cancel, { session }));
  };
  return {
    isAtomic: true,
    async requireIdle() {
      for (const [name, state] of await sessionStates(shell))
        if (state === TIMED) throw timerRuns(shell, `session ${name}`);
    },
    begin(timer) {
      session = nameOf(timer?.id);
      return enter(shell, filled(commands.enter, { session }));
    },
    async finish(timer) {
      const time = timer && new Date(timer.seconds * 1000).toISOString().slice(11, 19);
      const command = time === undefined ? commands.commit : filled(commands.timed, { time });
      const output = await shell.runAndLearn(command, { timeout: "commit" });
      const isOpen = shell.modeOf(shell.prompt) !== outside;
      if (isOpen) await abandon();
      if (isOpen || /^%/mu.test(output)) throw refusal(shell, command, output);
      if (timer !== undefined) await requireTimer(shell, session);
    },
    abandon,
    show: commands.pending,
    confirmedCommit: {
      persistent: true,
      confirm: (id) => settle(shell, id === undefined ? session : nameOf(id), "confirm"),
      cancel: (id) => settle(shell, id === undefined ? session : nameOf(id), "cancel"),
    },
  };
}

function nameOf(id: string = randomUUID()): string {
  return `tenure-${digestOfParts([id]).slice(0, 12)}`;
}

/** A timer that Tenure cannot see could be neither confirmed nor cancelled later, so the session is aborted now. */
async function requireTimer(shell: Shell, session: string): Promise<void> {
  const state = (await sessionStates(shell)).get(session);
  if (state === TIMED) return;
  const { cancel, timers } = sessionCommands("eos-session", shell.rules);
  await shell.runAndLearn(filled(cancel, { session }), { timeout: "commit" });
  throw refusal(shell, timers, `no commit timer for session ${session} (state: ${state ?? "not listed"})`);
}

/** A cancel also removes a session that a lost connection left uncommitted. A confirm must not commit one. */
async function settle(shell: Shell, name: string, verb: "confirm" | "cancel"): Promise<PendingCommitReply> {
  const state = (await sessionStates(shell)).get(name);
  const commands = sessionCommands("eos-session", shell.rules);
  if (state !== undefined && !KNOWN_STATES.includes(state))
    throw refusal(shell, commands.timers, `the unknown state ${state} of session ${name}`);
  if (state !== TIMED && !(state === "pending" && verb === "cancel"))
    return { kind: "not-pending", message: `session ${name} has no commit timer` };
  const command = filled(commands[verb], { session: name });
  const output = await shell.runAndLearn(command, { timeout: "commit" });
  if ((await sessionStates(shell)).get(name) === state) throw refusal(shell, command, output);
  return { kind: "done", warnings: [] };
}
