/**
 * Configuration sessions of EOS. The manual's chapter "Configure Session" says that a commit overwrites changes made since the session began.
 * The current JSON, the abort message and the refusal of a second commit are recorded on 4.36.1F, and the table follows
 * a published layout of 4.35.0F. The form before 4.32 has the fields that NAPALM reads. Other wording is unconfirmed.
 */
import type { Groups } from "./behaviours/behaviour.ts";
import { type Call, type ExecCommand, columns } from "./exec-command.ts";
import type { ShellDevice } from "./shell-device.ts";

const MAX_PENDING = 5;

export const EOS_SESSIONS: readonly ExecCommand[] = [
  [
    /^show configuration sessions/u,
    ({ device, wantsJson }) => (wantsJson ? sessionsJson(device) : sessionsTable(device)),
  ],
  [/^configure session (\S+)(?: (\w+))?/u, configureSession],
];

/** Returns the refusal, or an empty string. */
export function commitSession({ device, user }: Pick<Call, "device" | "user">, name: string, seconds?: number): string {
  const edited = device.sessions.get(name);
  if (edited === undefined) return `% Cannot commit non-existent session ${name}`;
  if (device.pending !== undefined)
    return `% Cannot commit session ${name} (another session ${device.pending.owner} is pending commit timer)`;
  if (seconds !== undefined) device.startTimer(name, seconds);
  device.running = edited;
  device.sessions.delete(name);
  device.lastCommit = { name, user, time: new Date() };
  return "";
}

function configureSession(call: Call, [name = "", verb]: Groups): string {
  const { device } = call;
  const { sessions } = device;
  if (name === device.pending?.owner) {
    if (verb === undefined) return `% Cannot enter session ${name} (pendingCommitTimer)`;
    device.settle(verb === "commit" ? "confirm" : "revert");
    if (verb === "abort") return "Commit timer canceled, reverting running-config to a previous checkpoint...done";
  } else if (verb === "commit") return commitSession(call, name);
  else if (verb === "abort") sessions.delete(name);
  else {
    if (name === device.lastCommit?.name) return `% Cannot enter session ${name} (completed)`;
    if (!sessions.has(name) && sessions.size >= MAX_PENDING)
      return "% Maximum number of pending sessions has been reached";
    sessions.set(name, sessions.get(name) ?? structuredClone(device.running));
    call.configure(name);
  }
  return "";
}

function statesOf({ sessions, pending, lastCommit, model }: ShellDevice): Map<string, string> {
  const isOld = model.release === "eos-4.28";
  const states = new Map(Array.from(sessions.keys(), (name) => [name, "pending"]));
  if (lastCommit !== undefined) states.set(lastCommit.name, isOld ? "completed" : "committed");
  if (pending !== undefined) states.set(pending.owner, isOld ? "pendingCommitTimer" : "committed");
  return states;
}

/** In seconds since 1970. */
function expiry({ pending }: ShellDevice): number {
  return pending === undefined ? 0 : pending.started.getTime() / 1000 + pending.seconds;
}

function sessionsJson(device: ShellDevice): string {
  const { pending, lastCommit } = device;
  const sessions = Array.from(statesOf(device), ([name, state]): [string, object] => {
    const commit = name === lastCommit?.name && {
      completedTime: lastCommit.time.getTime() / 1000,
      commitUser: lastCommit.user,
    };
    const timer = state === "pendingCommitTimer" && { commitBy: expiry(device) };
    return [name, { state, ...commit, ...timer, description: "", instances: {} }];
  });
  const current = device.model.release === "eos-4.35" && {
    mergeOnCommit: false,
    saveToStartupConfigOnCommit: false,
    ...(pending && { commitTimerSessionName: pending.owner, commitTimerExpireTime: expiry(device) }),
  };
  const limits = { maxSavedSessions: 1, maxOpenSessions: MAX_PENDING };
  return JSON.stringify({ sessions: Object.fromEntries(sessions), ...limits, ...current }, undefined, 4);
}

function sessionsTable(device: ShellDevice): string {
  const rows = ["Maximum number of completed sessions: 1", `Maximum number of pending sessions: ${MAX_PENDING}`];
  const isCurrent = device.model.release === "eos-4.35";
  if (isCurrent) rows.push("Merge on commit is disabled", "Autosave to startup-config on commit is disabled");
  if (isCurrent && device.pending !== undefined) {
    const left = new Date(expiry(device) * 1000 - Date.now()).toISOString().slice(12, 19);
    rows.push(
      "",
      `Session with pending commit timer: ${device.pending.owner}`,
      `Time left until commit timer expiry: in ${left}`,
    );
  }
  const states = [...statesOf(device)];
  const widths = [1, Math.max(4, ...states.map(([name]) => name.length)), 18, 5, 8];
  rows.push(
    "",
    columns(widths, "", "Name", "State", "User", "Terminal"),
    widths.map((width) => "-".repeat(width)).join(" "),
  );
  return [...rows, ...states.map((cells) => columns(widths, "", ...cells))].join("\n");
}
