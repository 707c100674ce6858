/** The checks of connection settings that the request schemas leave to the server. */
import { X509Certificate } from "node:crypto";
import { z } from "zod";
import type { SetDeviceRequest } from "../../../../contract/api/devices/requests.ts";
import { readInput } from "../../../base/read-input.ts";
import { badRequest } from "../../../base/request-error.ts";

/** Only the certificates of a PEM file are kept: a private key beside them must never be stored. */
const certificates = z.string().transform((pem, context) => {
  try {
    const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/gu) ?? [""];
    return blocks.map((block) => new X509Certificate(block).toString()).join("");
  } catch {
    context.addIssue("not a certificate in PEM format");
    return z.NEVER;
  }
});

const pin = z.string().transform((given, context) => {
  const value = given.replace(/^sha256:/iu, "");
  if (/^[A-Za-z0-9+/]{43}=?$/u.test(value)) return `sha256:${Buffer.from(value, "base64").toString("hex")}`;
  const hex = value.replaceAll(":", "").toLowerCase();
  if (!/^[0-9a-f]{64}$/u.test(hex)) context.addIssue("SHA256: and the certificate's fingerprint in hex or base64");
  return `sha256:${hex}`;
});

const tlsValues = z.object({ tls: z.object({ ca: certificates, certificate: certificates, pin }).partial() });

/** Validates the certificates and the pin, and puts them in canonical form. */
export function withCanonicalTls<Settings extends SetDeviceRequest>(settings: Settings): Settings {
  if (settings.tls === undefined) return settings;
  return { ...settings, tls: { ...settings.tls, ...readInput(tlsValues, settings, "body").tls } };
}

const ADDRESS = /^(?:\[([0-9A-Fa-f:.%A-Za-z]+)\]|([^:[\]\s/@]+))(?::([0-9]{1,5}))?$/;

export function parseAddress(address: string): { readonly host: string; readonly port: number | undefined } {
  const match = ADDRESS.exec(address);
  const host = match?.[1] ?? match?.[2];
  const port = match?.[3] === undefined ? undefined : Number(match[3]);
  if (host !== undefined && (port === undefined || (port >= 1 && port <= 65_535))) return { host, port };
  // It is not quoted, because `admin:secret@r1` would reach the audit log.
  throw badRequest("the address is not HOST:PORT", [
    {
      code: "address",
      severity: "error",
      message: "not HOST:PORT",
      places: [{ kind: "field", path: "address" }],
      expected: "HOST:PORT, an IPv6 host in brackets",
    },
  ]);
}
