import { createServer } from "node:net";

let next = 20_000 + (process.pid % 100) * 100;

/** Free ports for a server that restarts. They are below the range that the kernel gives to other sockets meanwhile. */
export async function fixedPorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  while (ports.length < count) {
    const port = (next += 1);
    const isFree = await new Promise((resolve) => {
      const server = createServer().once("error", () => resolve(false));
      server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
    });
    if (isFree === true) ports.push(port);
  }
  return ports;
}
