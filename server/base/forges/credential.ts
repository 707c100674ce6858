import { resolveSecret } from "../../../runtime/secrets/secret-reference.ts";
import { forgeError } from "./forge-error.ts";

export interface Credential {
  token(): Promise<string>;
  /** Drops a cached token that the forge has refused. */
  forget?(): void;
}

/** It is read for each request, so it can be rotated without a restart. */
export function storedToken(reference = ""): Credential {
  return { token: () => readSecret("token", reference) };
}

export async function readSecret(setting: string, reference: string): Promise<string> {
  const secret = await resolveSecret(reference);
  if ("problem" in secret) throw forgeError("unauthorized", `the forge's ${setting} ${reference}: ${secret.problem}`);
  return secret.text.trim();
}
