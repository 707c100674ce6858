/** Ports for a server that starts later, or restarts. They are below the range that the kernel gives to other sockets meanwhile. */
import { createSocket } from "node:dgram";
import { createServer } from "node:net";

const [FIRST, COUNT] = [20_000, 12_000];
let next = process.pid * 100;

export async function freePort(): Promise<number> {
  for (let tried = 0; tried < COUNT; tried += 1) {
    const port = FIRST + ((next += 1) % COUNT);
    if ((await reserve(port)) && (await isFree(port))) return port;
  }
  throw new Error("no port is free");
}

export function fixedPorts(count: number): Promise<number[]> {
  return Promise.all(Array.from({ length: count }, freePort));
}

/** Holds the UDP port of that number until this process ends, so that other test processes skip it. */
function reserve(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = createSocket("udp4").unref();
    socket.once("error", () => socket.close(() => resolve(false)));
    socket.bind(port, "127.0.0.1", () => resolve(true));
  });
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().once("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}
