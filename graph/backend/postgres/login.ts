/** Enforces `require_auth` and `channel_binding=require`. The driver would answer any request for the password. */
import { TLSSocket } from "node:tls";
import type { Client } from "pg";
import type { LoginMethod, LoginRules } from "./connection-url.ts";

/** Connects a client that was made with `enableChannelBinding` if the rules need it. */
export async function logIn(client: Client, rules: LoginRules): Promise<void> {
  const { connection } = client;
  const refused = Promise.withResolvers<never>();
  const progress = { isAuthenticated: false };
  // These listeners precede the driver's, which then find the socket closed.
  const check = (method: LoginMethod, canBind: boolean): void => {
    const refusal = refusalOf(rules, method, canBind);
    if (refusal === undefined) return;
    refused.reject(refusal);
    connection.stream.destroy();
  };
  const checkPassword = (method: LoginMethod): void => {
    check(method, false);
    progress.isAuthenticated = true;
  };
  connection.on("authenticationCleartextPassword", () => checkPassword("password"));
  connection.on("authenticationMD5Password", () => checkPassword("md5"));
  connection.on("authenticationSASL", ({ mechanisms }: { readonly mechanisms: readonly string[] }) =>
    check("scram-sha-256", connection.stream instanceof TLSSocket && mechanisms.includes("SCRAM-SHA-256-PLUS")),
  );
  // The driver fails the connection if this message does not prove that the server knows the password.
  connection.on("authenticationSASLFinal", () => (progress.isAuthenticated = true));
  await Promise.race([refused.promise, client.connect()]);
  const refusal = progress.isAuthenticated ? undefined : refusalOf(rules, "none", false);
  if (refusal !== undefined) throw refusal;
}

function refusalOf({ methods, needsBinding }: LoginRules, method: LoginMethod, canBind: boolean): Error | undefined {
  if (!methods.includes(method)) return new Error(`require_auth does not allow the server's login method, ${method}`);
  if (needsBinding && !canBind)
    return new Error("channel_binding=require, but the server does not offer SCRAM with channel binding over TLS");
  return undefined;
}
