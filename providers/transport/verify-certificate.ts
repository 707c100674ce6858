/** Decides whether a server certificate identifies the device. */
import { type X509Certificate, createHash } from "node:crypto";
import { isIP } from "node:net";
import type { TlsEndpoint } from "../capability.ts";
import { ProviderError, ProviderErrorCode } from "../error.ts";
import { deviceText } from "./device-text.ts";

export interface PresentedCertificate {
  readonly certificate: X509Certificate;
  /** OpenSSL's code if the chain is invalid, such as CERT_HAS_EXPIRED. */
  readonly chainError: string | undefined;
}

export function certificatePin(certificate: X509Certificate): string {
  return `sha256:${createHash("sha256").update(certificate.raw).digest("hex")}`;
}

/** The reason to refuse the certificate, or undefined. Terminal, like a rejected SSH host key. */
export function certificateError(
  target: string,
  endpoint: TlsEndpoint,
  { certificate, chainError }: PresentedCertificate,
): ProviderError | undefined {
  const pin = certificatePin(certificate);
  if (endpoint.pin !== undefined && endpoint.pin !== pin) {
    return new ProviderError({
      code: ProviderErrorCode.HostKeyMismatch,
      message: `the TLS certificate of ${target} does not match the pin: expected ${endpoint.pin}, received ${pin}`,
      remedy: "find out why the certificate changed; if it was renewed, give the new fingerprint with --tls-pin",
      presented: pin,
    });
  }
  if (endpoint.mode === "insecure" || (endpoint.pin !== undefined && endpoint.ca === undefined)) return undefined;
  const problem =
    chainError === undefined
      ? nameProblem(certificate, endpoint.serverName ?? endpoint.host)
      : chainProblem(certificate, chainError);
  if (problem === undefined) return undefined;
  return new ProviderError({
    code: ProviderErrorCode.HostKeyUnknown,
    message: `the TLS certificate of ${target} ${deviceText(problem.text)}`,
    remedy: `${problem.remedy}, or check the fingerprint on the device and use --tls-pin ${pin}${endpoint.ca === undefined ? "" : " instead of --tls-ca"}`,
  });
}

interface Problem {
  readonly text: string;
  readonly remedy: string;
}

function chainProblem(certificate: X509Certificate, code: string): Problem {
  switch (code) {
    case "CERT_HAS_EXPIRED":
      return Date.parse(certificate.validTo) < Date.now()
        ? { text: `expired on ${certificate.validTo}`, remedy: "renew it" }
        : { text: "is signed by an expired CA certificate", remedy: "renew the CA certificate" };
    case "CERT_NOT_YET_VALID":
      return { text: `is not valid yet (from ${certificate.validFrom})`, remedy: "check the clocks" };
    case "DEPTH_ZERO_SELF_SIGNED_CERT":
      return { text: "is self-signed", remedy: "give the certificate with --tls-ca" };
    default:
      return {
        text: `is not trusted (issuer ${certificate.issuer}; ${code})`,
        remedy: "give the issuing CA with --tls-ca",
      };
  }
}

/** Only subjectAltName counts: RFC 9525 forbids the fallback to the common name that Node's own check has. */
function nameProblem(certificate: X509Certificate, name: string): Problem | undefined {
  const match =
    isIP(name) === 0
      ? certificate.checkHost(name.replace(/\.$/u, ""), { subject: "never", partialWildcards: false })
      : certificate.checkIP(name.replace(/%.*/u, ""));
  if (match !== undefined) return undefined;
  return certificate.subjectAltName === undefined
    ? { text: `has no subjectAltName (subject ${certificate.subject})`, remedy: `reissue it for ${name}` }
    : {
        text: `is for ${certificate.subjectAltName}, not for ${name}`,
        remedy: "give one of its names with --tls-server-name",
      };
}
