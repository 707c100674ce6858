/** Finds the server and the token for a command: by `TENURE_URL`, or in the data directory. */
import type { ApiErrorBody } from "../../contract/api/common.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { errorCode } from "../../runtime/durable-folder.ts";
import { secretVariable, variable } from "../../runtime/environment.ts";
import { errorMessage } from "../../runtime/error-message.ts";
import { isPrivateTransport } from "../../runtime/api/private-transport.ts";
import { UnansweredError, isTimedOut } from "../../runtime/api/server-group.ts";
import { CliError, usageError } from "../cli-error.ts";
import { SavedToken } from "./saved-token.ts";

export interface ServerChoice {
  readonly dataFolder: string;
  readonly environment?: NodeJS.ProcessEnv;
  /** Replaces the token that would be found; empty for none. */
  readonly token?: string;
}

export interface ServerAccess {
  /** One of them leads. */
  readonly addresses: readonly string[];
  readonly token: string;
}

/** The origins in `TENURE_URL`, if it is set. */
export function remoteOrigins(environment: NodeJS.ProcessEnv): readonly string[] | undefined {
  const urls = variable("TENURE_URL", environment)?.split(",");
  return urls && [...new Set(urls.map((url) => originOf(url.trim(), environment)))];
}

function originOf(text: string, environment: NodeJS.ProcessEnv): string {
  const url = /^https?:\/\//iu.test(text) && URL.canParse(text) ? new URL(text) : undefined;
  if (url === undefined || url.username + url.password !== "" || !/^\/((v1|console)\/?)?$/u.test(url.pathname))
    throw usageError("TENURE_URL must have the form https://HOST:PORT; separate several URLs by commas");
  if (!isPrivateTransport(url) && variable("TENURE_API_PLAINTEXT", environment) !== "true")
    throw usageError("TENURE_URL would send your token unencrypted; use https, or set TENURE_API_PLAINTEXT=true");
  return url.origin;
}

/** A token that was saved for one set of servers is never sent to another. */
export function savedToken({ dataFolder, environment = {} }: ServerChoice): SavedToken {
  return new SavedToken(remoteOrigins(environment)?.slice().sort().join(",") ?? dataFolder, environment);
}

/** The data directory's token is never sent to `TENURE_URL`. */
export async function serverAccess(choice: ServerChoice): Promise<ServerAccess> {
  const origins = remoteOrigins(choice.environment ?? {});
  const local = origins === undefined ? await readApiAccess(choice.dataFolder) : undefined;
  const addresses = origins ?? (local && [local.address]);
  if (addresses === undefined) throw notRunning(`no Tenure server is running on data directory ${choice.dataFolder}`);
  const token = (
    choice.token ??
    environmentToken(choice) ??
    (await savedToken(choice).read()) ??
    local?.token ??
    ""
  ).trim();
  if (/[^!-~]/u.test(token)) throw usageError("invalid token: it contains spaces or special characters");
  return { addresses, token };
}

export function environmentToken({ environment = {} }: ServerChoice): string | undefined {
  try {
    return secretVariable("TENURE_TOKEN", environment);
  } catch (error) {
    throw usageError(errorMessage(error));
  }
}

/** The error for a request that got no response. */
export function unreachable({ dataFolder, environment = {} }: ServerChoice, address: string, error: unknown): CliError {
  if (error instanceof UnansweredError)
    return new CliError(
      {
        code: "not-running",
        message: error.message,
        remedy: "check with `tenure status` before you repeat the command",
      },
      error,
    );
  if (isTimedOut(error))
    return new CliError(
      {
        code: "not-running",
        message: `the request to the Tenure server at ${address} timed out; the server may still carry it out`,
        remedy: "check with `tenure status` before you repeat the command",
      },
      error,
    );
  if (remoteOrigins(environment) === undefined)
    return notRunning(`the Tenure server at ${address} does not respond (data directory ${dataFolder})`, error);
  const cause = error instanceof Error ? (error.cause ?? error) : error;
  const code = String(errorCode(cause));
  const remedy = /SELF_SIGNED|UNABLE_TO/u.test(code)
    ? "set NODE_EXTRA_CA_CERTS to the certificate of your CA"
    : "check TENURE_URL, and that the server is running";
  const reason = /^(ERR_SSL|EPROTO)/u.test(code) ? "the TLS handshake failed" : errorMessage(cause) || code;
  return new CliError({ code: "not-running", message: `cannot reach ${address}: ${reason}`, remedy }, error);
}

/** A saved token hides the data directory's own, even after its user is gone. */
export async function withLogoutAdvice(choice: ServerChoice, body: ApiErrorBody): Promise<ApiErrorBody> {
  const given = choice.token ?? environmentToken(choice) ?? remoteOrigins(choice.environment ?? {});
  if (given !== undefined || (await savedToken(choice).read()) === undefined) return body;
  return { ...body, remedy: "tenure login with a new token, or tenure logout to use the data directory's token" };
}

/** For commands that open the data directory themselves. */
export function refuseRemote(environment: NodeJS.ProcessEnv): void {
  if (variable("TENURE_URL", environment) !== undefined)
    throw usageError("this command needs the data directory: run it on the server, without TENURE_URL");
}

function notRunning(message: string, cause?: unknown): CliError {
  const remedy = "start `tenure up`, or set TENURE_HOME to the data directory of a running server";
  return new CliError({ code: "not-running", message, remedy }, cause);
}
