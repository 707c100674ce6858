/** Reads OpenSSH known_hosts files. Tenure never writes them. */
import { createHash, createHmac } from "node:crypto";
import { glob } from "ssh-config";
import type { PresentedHostKey } from "../../capability.ts";

export interface KnownKey extends PresentedHostKey {
  /** `host`: listed for the host without this port. Such a key is trusted, but a different one is no mismatch. */
  readonly match: "exact" | "host" | "revoked";
  /** `file:line`. */
  readonly location: string;
}

/** OpenSSH's SHA-256 fingerprint of a public key in wire format. */
export function hostKeyFingerprint(key: Uint8Array): string {
  return `SHA256:${createHash("sha256").update(key).digest("base64").replace(/=+$/u, "")}`;
}

export function knownKeys(
  file: { readonly path: string; readonly text: string },
  host: string,
  port: number,
  which: "all" | "revoked" = "all",
): KnownKey[] {
  // Each hashed line costs an HMAC, and the file may list a whole fleet.
  const isWanted = (text: string): boolean => which === "all" || text.includes("@revoked");
  if (!isWanted(file.text)) return [];
  const plain = host.toLowerCase();
  const exact = port === 22 ? plain : `[${plain}]:${String(port)}`;
  return file.text.split("\n").flatMap((line, index): KnownKey[] => {
    if (!isWanted(line)) return [];
    const fields = line.trim().split(/\s+/u);
    const revoked = fields[0] === "@revoked";
    const [hosts = "", type = "", key] = revoked ? fields.slice(1) : fields;
    if (key === undefined || /^[#@]/u.test(hosts)) return [];
    const match = matches(hosts, exact) ? "exact" : "host";
    if (match === "host" && !matches(hosts, plain)) return [];
    const sha256 = hostKeyFingerprint(Buffer.from(key, "base64"));
    return [{ type, sha256, match: revoked ? "revoked" : match, location: `${file.path}:${String(index + 1)}` }];
  });
}

function matches(hosts: string, name: string): boolean {
  if (!hosts.startsWith("|1|")) return glob(hosts.toLowerCase(), name);
  const [salt = "", hash] = hosts.slice(3).split("|");
  return createHmac("sha1", Buffer.from(salt, "base64")).update(name).digest("base64") === hash;
}
