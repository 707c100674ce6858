/**
 * Request fields that bypass approval, or reach files and programs on the server and its workers. They are checked by
 * name, here, so that a new route which shares one of these fields is covered too.
 */
import { join, resolve, sep } from "node:path";
import { isSecretName, isSecretText } from "../../../model/inventory/secret-patterns.ts";
import { isAllowedReference } from "../../../runtime/secrets/allowed-reference.ts";
import type { AuthSettings } from "../../../runtime/api/auth-settings.ts";
import { requireAllowedCredentials } from "./browser-limits.ts";
import { type Caller, forbidden, hasScopedRole, isUser, requireRole } from "./caller.ts";

/** Deeper than any request schema nests credentials. */
const MAX_DEPTH = 8;
const CREDENTIALS_FIELDS = new Set(["credentials", "nextCredentials"]);
const SECRET_FIELDS = new Set(["secretRef"]);

/** Error 403. */
export function checkRestrictedFields(body: unknown, caller: Caller, settings: AuthSettings): void {
  if (namesNextCredentials(body)) requireCredentialsRight(caller, "--next-credentials");
  if (!isUser(caller) || typeof body !== "object" || body === null) return;
  if ("mode" in body && body.mode === "record" && !hasScopedRole(caller, [settings.recordRole]))
    requireRole(caller, [settings.recordRole], "changing desired state without approval (import, --record)");
  if ("folder" in body && typeof body.folder === "string") checkFolder(body.folder, settings);
  for (const reference of referencesIn(body, CREDENTIALS_FIELDS, MAX_DEPTH)) {
    if (isAllowedReference(settings.credentialRefs, reference)) continue;
    throw forbidden(
      `the credentials reference ${reference} is not allowed`,
      "add it to auth.credentialRefs in config.yaml",
    );
  }
}

/** For a browser session, with or without users. Error 403. */
export function checkBrowserFields(body: unknown, settings: AuthSettings): void {
  if (typeof body !== "object" || body === null) return;
  if ("folder" in body && typeof body.folder === "string") checkFolder(body.folder, settings);
  if ("labels" in body) refuseSecretLabels(body.labels);
  for (const reference of referencesIn(body, CREDENTIALS_FIELDS, MAX_DEPTH))
    requireAllowedCredentials(settings.credentialRefs, reference);
  // A device's variable is resolved later, perhaps for the command line.
  for (const reference of referencesIn(body, SECRET_FIELDS, MAX_DEPTH))
    if (!isAllowedReference(settings.secretRefs, reference))
      throw forbidden("the console may not use this secretRef", "add it to auth.secretRefs in config.yaml");
}

function refuseSecretLabels(labels: unknown): void {
  const isSecret = ([key, value]: readonly [string, unknown]): boolean =>
    isSecretName(key) || (typeof value === "string" && isSecretText(value));
  if (typeof labels === "object" && labels !== null && Object.entries(labels).some(isSecret))
    throw forbidden("a label looks like a password, so it was not stored", "remove it; every user can read labels");
}

/** A CI job has the options of its plan in `options`. */
function namesNextCredentials(body: unknown): boolean {
  if (typeof body !== "object" || body === null) return false;
  const options = "options" in body ? body.options : undefined;
  return [body, options].some((each) => typeof each === "object" && each !== null && "nextCredentials" in each);
}

/** The same as for the settings of a device. */
export function requireCredentialsRight(caller: Caller, what: string): void {
  if (caller.agent !== undefined) throw forbidden("an agent cannot name credentials", "ask a person to do this");
  requireRole(caller, ["admin"], what);
}

function checkFolder(folder: string, { backupDirectory }: AuthSettings): void {
  if (backupDirectory === undefined)
    throw forbidden("users may not write to the server's disk", "set auth.backupDirectory in config.yaml");
  if (!resolve(folder).startsWith(join(backupDirectory, sep)))
    throw forbidden(`the directory must be inside ${backupDirectory} on the server (auth.backupDirectory)`);
}

function* referencesIn(value: unknown, fields: ReadonlySet<string>, depth: number): Generator<string> {
  if (typeof value !== "object" || value === null || depth === 0) return;
  for (const [name, member] of Object.entries(value)) {
    // Anything else fails validation, and may be a password that must not be quoted.
    if (fields.has(name) && typeof member === "string" && /^(env|file|command|agent):/u.test(member)) yield member;
    else yield* referencesIn(member, fields, depth - 1);
  }
}
