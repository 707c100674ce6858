/** The byte stream under an SSH connection: a socket, a channel of a jump host, or a ProxyCommand. */
import { spawn } from "node:child_process";
import { Socket } from "node:net";
import { Duplex, PassThrough } from "node:stream";
import type { ReadableWritablePair } from "node:stream/web";
import type { Client } from "ssh2";
import type { Hop } from "./route.ts";

/** Returns at once. A failure to connect is an error of the stream, so one time-out covers dialling and handshake. */
export function dial(hop: Hop, jumpHost: Client | undefined): Duplex {
  if (jumpHost !== undefined) return forward(hop, jumpHost);
  if (hop.proxyCommand !== undefined) return runProxy(hop.proxyCommand);
  return joinWrites(new Socket().setNoDelay(true).connect({ host: hop.host, port: hop.port }));
}

/**
 * The library writes the length, content and MAC of a packet separately. This sends them in one system call.
 * Call it after `connect`, which resets `write`.
 */
function joinWrites(socket: Socket): Socket {
  const write = socket.write.bind(socket);
  const uncork = socket.uncork.bind(socket);
  return Object.assign(socket, {
    write(...args: Parameters<typeof write>): boolean {
      if (socket.writableCorked === 0) {
        socket.cork();
        queueMicrotask(uncork);
      }
      return write(...args);
    },
  });
}

interface Tunnel {
  readonly stream: Duplex;
  readonly incoming: PassThrough;
  readonly outgoing: PassThrough;
}

function tunnel(): Tunnel {
  const [incoming, outgoing] = [new PassThrough(), new PassThrough()];
  // Node takes a pair of its own streams, but its types name only web streams.
  const stream = Duplex.from({ readable: incoming, writable: outgoing } as unknown as ReadableWritablePair);
  // The SSH client adds its own listener, but only once it is given the stream.
  stream.on("error", () => undefined).once("end", () => stream.destroy());
  return { stream, incoming, outgoing };
}

/** RFC 4254, 7.2. The jump host resolves the name. */
function forward({ host, port, via }: Hop, jumpHost: Client): Duplex {
  const { stream, incoming, outgoing } = tunnel();
  jumpHost.forwardOut("127.0.0.1", 0, host, port, (error, channel) => {
    if (error !== undefined) {
      stream.destroy(new Error(`${via?.target ?? "the jump host"} did not forward the connection: ${error.message}`));
      return;
    }
    channel.on("error", (cause: Error) => stream.destroy(cause));
    outgoing.pipe(channel).pipe(incoming);
    stream.once("close", () => channel.destroy());
  });
  return stream;
}

const MAX_STDERR_CHARACTERS = 300;

function runProxy(command: string): Duplex {
  const { stream, incoming, outgoing } = tunnel();
  const child = spawn("/bin/sh", ["-c", `exec ${command}`]);
  let stderr = "";
  child.stderr.on("data", (chunk: Buffer) => {
    stderr = (stderr + chunk.toString()).slice(-MAX_STDERR_CHARACTERS);
  });
  // The exit status explains a broken pipe.
  outgoing.pipe(child.stdin).on("error", () => undefined);
  child.stdout.pipe(incoming, { end: false });
  child.on("error", (error) => stream.destroy(error));
  child.on("close", (status) => {
    if (status === 0) incoming.end();
    else stream.destroy(new Error(`ProxyCommand failed: ${stderr.trim() || `exit status ${String(status)}`}`));
  });
  stream.once("close", () => child.kill());
  return stream;
}
