import { once } from "node:events";
import { type AddressInfo, type Socket, createServer } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { connectDatabase } from "../../../graph/backend/postgres/database.ts";

function message(type: string, body: string): Buffer {
  return Buffer.from(`${type}\0\0\0${String.fromCodePoint(body.length + 4)}${body}`, "latin1");
}

const ASK_PASSWORD = message("R", "\0\0\0\u0003");
const SKIP_PROOF = [message("R", "\0\0\0\nSCRAM-SHA-256\0\0"), message("R", "\0\0\0\0"), message("Z", "I")];

it.each([
  ["asks for the password", "channel_binding=require", [ASK_PASSWORD]],
  ["asks for the password", "require_auth=scram-sha-256", [ASK_PASSWORD]],
  ["starts SCRAM and skips its proof", "require_auth=scram-sha-256", SKIP_PROOF],
])("a server that %s gets no password or statement with %s", async (_, query, replies) => {
  const received: Buffer[] = [];
  const closed = Promise.withResolvers();
  const server = createServer((socket: Socket) => {
    socket.once("data", () => socket.write(Buffer.concat(replies)));
    socket.on("data", (chunk: Buffer) => received.push(chunk));
    socket.on("error", () => undefined).on("close", closed.resolve);
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const database = await connectDatabase(`postgres://u:hush@127.0.0.1:${String(port)}/d?sslmode=disable&${query}`);
  await expect(database.query("logs", "SELECT")).rejects.toThrow(query.split("=")[0]);
  await closed.promise;
  expect(Buffer.concat(received).toString()).not.toMatch(/hush|SELECT/u);
});
