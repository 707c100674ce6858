/** RESTCONF requests on one channel: time-outs, redirects and error replies. Knows no schema. */
import { STATUS_CODES } from "node:http";
import type { ErrorRule } from "../../../plan/device/profile/error-rules.ts";
import type { ReplyTimeouts } from "../../../plan/device/profile/write-rules.ts";
import { type DeviceReport, type ProviderError, ProviderErrorCode, isProviderError } from "../../error.ts";
import { describeReports } from "../../netconf/client/rpc-error.ts";
import { RpcEffect, classifyHttpStatus } from "../../transport/classify-error.ts";
import { deviceError } from "../../transport/device-error.ts";
import { deviceText } from "../../transport/device-text.ts";
import type { HttpChannel, HttpReply, HttpRequest } from "../../transport/http-channel.ts";
import { type ReportContext, errorReports } from "./error-reports.ts";
import { bodyKind, describeBody, replyDocument } from "./reply-document.ts";

export interface RestconfRequest extends Partial<HttpRequest>, ReportContext {
  readonly path: string;
}

type SentRequest = HttpRequest & ReportContext;

export interface Reply extends HttpReply {
  readonly request: SentRequest;
  /** Set on a 412 to a conditional request, unless the entity-tag is known to be unchanged. */
  readonly mayConflict?: boolean;
}

export interface ClientOptions {
  readonly timeouts: ReplyTimeouts;
  readonly redirects: "none" | "same-origin";
  readonly errorRules?: readonly ErrorRule[] | undefined;
}

const MAX_REDIRECTS = 3;

export const MEDIA_TYPE_REMEDY =
  "the device does not seem to serve the media types of RFC 8040, application/yang-data+json and +xml; check options.encoding, or use gNMI or NETCONF, as NX-OS requires";

export class RestconfClient {
  /** `host:port`. */
  readonly target: string;
  readonly #channel: HttpChannel;
  readonly #options: ClientOptions;

  constructor(channel: HttpChannel, options: ClientOptions) {
    this.target = channel.target;
    this.#channel = channel;
    this.#options = options;
  }

  /** A GET unless the request says otherwise. Resolves with a reply of any status. */
  async send(given: RestconfRequest): Promise<Reply> {
    const { method = "GET", effect = RpcEffect.None } = given;
    const { requestMs, commitMs } = this.#options.timeouts;
    const name = `RESTCONF ${method} ${deviceText(given.name ?? given.path, this.#channel.secrets)}`;
    const timeoutMs = effect === RpcEffect.None ? requestMs : commitMs;
    let request: SentRequest = { headers: {}, timeoutMs, ...given, method, effect, name };
    const deadline = performance.now() + request.timeoutMs;
    for (let redirects = 0; ; redirects += 1) {
      const reply = { ...(await this.#channel.send(request)), request };
      const path = redirects < MAX_REDIRECTS ? this.#redirectPath(reply) : undefined;
      if (path === undefined) return reply;
      request = { ...request, path, timeoutMs: Math.max(1, deadline - performance.now()) };
    }
  }

  /** For a resource that a server may lack: undefined if it refuses the request for good. */
  optional(reply: Reply): Reply | undefined {
    if (isSuccess(reply)) return reply;
    const error = this.rejection(reply);
    if (isRefusal(error)) return undefined;
    throw error;
  }

  /** Throws unless the reply reports success. Some servers send the errors of a YANG Patch with status 200. */
  checkWritten(reply: Reply): void {
    const document = replyDocument(reply);
    if (!isSuccess(reply) || errorReports(document).length > 0) throw this.rejection(reply);
    if (document === undefined && bodyKind(reply) !== "empty") throw this.malformed(reply);
  }

  malformed(reply: Reply, reason = `the reply is ${describeBody(reply)}`): ProviderError {
    return this.#channel.failure(reply.request, "malformed", reason);
  }

  rejection(reply: Reply): ProviderError {
    const { status, request } = reply;
    const secrets = [...this.#channel.secrets, ...(request.secrets ?? [])];
    const errors = errorReports(replyDocument(reply), { ...request, secrets });
    const code = classifyHttpStatus(
      status,
      errors.map(({ tag }) => tag),
      request.effect,
      reply.mayConflict,
    );
    const line = `HTTP ${String(status)} ${STATUS_CODES[status] ?? ""}`.trim();
    const reason = errors.length > 0 ? `: ${describeReports(errors.slice(0, 3))}` : deviceNote(reply, secrets);
    // A report tells that the device has finished with the request, which a gateway's error does not show.
    const bare: DeviceReport[] = status < 500 ? [{ type: "http", tag: line, severity: "error", info: [] }] : [];
    const remedy = remedyOf(reply, errors.length > 0);
    const refusal = {
      code,
      message: `${request.name} on ${this.target} failed: ${line}${reason}`,
      reports: errors.length > 0 ? errors : bare,
      details: errors.map((error) => ({ fieldPath: error.path ?? "", description: describeReports([error]) })),
      ...(remedy === undefined ? {} : { remedy }),
    };
    return deviceError(refusal, this.#options.errorRules);
  }

  /**
   * The path of a URL that the device gave. Its host is ignored: behind NAT a device does not know its address, and the
   * credentials must go nowhere else.
   */
  localPath(reference: string): string | undefined {
    const url = URL.parse(reference, this.#channel.origin.href);
    return url?.protocol.startsWith("http") === true ? url.pathname + url.search : undefined;
  }

  #redirectPath({ status, header, request }: Reply): string | undefined {
    const location = header("location");
    // Only 307 and 308 promise that a write was not carried out.
    const followed = request.effect === RpcEffect.None ? [301, 302, 303, 307, 308] : [307, 308];
    if (this.#options.redirects === "none" || location === undefined || !followed.includes(status)) return undefined;
    const { origin } = this.#channel.origin;
    const url = URL.parse(location, origin + request.path);
    return url?.origin === origin ? url.pathname + url.search : undefined;
  }
}

function deviceNote(reply: Reply, secrets: readonly string[]): string {
  const location = reply.header("location")?.replace(/[?#].*|(?<=\/\/)[^/]*@/gu, "");
  if (location !== undefined) return ` (a redirect to ${deviceText(location, secrets)}, not followed)`;
  return bodyKind(reply) === "html" ? " (an HTML page)" : "";
}

function remedyOf({ status, request, mayConflict = false }: Reply, hasReason: boolean): string | undefined {
  if (status >= 300 && status < 400)
    return "correct the address or options.root; options.redirects=same-origin follows redirects within the device";
  if (status === 403) return "check the user's permissions on the device";
  if (status === 406) return MEDIA_TYPE_REMEDY;
  const blamesTag = mayConflict || (!hasReason && "if-match" in request.headers);
  return status === 412 && blamesTag ? "if nobody else changed the device, set options.ifMatch=false" : undefined;
}

export function isSuccess({ status }: HttpReply): boolean {
  return status === 200 || status === 201 || status === 204;
}

export function isRefusal(error: unknown): boolean {
  return isProviderError(error) && error.code === ProviderErrorCode.DeviceRejected;
}

/** Does the server state that the target has no instance? The 404 page of a web server states nothing. */
export function isMissing(reply: HttpReply): boolean {
  if (reply.status !== 404 && reply.status !== 409) return false;
  const tags = errorReports(replyDocument(reply)).map(({ tag }) => tag);
  if (tags.length === 0) return reply.status === 404 && bodyKind(reply) === "empty";
  return tags.every((tag) => tag === "data-missing" || (reply.status === 404 && tag !== "access-denied"));
}

/** A weak entity-tag never satisfies If-Match (RFC 9110, 13.1.1). */
export function entityTagOf({ header }: HttpReply): string | undefined {
  const tag = header("etag");
  return tag !== undefined && /^(?!W\/)[ -~]+$/u.test(tag) ? tag : undefined;
}
