import { type TLSSocket, createServer } from "node:tls";
import { z } from "zod";
import type { FrontEnd, FrontEndContext } from "../front-end.ts";
import { LoopbackListener } from "../loopback-listener.ts";
import { NetconfServerSession } from "./netconf-session.ts";

export const netconfTlsOptionsSchema = z.strictObject({ port: z.int().min(0).max(65_535).exactOptional() });

/** NETCONF over TLS (RFC 7589). A client certificate is required; its common name is the user name. */
export function netconfTlsServer(context: FrontEndContext, options: z.input<typeof netconfTlsOptionsSchema>): FrontEnd {
  const { ca, cert, key } = context.tls;
  const server = createServer({ ca, cert, key, requestCert: true, rejectUnauthorized: true }, (socket) => {
    serve(context, socket);
  });
  return new LoopbackListener(options.port ?? 0, (socket) => server.emit("connection", socket));
}

function serve({ device, requests, logins }: FrontEndContext, socket: TLSSocket): void {
  socket.on("error", () => undefined);
  const user = /^CN=(.*)$/mu.exec(socket.getPeerX509Certificate()?.subject ?? "")?.[1] ?? "";
  if (logins.attempt({ kind: "verified", user }).kind !== "accepted") {
    socket.destroy();
    return;
  }
  const session = new NetconfServerSession({
    device,
    requests,
    user,
    wire: { write: (bytes) => void socket.write(bytes), end: () => socket.end(), drop: () => socket.destroy() },
    maxChunkBytes: undefined,
  });
  socket.on("data", (bytes: Buffer) => session.receive(bytes));
  socket.on("close", () => session.transportClosed());
}
