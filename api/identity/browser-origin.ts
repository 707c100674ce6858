/** Protects browser sessions against cross-site requests and DNS rebinding. */
import { isIP } from "node:net";
import type { FastifyRequest } from "fastify";
import type { AuthSettings } from "../../runtime/api/auth-settings.ts";
import { RequestError, badRequest } from "../../server/base/request-error.ts";

/** The origin that the client addressed. Behind a TLS proxy, only `auth.publicUrl` has the right scheme. */
export function requestOrigin({ protocol, host, headers }: FastifyRequest, { publicUrl }: AuthSettings): URL {
  if (publicUrl !== undefined && (new URL(publicUrl).host === host || headers.origin === publicUrl))
    return new URL(publicUrl);
  if (!URL.canParse(`${protocol}://${host}`)) throw badRequest("invalid Host header");
  return new URL(`${protocol}://${host}`);
}

/** The origin for links and redirects. */
export function publicOrigin(request: FastifyRequest, settings: AuthSettings): string {
  return settings.publicUrl ?? requestOrigin(request, settings).origin;
}

/** Rebinding needs a host name, and cannot pass a certificate check. */
export function refuseUnknownHost(request: FastifyRequest, settings: AuthSettings): void {
  const { protocol, hostname } = requestOrigin(request, settings);
  if (protocol === "https:" || hostname === "localhost" || isIP(hostname.replace(/^\[|\]$/gu, "")) !== 0) return;
  throw new RequestError(403, {
    code: "bad-host",
    message: `this server is not configured for the host name ${hostname}`,
    remedy: "set auth.publicUrl in config.yaml",
  });
}

/** A request with neither header does not come from a page. */
export function refuseCrossSite(request: FastifyRequest, settings: AuthSettings): void {
  const { origin, "sec-fetch-site": site } = request.headers;
  const isOwn =
    site === undefined
      ? origin === undefined || origin === requestOrigin(request, settings).origin
      : site === "same-origin" || site === "none";
  if (!isOwn)
    throw new RequestError(403, { code: "cross-site", message: "requests from other sites are not accepted" });
}
