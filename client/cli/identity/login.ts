import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { isatty } from "node:tty";
import { rolesText } from "../../../model/scoped-roles.ts";
import type { Command } from "commander";
import type { SessionView } from "../../../contract/api/identity/views.ts";
import { createApiClient } from "../../api-client.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { type ServerChoice, environmentToken, savedToken, serverAccess } from "../../remote/server-access.ts";
import { ExitCode } from "../exit-code.ts";
import type { Session } from "../session.ts";
import { type CliRun, addCommand } from "../command.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";
import { STANDARD_INPUT, readStandardInput } from "../../../runtime/user-file.ts";
import { unreadable } from "../../text-file.ts";

export function addLogin(program: Command, cli: CliRun): void {
  addCommand(program, cli, {
    usage: "console",
    summary: "Print a sign-in link for the web console. It works once, within 15 minutes.",
    examples: ["tenure console"],
    run: async ({ session }) => {
      const link = await session.api.call("POST /v1/session/codes");
      session.result(link, () => link.url);
      return ExitCode.ok;
    },
  });

  addCommand(program, cli, {
    usage: "login",
    summary: "Check a personal token and save it for this server. The token comes from TENURE_TOKEN or standard input.",
    examples: ["tenure login", "TENURE_URL=https://tenure.example.net tenure login < token.txt"],
    run: async ({ session }) => {
      const token = environmentToken(serverOf(session)) ?? (await askForToken(session));
      const view = await sessionWith(session, token);
      await savedToken(serverOf(session)).write(token);
      return showUser(session, view);
    },
  });

  addCommand(program, cli, {
    usage: "logout",
    summary: "Delete the saved token for this server. It stays valid until it expires or is revoked.",
    examples: ["tenure logout"],
    run: async ({ session }) => {
      await savedToken(serverOf(session)).remove();
      session.result({}, () => "Signed out.");
      return ExitCode.ok;
    },
  });

  addCommand(program, cli, {
    usage: "whoami",
    summary: "Show your name and roles.",
    examples: ["tenure whoami"],
    run: async ({ session }) => showUser(session, await session.api.call("GET /v1/session")),
  });
}

function serverOf({ dataFolder, terminal }: Session): ServerChoice {
  return { dataFolder, environment: terminal.environment };
}

function sessionWith(session: Session, token: string): Promise<SessionView> {
  return createApiClient({ ...serverOf(session), actor: session.actor, seen: session.seen, token }).call(
    "GET /v1/session",
  );
}

function showUser(session: Session, { user, mode }: SessionView): ExitCode {
  if (user === undefined)
    throw new CliError({ code: "unauthorized", message: "you are not signed in", remedy: "tenure login" });
  const name = mode === "local" ? session.actor : user.name;
  const roles = mode === "local" ? "all roles, since no users are configured" : rolesText(user) || "no role";
  session.result({ ...user, name, mode }, () => `${name}: ${roles}`);
  return ExitCode.ok;
}

async function askForToken(session: Session): Promise<string> {
  const terminal = isatty(0);
  if (terminal) await prompt(session);
  // Without an output stream, nothing is echoed.
  // oxlint-disable-next-line no-restricted-properties -- A person types the token.
  const lines = createInterface({ input: terminal ? process.stdin : Readable.from([await pipedToken()]), terminal });
  try {
    for await (const line of lines) if (line.trim() !== "") return line.trim();
  } finally {
    lines.close();
  }
  throw usageError("no token was given");
}

/** Does not wait for the end of the input, which the writer may keep open. */
async function pipedToken(): Promise<Buffer> {
  let hasToken = false;
  const endsToken = (piece: Buffer): boolean => {
    const text = hasToken ? piece.toString() : piece.toString().trimStart();
    hasToken ||= text !== "";
    return /[\r\n]/u.test(text);
  };
  return readStandardInput(INPUT_LIMITS.secret, endsToken).catch((error: unknown) => {
    throw unreadable(STANDARD_INPUT, error);
  });
}

async function prompt(session: Session): Promise<void> {
  const { methods } = await sessionWith(session, "");
  if (!methods.includes("token")) throw usageError("this server has no users; add one with tenure user add");
  const { addresses } = await serverAccess(serverOf(session));
  const links = addresses.map((address) => `${address}/v1/oidc/login?for=cli`);
  if (methods.includes("oidc")) session.remark(`To get a token, open ${links.join(" or ")}`);
  session.remark("Paste your token and press Enter (it is not shown):");
}
