/** Serves the UI of the development server without its write actions. That server has no setting for this. */
import { once } from "node:events";
import { type IncomingMessage, type ServerResponse, createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";

const HOST = "127.0.0.1";
/** The UI reads a workflow's current details with a query. */
const QUERY = /^\/api\/v1\/namespaces\/[^/]+\/workflows\/[^/]+\/query\/\w+$/u;
const SETTINGS = "/api/v1/settings";

/** Returns its URL. It does not keep the process alive. */
export async function serveReadOnlyUi(uiUrl: string): Promise<string> {
  const { port } = new URL(uiUrl);
  const server = createServer((asked, reply) => {
    forward(port, asked, reply).catch(() => reply.destroy());
  });
  await once(server.listen(0, HOST).unref(), "listening");
  return `http://${HOST}:${(server.address() as AddressInfo).port}`;
}

async function forward(port: string, asked: IncomingMessage, reply: ServerResponse): Promise<void> {
  const { method, url: path = "/" } = asked;
  const [route = ""] = path.split("?");
  if (method !== "GET" && method !== "HEAD" && !(method === "POST" && QUERY.test(route))) {
    reply.writeHead(405, { "content-type": "application/json" });
    reply.end(JSON.stringify({ message: "This UI is read-only. Use the Tenure CLI or console." }));
    return;
  }
  const headers = { ...asked.headers, ...(route === SETTINGS && { "accept-encoding": "identity" }) };
  const sent = request({ host: HOST, port, method, path, headers });
  const [[answer]] = await Promise.all([once(sent, "response") as Promise<[IncomingMessage]>, pipeline(asked, sent)]);
  const { "content-length": _length, ...kept } = answer.headers;
  reply.writeHead(answer.statusCode ?? 502, kept);
  if (route === SETTINGS) reply.end(JSON.stringify({ ...((await json(answer)) as object), DisableWriteActions: true }));
  else await pipeline(answer, reply);
}
