/** Gives requests that fail before they reach a route the same error format as all others. */
import { STATUS_CODES } from "node:http";
import type { Duplex } from "node:stream";
import type { FastifyError, FastifyReply, FastifyRequest } from "fastify";
import { VERSION_HEADER } from "../../contract/api/protocol.ts";
import { errorCode } from "../../runtime/durable-folder.ts";
import { packageVersion } from "../../runtime/package-version.ts";
import { badRequest } from "../../server/base/request-error.ts";

export function answerBadUrl({ statusCode }: FastifyError, _request: FastifyRequest, reply: FastifyReply): void {
  const isLong = statusCode === 414;
  void reply
    .code(isLong ? 414 : 400)
    .header(VERSION_HEADER, packageVersion())
    .send(badRequest(isLong ? "the URL is too long" : "the URL is not percent-encoded UTF-8").body);
}

export function answerBadHttp(error: Error, socket: Duplex): void {
  const status = errorCode(error) === "HPE_HEADER_OVERFLOW" ? 431 : 400;
  const body = JSON.stringify(
    badRequest(status === 431 ? "the URL or headers are too long" : "invalid or incomplete HTTP request").body,
  );
  const head = [
    `HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ""}`,
    "connection: close",
    `${VERSION_HEADER}: ${packageVersion()}`,
    "content-type: application/json",
    `content-length: ${body.length}`,
  ];
  if (socket.writable) socket.write(`${head.join("\r\n")}\r\n\r\n${body}`);
  socket.destroy();
}
