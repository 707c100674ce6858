import { homedir } from "node:os";
import { isAbsolute, join, resolve } from "node:path";
import type { Environment } from "./environment.ts";

/** Where everything lies inside a data directory, which is private to its user. */
export interface DataPaths {
  readonly folder: string;
  /** Its lock says which process holds the directory; it holds no data. */
  readonly ownerLock: string;
  /** Who that is, for people: pid, since when, API address. */
  readonly ownerInfo: string;
  readonly journal: string;
  readonly documents: string;
  readonly sealedDocuments: string;
  readonly graph: string;
  readonly locks: string;
  /** Users, the audit log and the key that signs requests to Temporal. */
  readonly access: string;
  /** The versions of running configurations. */
  readonly running: string;
  readonly secretKeys: string;
  /** The public half of the key to which a backup encrypts the secrets keys. */
  readonly recoveryKey: string;
  readonly configFile: string;
  readonly driftWatches: string;
  /** The state and snapshot of each inventory source. */
  readonly sources: string;
  /** Device profiles that a person wrote. */
  readonly profiles: string;
}

/** `TENURE_HOME`, else `tenure` in the user's state directory (XDG: `XDG_STATE_HOME`, else `~/.local/state`). */
export function defaultDataFolder(environment: Readonly<Record<string, string | undefined>> = process.env): string {
  const home = environment["TENURE_HOME"];
  if (home !== undefined && home !== "") return resolve(home);
  const state = environment["XDG_STATE_HOME"];
  // The XDG specification has relative paths ignored.
  const base = state !== undefined && isAbsolute(state) ? state : join(homedir(), ".local", "state");
  return join(base, "tenure");
}

/** `TENURE_CACHE_DIR`, else `$XDG_CACHE_HOME/tenure`, else `~/.cache/tenure`. */
export function cacheFolder(environment: Environment = process.env): string {
  const own = environment["TENURE_CACHE_DIR"] ?? "";
  if (own !== "") return resolve(own);
  const xdg = environment["XDG_CACHE_HOME"] ?? "";
  return join(isAbsolute(xdg) ? xdg : join(homedir(), ".cache"), "tenure");
}

export function dataPaths(folder: string): DataPaths {
  return {
    folder,
    ownerLock: join(folder, "owner.lbug"),
    ownerInfo: join(folder, "owner.json"),
    journal: join(folder, "journal"),
    documents: join(folder, "documents"),
    sealedDocuments: join(folder, "secrets"),
    graph: join(folder, "graph"),
    locks: join(folder, "locks"),
    access: join(folder, "access"),
    running: join(folder, "running"),
    secretKeys: join(folder, "secret-keys"),
    recoveryKey: join(folder, "recovery-key.pub"),
    configFile: join(folder, "config.yaml"),
    driftWatches: join(folder, "drift-watches.json"),
    sources: join(folder, "sources"),
    profiles: join(folder, "profiles"),
  };
}
