/** A webhook receiver on loopback. It verifies signatures with node:crypto, independently of the sender's library. */
import { createHmac, randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { WEBHOOK_EVENTS, type WebhookEvent } from "../../../contract/api/system/webhooks.ts";
import { eventually } from "../eventually.ts";

export type Receiver = Awaited<ReturnType<typeof startReceiver>>;

export async function startReceiver({ needsSignature = true } = {}) {
  const key = randomBytes(32);
  const folder = await mkdtemp(join(tmpdir(), "tenure-webhook-"));
  await writeFile(join(folder, "secret"), `${key.toString("base64")}\n`, { mode: 0o600 });
  const requests: { id: string; status: number; event: WebhookEvent }[] = [];
  const answer = { status: 204, headers: {} };
  const server = createServer(async (request, response) => {
    const body = await text(request);
    const { "webhook-id": id, "webhook-timestamp": time, "webhook-signature": signature } = request.headers;
    const expected = createHmac("sha256", key).update(`${id}.${time}.${body}`).digest("base64");
    const status = !needsSignature || signature === `v1,${expected}` ? answer.status : 401;
    requests.push({ id: String(id), status, event: JSON.parse(body) });
    response.writeHead(status, { location: "/moved", ...answer.headers }).end();
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/private-path`;
  return {
    settings: { name: "chat", url, secret: `file:${join(folder, "secret")}`, events: [...WEBHOOK_EVENTS] },
    requests,
    answer,
    accepted: (count: number) =>
      eventually(`${count} events`, () => {
        const events = requests.filter(({ status }) => status === 204).map(({ event }) => event);
        return events.length >= count ? events : undefined;
      }),
    stop: async () => {
      server.close().closeAllConnections();
      await rm(folder, { recursive: true });
    },
  };
}
