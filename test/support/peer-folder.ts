import { join } from "node:path";

const folder = process.env["TENURE_PEERS_DIR"] ?? join(import.meta.dirname, "..", "..", ".cache", "peers");

/** A path in the directory that `scripts/peers/install-NAME` fills. */
export function peerPath(name: string, ...path: readonly string[]): string {
  return join(folder, name, ...path);
}
