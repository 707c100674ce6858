/** Follows a hint as each person to whom it is addressed, and leaves the lab's story as it was. */
import { Command } from "commander";
import { createApiClient } from "../../../client/api-client.ts";
import { addGroups } from "../../../client/cli/command-groups.ts";
import { ExitCode } from "../../../client/cli/exit-code.ts";
import { serverAccess } from "../../../client/remote/server-access.ts";
import { readApiAccess } from "../../../runtime/api/api-access.ts";
import { type Caller, guardApi } from "./guarded-api.ts";
import { type Hint, hasBlank } from "./hints.ts";
import type { Lab } from "./lab.ts";

/** These would start a server or use files, which no guard of the API can prevent. */
const LOCAL = /^tenure (?:up|login|logout|init|pull|admin secrets export-key)\b| --out /u;

/** Why the hint does not work as printed. Empty if it does. */
export async function followHint(lab: Lab, hint: Hint): Promise<readonly string[]> {
  if (hasBlank(hint) || LOCAL.test(hint.command)) return usageProblems(lab, hint);
  const callers = await callersOf(lab, hint.people);
  if (callers.length === 0) return [`nobody is ${hint.people.join(", ")}`];
  const problems: string[] = [];
  for (const caller of callers) problems.push(...(await runGuarded(lab, hint, caller)));
  return problems;
}

async function runGuarded(lab: Lab, { command }: Hint, caller: Caller): Promise<readonly string[]> {
  const guarded = await guardApi(caller);
  try {
    const { code, out, err } = await lab.run(`TENURE_URL=${guarded.url} TENURE_TOKEN=${caller.token} ${command}`);
    if (guarded.verdict !== undefined) return guarded.verdict.refusal === undefined ? [] : [guarded.verdict.refusal];
    if (code !== ExitCode.ok && code !== ExitCode.drift) return [`it exits with ${code}: ${err || out}`];
    for (const plan of guarded.plans) await cancel(caller, plan);
    return [];
  } finally {
    guarded.close();
  }
}

async function cancel({ api }: Caller, plan: string): Promise<void> {
  const { state } = await api.call("GET /v1/plans/:plan", { params: { plan } });
  if (state === "waiting") await api.call("POST /v1/plans/:plan/cancel", { params: { plan }, body: {} });
}

/** Without users, the reader has every role. */
async function callersOf(lab: Lab, people: readonly string[]): Promise<readonly Caller[]> {
  const environment = await lab.environment();
  const dataFolder = environment["TENURE_HOME"];
  const callerWith = async (choice: object): Promise<Caller> => {
    const { addresses, token } = await serverAccess({ dataFolder, ...choice });
    const api = createApiClient({ dataFolder, actor: environment["TENURE_ACTOR"], token });
    return { address: addresses[0], token, api };
  };
  const reader = await callerWith({ environment });
  if (people.length === 0) return [reader];
  const { api } = await callerWith({ token: (await readApiAccess(dataFolder)).token });
  const users = await api.call("GET /v1/users");
  if (users.length === 0) return [reader];
  const named = users.filter(({ name }) => people.includes(name));
  const withRole = users.filter(({ roles }) => roles.some((role) => people.includes(role))).slice(0, 1);
  const callers: Caller[] = [];
  for (const { name } of named.length === people.length ? named : withRole)
    callers.push(await callerWith({ token: (await api.call("POST /v1/tokens", { body: { user: name } })).token }));
  return callers;
}

const PARSED = new Error("parsed");

/** The real parser reads the command line, and the command does not run. */
async function usageProblems(lab: Lab, { command }: Hint): Promise<readonly string[]> {
  const { out } = await lab.run(`printf '%s\\n' ${command.replace(/\|\S+/gu, "")}`);
  const argv = out.trimEnd().split("\n").slice(1);
  const program = new Command("tenure").exitOverride().configureOutput({ writeErr: () => {} });
  program.hook("preAction", () => Promise.reject(PARSED));
  await addGroups(program, { terminal: undefined, finish: () => {} }, argv[0]);
  const error = await program.parseAsync(argv, { from: "user" }).catch((thrown) => thrown);
  return error === PARSED ? [] : [error.message];
}
