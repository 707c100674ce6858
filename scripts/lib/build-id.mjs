// The identifier by which a server and its workers recognize the same build.
import { createHash } from "node:crypto";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { sourceFolders } from "./layers.mjs";

const NOT_IN_WORKERS = ["client", "console", "simulator", "scripts", "bench", "test"];

/**
 * A digest of all code that servers and workers run. `contract/` and `workflows/` would not be enough: the two also
 * exchange documents and encrypted secrets, whose formats are defined elsewhere.
 */
export function sourceDigest(root) {
  const files = sourceFolders
    .filter((folder) => !NOT_IN_WORKERS.includes(folder) && existsSync(join(root, folder)))
    .flatMap((folder) => readdirSync(join(root, folder), { recursive: true }).map((file) => `${folder}/${file}`))
    .map((file) => file.replaceAll("\\", "/"))
    .filter((file) => file.endsWith(".ts") && !file.includes("/."));
  const hash = createHash("sha256");
  for (const file of files.sort())
    hash.update(`${file}\0${readFileSync(join(root, file), "utf8").replaceAll("\r\n", "\n")}\0`);
  return hash.digest("hex").slice(0, 12);
}
