import { once } from "node:events";
import { type IncomingHttpHeaders, connect, constants, createSecureServer } from "node:http2";
import type { AddressInfo } from "node:net";
import type { TlsIdentity } from "../../../simulator/protocols/certificates.ts";

const PERMISSION_DENIED = { ":status": 200, "content-type": "application/grpc", "grpc-status": "7" };

/** A gRPC proxy that requires a client certificate and an API key and, like a hosted Temporal, denies the operator API. */
export async function startSecureFrontend(
  temporal: string,
  { ca, cert, key }: TlsIdentity,
  apiKey: string,
): Promise<{ readonly address: string; stop(): void }> {
  const upstream = connect(`http://${temporal}`);
  const server = createSecureServer({ ca, cert, key, requestCert: true });
  server.on("stream", (stream, headers) => {
    stream.on("error", () => undefined);
    if (headers.authorization !== `Bearer ${apiKey}` || headers[":path"]?.includes("OperatorService") === true) {
      stream.resume().respond(PERMISSION_DENIED, { endStream: true });
      return;
    }
    const call = stream.pipe(upstream.request({ ...headers, ":scheme": "http" }));
    let trailers: IncomingHttpHeaders = {};
    call.on("error", () => stream.destroy());
    call.on("trailers", (received: IncomingHttpHeaders) => (trailers = received));
    call.on("response", (response) => {
      if (stream.closed) return;
      const endStream = "grpc-status" in response;
      stream.respond(response, { endStream, waitForTrailers: !endStream });
      call.pipe(stream);
    });
    stream.on("wantTrailers", () => {
      stream.sendTrailers(trailers);
    });
    stream.on("close", () => {
      call.close(constants.NGHTTP2_CANCEL);
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    address: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    stop: () => {
      server.close();
      upstream.destroy();
    },
  };
}
