/** Policies are files of each server, but guard shared data. The store says which are accepted; a leader with others makes no changes. */
import { join } from "node:path";
import { z } from "zod";
import type { Alert, PolicyAcceptance } from "../../../contract/api/system/views.ts";
import { readIfThere } from "../../../graph/backup/backup-files.ts";
import { type FileOperations, replaceFile } from "../../../graph/disk/files.ts";
import { createMutex } from "../../../graph/mutex.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { DataPaths } from "../../../runtime/paths.ts";
import { conflict } from "../../base/request-error.ts";
import { type PolicyDigests, differingSettings, policyDigests, shortDigest } from "./policy-digests.ts";
import { RefusedError } from "../../base/refused-error.ts";

const storedSchema = z.object({
  digests: policyDigests,
  /** The last leader, if it had these policies. */
  server: z.string().optional(),
});
type Stored = z.infer<typeof storedSchema>;

export interface LocalPolicies {
  readonly digests: PolicyDigests;
  /** Undefined: the store is a data directory, which has only one server. */
  readonly server: string | undefined;
}

interface Reload<Loaded> {
  readonly actor: string;
  readonly read: () => Promise<Loaded>;
  readonly use: (loaded: Loaded) => void;
}

type Store = Pick<GraphStore, "paths" | "claim" | "audit">;

type PolicyDiagnosticCode = "policies-differ";
const CODE: PolicyDiagnosticCode = "policies-differ";

function fileOf({ access }: DataPaths): string {
  return join(access, "policies.json");
}

/** Only reads, so a standby may call it. A damaged record differs from `local` in every setting. */
export async function readAccepted(
  paths: DataPaths,
  files: FileOperations,
  local: PolicyDigests,
): Promise<Stored | undefined> {
  const bytes = await readIfThere(files, fileOf(paths));
  try {
    return bytes && storedSchema.parse(JSON.parse(new TextDecoder().decode(bytes)));
  } catch {
    return { digests: Object.fromEntries(Object.keys(local).map((name) => [name, "unknown"])) };
  }
}

export class AcceptedPolicies {
  readonly #store: Store;
  #local: LocalPolicies;
  readonly #mutex = createMutex();
  #digests: PolicyDigests;

  /** Editing the files and restarting accepts them, unless another server has led in between. */
  static async open(store: Store, local: LocalPolicies): Promise<AcceptedPolicies> {
    const stored = await readAccepted(store.paths, store.claim.files, local.digests);
    const policies = new AcceptedPolicies(store, local, stored?.digests ?? local.digests);
    const isRestart = local.server === undefined || local.server === stored?.server;
    if (!isRestart && policies.differing().length > 0) await policies.#write({ digests: policies.digests });
    else if (JSON.stringify(stored) !== JSON.stringify(policies.#own)) await policies.#adopt("(restart)");
    return policies;
  }

  private constructor(store: Store, local: LocalPolicies, accepted: PolicyDigests) {
    this.#store = store;
    this.#local = local;
    this.#digests = accepted;
  }

  get digests(): PolicyDigests {
    return this.#digests;
  }

  differing(): readonly string[] {
    return differingSettings(this.#local.digests, this.#digests);
  }

  /** Undefined: this server has the accepted policies. */
  alert(): (Alert & { readonly remedy: string }) | undefined {
    const differing = this.differing();
    if (differing.length === 0) return undefined;
    return {
      code: CODE,
      severity: "error",
      message: `changes are refused, because the leader's settings differ from the accepted ones: ${differing.join(", ")}`,
      remedy: `correct its files and restart it; or, to put them into effect, run: tenure policy accept ${shortDigest(this.#local.digests)}`,
    };
  }

  /** Error: `policies-differ`. */
  require(): void {
    const alert = this.alert();
    if (alert !== undefined) throw conflict(CODE, alert.message, alert.remedy);
  }

  /** The digest keeps a takeover from changing what is accepted. Error: `wrong-digest`. */
  async accept(digest: string, actor: string): Promise<PolicyAcceptance> {
    if (digest !== shortDigest(this.#local.digests))
      throw conflict("wrong-digest", `the leader's policies do not have digest ${digest}`, "tenure status");
    return { digest, changed: await this.#mutex.run(() => this.#adopt(actor)) };
  }

  /** Reads one setting again, accepts it and puts it into effect. Others that differ stay unaccepted. */
  reload<Loaded extends { readonly digest: string }>(
    setting: string,
    { actor, read, use }: Reload<Loaded>,
  ): Promise<PolicyAcceptance> {
    return this.#mutex.run(async () => {
      const loaded = await read();
      const digests = { ...this.#digests, [setting]: loaded.digest };
      const local = { ...this.#local, digests: { ...this.#local.digests, [setting]: loaded.digest } };
      const changed = await this.#audit(digests, actor);
      const isOwn = differingSettings(local.digests, digests).length === 0;
      await this.#write(isOwn ? local : { digests });
      this.#local = local;
      use(loaded);
      return { digest: shortDigest(digests), changed };
    });
  }

  get #own(): Stored {
    return { digests: this.#local.digests, server: this.#local.server };
  }

  async #adopt(actor: string): Promise<readonly string[]> {
    const changed = await this.#audit(this.#local.digests, actor);
    await this.#write(this.#own);
    return changed;
  }

  /** Call it before the write, so that a crash cannot leave a change without an entry. Returns the changed settings. */
  async #audit(digests: PolicyDigests, actor: string): Promise<readonly string[]> {
    const changed = differingSettings(digests, this.#digests);
    if (changed.length > 0) {
      const subject = shortDigest(digests);
      const detail = `changed: ${changed.join(", ")}; previous digest ${shortDigest(this.#digests)}`;
      await this.#store.audit.record({ action: "policy.change", result: "ok", actor, subject, detail });
    }
    return changed;
  }

  async #write(stored: Stored): Promise<void> {
    const { paths, claim } = this.#store;
    await claim.files.makeFolder(paths.access);
    await replaceFile(claim.files, fileOf(paths), `${fileOf(paths)}.tmp`, Buffer.from(JSON.stringify(stored)));
    await claim.files.syncFolder(paths.access);
    this.#digests = stored.digests;
  }
}

/** For workflow steps, which a schedule or the previous leader may have started. */
export function refuseUnaccepted({ policies }: { readonly policies?: AcceptedPolicies | undefined }): void {
  const alert = policies?.alert();
  if (alert !== undefined) throw new RefusedError(`${alert.message}; ${alert.remedy}`, []);
}
