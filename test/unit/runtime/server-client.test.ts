import { once } from "node:events";
import { type ServerResponse, createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { notLeader } from "../../../api/http/leader-gate.ts";
import { createApiClient } from "../../../client/api-client.ts";
import { EPOCH_HEADER, NO_EPOCH } from "../../../contract/api/protocol.ts";
import { ServerError, serverClient, serversAt } from "../../../runtime/api/server-client.ts";

type Answer = (response: ServerResponse) => void;

const serves: Answer = (response) => response.end("text");
const declines: Answer = (response) =>
  response.writeHead(503, { [EPOCH_HEADER]: NO_EPOCH }).end(JSON.stringify(notLeader("it is taking over")));
const dies: Answer = (response) =>
  response.writeHead(200, { "content-length": 100 }).write("te", () => response.socket?.end());

/** Gives the answers in turn, and then repeats the last one. */
async function serverThat(...answers: Answer[]): Promise<{ address: string; requests: () => number }> {
  let requests = 0;
  const server = createServer((request, response) => {
    if (request.url === "/healthz") response.writeHead(200, { [EPOCH_HEADER]: NO_EPOCH }).end();
    else {
      const answer = answers[Math.min(requests, answers.length - 1)]!;
      requests += 1;
      answer(response);
    }
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    server.close().closeAllConnections();
  });
  return { address: `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`, requests: () => requests };
}

function clientOf(servers: readonly { address: string }[], waitMs = 60_000) {
  const access = { servers: serversAt(servers.map(({ address }) => address)), token: "token" };
  return serverClient(() => Promise.resolve(access), { waitMs, retryMs: 1 });
}

test("a reply that breaks off is a failure of the server", async () => {
  await expect(clientOf([await serverThat(dies)]).getDocument("d")).rejects.toThrow(ServerError);
});

test("a document is read from the next leader, however many tries the takeover takes", async () => {
  const standby = await serverThat(declines, declines, declines, declines, dies, serves);
  expect(await clientOf([await serverThat(dies), standby]).getDocument("d")).toBe("text");
});

test("the wait for a takeover ends", async () => {
  await expect(clientOf([await serverThat(declines)], 5).getDocument("d")).rejects.toMatchObject({ status: 503 });
});

test("a step of a transaction is sent once, and does not wait", async () => {
  for (const answer of [declines, dies]) {
    const servers = [await serverThat(answer, serves), await serverThat(declines, serves)];
    await expect(clientOf(servers).claim({ transaction: "t", device: "r1" })).rejects.toThrow(ServerError);
    expect(servers.map(({ requests }) => requests())).toEqual([1, answer === declines ? 1 : 0]);
  }
});

test.each([
  [1, "set TENURE_URL"],
  [2, "repeat the command"],
])("with %i URLs and no leader, the CLI's advice is to %s", async (count, advice) => {
  const servers = await Promise.all(Array.from({ length: count }, () => serverThat(declines)));
  const environment = { TENURE_URL: servers.map(({ address }) => address).join(), TENURE_TOKEN: "token" };
  await expect(
    createApiClient({ dataFolder: "unused", actor: "user1", environment }).call("GET /v1/health"),
  ).rejects.toMatchObject({ body: { code: "not-leader", remedy: expect.stringContaining(advice) as string } });
});
