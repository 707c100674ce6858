/** What each `sslmode` tries and verifies: https://www.postgresql.org/docs/current/libpq-ssl.html */
import { isIP } from "node:net";
import { join } from "node:path";
import { type ConnectionOptions, type PeerCertificate, checkServerIdentity } from "node:tls";
import { errorCode } from "../../../runtime/durable-folder.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import { isMissing } from "../../disk/files.ts";
import { type ConnectionUrl, type Host, isRemote } from "./connection-url.ts";
import { readUserBytes } from "../../../runtime/user-file.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

export type Encryption = "tls" | "plain";

/** In the order in which they are tried. */
export function encryptionsOf({ sslMode, address }: Host): readonly Encryption[] {
  if (sslMode === "disable" || address.startsWith("/")) return ["plain"];
  if (sslMode === "allow") return ["plain", "tls"];
  return sslMode === "prefer" ? ["tls", "plain"] : ["tls"];
}

/** The hosts on other machines to which a connection can succeed without a verified certificate. */
export async function unverifiedHosts(url: ConnectionUrl): Promise<readonly Host[]> {
  const unverified: Host[] = [];
  for (const host of url.hosts.filter(isRemote)) {
    // With an unreadable file, no TLS connection succeeds.
    const options = await tlsOptions(url, host).catch(() => undefined);
    if (encryptionsOf(host).includes("plain") || options?.rejectUnauthorized === false) unverified.push(host);
  }
  return unverified;
}

class UnreadableFile extends Error {}

/** Reads the files for each connection, so a renewed certificate needs no restart. */
export async function tlsOptions({ parameters }: ConnectionUrl, host: Host): Promise<ConnectionOptions> {
  const { sslMode } = host;
  const verifies = sslMode.startsWith("verify-");
  async function read(name: "sslrootcert" | "sslcrl" | "sslcert" | "sslkey", standard: string) {
    const given = parameters[name];
    try {
      return await readUserBytes(
        given ?? join(process.env["HOME"] ?? "/", ".postgresql", standard),
        INPUT_LIMITS.certificates,
      );
    } catch (error) {
      if (given === undefined || (name === "sslrootcert" && !verifies && isMissing(error))) return undefined;
      throw new UnreadableFile(`cannot read ${name}: ${errorMessage(error)}`);
    }
  }
  const ca = parameters.sslrootcert === "system" ? undefined : await read("sslrootcert", "root.crt");
  // Anyone can get a certificate from a public authority, so with those only the name identifies the server.
  const checksName = sslMode === "verify-full" || (verifies && ca === undefined);
  return {
    ca,
    crl: await read("sslcrl", "root.crl"),
    cert: await read("sslcert", "postgresql.crt"),
    key: await read("sslkey", "postgresql.key"),
    passphrase: parameters.sslpassword,
    rejectUnauthorized: verifies || ca !== undefined,
    checkServerIdentity: (_address, certificate) => (checksName ? nameError(host.name, certificate) : undefined),
  };
}

/** Unlike Node, libpq also finds an IP address in a DNS name or the common name. */
function nameError(name: string, certificate: PeerCertificate): Error | undefined {
  const names = certificate.subjectaltname?.split(", ") ?? [];
  const isCommonName =
    isIP(name) !== 0 && !names.some((each) => each.startsWith("IP")) && certificate.subject.CN === name;
  return isCommonName || names.includes(`DNS:${name}`) ? undefined : checkServerIdentity(name, certificate);
}

/** By the error's code or message; the first match counts. */
const REMEDIES: readonly (readonly [RegExp, string])[] = [
  [
    /^ERR_TLS_CERT_ALTNAME/u,
    "use a host name that the server's certificate lists, or sslmode=verify-ca with sslrootcert=FILE",
  ],
  [/^CERT_(HAS_EXPIRED|NOT_YET_VALID|REVOKED)/u, "renew the server's certificate, or correct this machine's clock"],
  [/^\w*CRL/u, "set sslcrl=FILE in the URL to the authority's current revocation list"],
  [
    /^(UNABLE_TO_|CERT_|INVALID_CA|\w*SELF_SIGNED)/u,
    "set sslrootcert=FILE in the URL to the certificate of the authority that signed the server's certificate",
  ],
  [
    /^ERR_OSSL|ALERT_\w*(CERTIFICATE|UNKNOWN_CA)|client certificate|certificate authentication/u,
    "set sslcert=FILE and sslkey=FILE in the URL to a client certificate that the server accepts, in PEM format",
  ],
  [
    /does not support SSL/u,
    "switch TLS on in PostgreSQL, or set sslmode=disable in the URL if you trust the network between them",
  ],
];

/** Undefined if TLS is not the reason for a failed connection. */
export function tlsRemedy(error: unknown): string | undefined {
  if (error instanceof UnreadableFile) return "correct the file's path in the URL, or its permissions";
  const text = `${errorCode(error) ?? ""} ${errorMessage(error)}`;
  return REMEDIES.find(([pattern]) => pattern.test(text))?.[1];
}
