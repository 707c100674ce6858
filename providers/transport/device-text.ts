/** Text from a device or a library, made safe for an error message. */
import type { Credentials } from "../capability.ts";

const MAX_LENGTH = 1000;

/** One bounded line without control characters. Devices echo requests, so each of `secrets` is redacted. */
export function deviceText(text: string, secrets: Iterable<string> = []): string {
  const spellings = [...secrets]
    .filter((secret) => secret !== "")
    .flatMap((secret) => [secret, JSON.stringify(secret).slice(1, -1)])
    .sort((a, b) => b.length - a.length);
  const line = spellings
    .reduce((rest, secret) => rest.replaceAll(secret, "[redacted]"), text)
    .replace(/[\s\p{Cc}\p{Cf}]+/gu, " ")
    .trim();
  return line.length > MAX_LENGTH ? `${line.slice(0, MAX_LENGTH)}...` : line;
}

/** The secrets that a request header carries, in each form in which it carries them. */
export function secretsOf({ username, proof }: Credentials): readonly string[] {
  if (proof.kind === "token") return [proof.token];
  if (proof.kind !== "password") return [];
  return [proof.password, Buffer.from(`${username}:${proof.password}`).toString("base64")];
}
