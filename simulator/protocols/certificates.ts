/** Throw-away X.509 certificates (RFC 5280) with P-256 keys. Node can verify certificates but cannot issue them. */
import { type KeyObject, X509Certificate, generateKeyPairSync, randomBytes, sign } from "node:crypto";
import { isIPv4 } from "node:net";

/** PEM, named as `node:tls` names them. */
export interface KeyPair {
  readonly cert: string;
  readonly key: string;
}

/** A server's certificate, the CA that signed it, and a client certificate from the same CA. */
export interface TlsIdentity extends KeyPair {
  readonly ca: string;
  readonly client: KeyPair;
}

export interface CertificateRequest {
  readonly commonName: string;
  /** DNS names and IPv4 addresses; without them the certificate has no subjectAltName. */
  readonly names?: readonly string[];
  /** Default: 365. Negative for an expired certificate. */
  readonly validDays?: number;
}

export interface CertificateAuthority {
  readonly cert: string;
  readonly issue: (request: CertificateRequest) => KeyPair;
}

export function generateTlsIdentity(
  user: string,
  server: CertificateRequest = { commonName: "localhost", names: ["localhost", "127.0.0.1"] },
): TlsIdentity {
  const { cert, issue } = createAuthority();
  return { ...issue(server), ca: cert, client: issue({ commonName: user }) };
}

export function createAuthority(): CertificateAuthority {
  const own = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const issuer = { commonName: `Tenure simulator CA ${randomBytes(4).toString("hex")}`, key: own.privateKey };
  const keyId = randomBytes(20);
  return {
    cert: certificate(issuer, own.publicKey, issuer, [
      sequence(oids.basicConstraints, derTrue, octets(sequence(derTrue))),
      sequence(oids.keyUsage, derTrue, octets(keyCertSign)),
      sequence(oids.subjectKeyId, octets(octets(keyId))),
    ]),
    issue: (request) => {
      const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
      const extensions = [sequence(oids.authorityKeyId, octets(sequence(der(tags.keyId, keyId))))];
      const names = (request.names ?? []).map(generalName);
      if (names.length > 0) extensions.push(sequence(oids.subjectAltName, octets(sequence(...names))));
      const key = privateKey.export({ type: "pkcs8", format: "pem" });
      return { cert: certificate(request, publicKey, issuer, extensions), key };
    },
  };
}

const tags = {
  boolean: 0x01,
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  oid: 0x06,
  utf8String: 0x0c,
  utcTime: 0x17,
  sequence: 0x30,
  set: 0x31,
  keyId: 0x80,
  dnsName: 0x82,
  ipAddress: 0x87,
  version: 0xa0,
  extensions: 0xa3,
};

const oids = {
  commonName: oid("550403"),
  subjectKeyId: oid("551d0e"),
  keyUsage: oid("551d0f"),
  subjectAltName: oid("551d11"),
  basicConstraints: oid("551d13"),
  authorityKeyId: oid("551d23"),
  ecdsaWithSha256: oid("2a8648ce3d040302"),
};
const derTrue = der(tags.boolean, Buffer.of(0xff));
const keyCertSign = der(tags.bitString, Buffer.of(2, 0x04));

function certificate(
  { commonName, validDays = 365 }: CertificateRequest,
  publicKey: KeyObject,
  issuer: { readonly commonName: string; readonly key: KeyObject },
  extensions: readonly Buffer[],
): string {
  const algorithm = sequence(oids.ecdsaWithSha256);
  const body = sequence(
    der(tags.version, der(tags.integer, Buffer.of(2))),
    der(tags.integer, Buffer.of(1), randomBytes(12)),
    algorithm,
    distinguishedName(issuer.commonName),
    sequence(daysFromNow(Math.min(0, validDays) - 1), daysFromNow(validDays)),
    distinguishedName(commonName),
    publicKey.export({ type: "spki", format: "der" }),
    der(tags.extensions, sequence(...extensions)),
  );
  const signature = der(tags.bitString, Buffer.of(0), sign("sha256", body, issuer.key));
  return new X509Certificate(sequence(body, algorithm, signature)).toString();
}

function distinguishedName(commonName: string): Buffer {
  return sequence(der(tags.set, sequence(oids.commonName, der(tags.utf8String, Buffer.from(commonName)))));
}

function generalName(name: string): Buffer {
  if (isIPv4(name)) return der(tags.ipAddress, Buffer.from(name.split(".").map(Number)));
  return der(tags.dnsName, Buffer.from(name));
}

function daysFromNow(days: number): Buffer {
  const digits = new Date(Date.now() + days * 86_400_000).toISOString().replaceAll(/\D/gu, "");
  return der(tags.utcTime, Buffer.from(`${digits.slice(2, 14)}Z`));
}

function oid(hex: string): Buffer {
  return der(tags.oid, Buffer.from(hex, "hex"));
}

function sequence(...parts: readonly Buffer[]): Buffer {
  return der(tags.sequence, ...parts);
}

function octets(content: Buffer): Buffer {
  return der(tags.octetString, content);
}

/** Tag, length and content of up to 65,535 bytes. */
function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  const long = length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.of(tag, ...(length < 0x80 ? [length] : long)), content]);
}
