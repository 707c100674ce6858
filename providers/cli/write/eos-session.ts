/** EOS: a named configuration session, and `commit timer`. */
import { randomUUID } from "node:crypto";
import { digestOfParts } from "../../read.ts";
import type { PendingCommitReply } from "../../write.ts";
import { type Shell, rowsOf } from "../shell.ts";
import { type Mechanism, enter, modeOf, refusal, timerRuns } from "./mechanism.ts";

const SHOW = "show configuration sessions";
const TIMED = "pendingCommitTimer";

export function eosSession(shell: Shell): Mechanism {
  let session = "";
  const abandon = async (): Promise<void> => {
    await shell.runAndLearn("end");
    await shell.run(`configure session ${session} abort`);
  };
  return {
    isAtomic: true,
    async requireIdle() {
      for (const [name, state] of await sessionStates(shell))
        if (state === TIMED) throw timerRuns(shell, `session ${name}`);
    },
    begin: (_change, timer) => enter(shell, `configure session ${(session = nameOf(timer?.id))}`),
    async finish(timer) {
      const command =
        timer === undefined ? "commit" : `commit timer ${new Date(timer.seconds * 1000).toISOString().slice(11, 19)}`;
      const output = await shell.runAndLearn(command, { timeout: "commit" });
      const isOpen = modeOf(shell.prompt).startsWith("conf");
      if (isOpen) await abandon();
      if (isOpen || /^%/mu.test(output) || (timer !== undefined && (await sessionStates(shell)).get(session) !== TIMED))
        throw refusal(shell, command, output);
    },
    abandon,
    confirmedCommit: {
      persistent: true,
      confirm: (id) => settle(shell, id === undefined ? session : nameOf(id), "commit"),
      cancel: (id) => settle(shell, id === undefined ? session : nameOf(id), "abort"),
    },
  };
}

function nameOf(id: string = randomUUID()): string {
  return `tenure-${digestOfParts([id]).slice(0, 12)}`;
}

/** An abort also removes a session that a lost connection left uncommitted. A confirm must not commit one. */
async function settle(shell: Shell, name: string, verb: "commit" | "abort"): Promise<PendingCommitReply> {
  const state = (await sessionStates(shell)).get(name);
  if (state !== TIMED && !(state === "pending" && verb === "abort"))
    return { kind: "not-pending", message: `session ${name} has no commit timer` };
  const command = `configure session ${name} ${verb}`;
  const output = await shell.runAndLearn(command, { timeout: "commit" });
  if ((await sessionStates(shell)).get(name) === state) throw refusal(shell, command, output);
  return { kind: "done", warnings: [] };
}

async function sessionStates(shell: Shell): Promise<ReadonlyMap<string, string>> {
  const output = await shell.run(SHOW);
  if (!/^Maximum number of pending sessions/mu.test(output)) throw refusal(shell, SHOW, output, "Unreachable");
  return new Map(
    rowsOf(output).map((row) => {
      const [name = "", state = ""] = row.replace(/^\*\s*/u, "").split(/\s+/u);
      return [name, state];
    }),
  );
}
