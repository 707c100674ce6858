/** One HTTP exchange. Loading `fetch` and compiling its parser would cost a short command more than its own work. */
import type { IncomingHttpHeaders, IncomingMessage, RequestOptions } from "node:http";
import { text } from "node:stream/consumers";

export interface HttpResponse {
  readonly url: URL;
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  /** Rejects if the body is incomplete. */
  readonly text: () => Promise<string>;
}

/** A command may request one document for each device of a fleet. */
const MAX_CONNECTIONS = 16;

/** Follows no redirect. */
export async function httpRequest(url: URL, options: RequestOptions, body: string | undefined): Promise<HttpResponse> {
  const { request, globalAgent } = url.protocol === "https:" ? await import("node:https") : await import("node:http");
  globalAgent.maxSockets = MAX_CONNECTIONS;
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, options, resolve).on("error", reject).end(body);
  });
  return { url, status: response.statusCode ?? 0, headers: response.headers, text: () => text(response) };
}
