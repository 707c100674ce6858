/** What this server has seen of its database, kept in the data directory so that it outlasts both the process and a loss. */
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { z } from "zod";
import { namesText } from "../../../plan/text/value-text.ts";
import type { DataPaths } from "../../../runtime/paths.ts";
import { type TokenRecord, openUserDirectory } from "../../access/user-directory.ts";
import { type FileOperations, realFiles, replaceFile } from "../../disk/files.ts";
import { markKnownLoss } from "../../losses/graph-ahead.ts";
import { noticeLoss } from "../../losses/loss-log.ts";
import { createMutex } from "../../mutex.ts";
import { type Database, sqlStateOf } from "./database.ts";
import { UNDEFINED_TABLE, hasTables, prepareTables } from "./tables.ts";
import {
  LOG_NAMES,
  type Log,
  type WriteCount,
  hasLaterLoss,
  logsBehind,
  newestCounts,
  readWriteCounts,
} from "./write-counts.ts";

const seenSchema = z.object({
  identity: z.string(),
  counts: z
    .array(z.object({ term: z.string(), log: z.enum(Object.keys(LOG_NAMES) as Log[]), writes: z.number() }))
    .readonly(),
  revokedTokens: z.array(z.string()).readonly(),
});
type Seen = z.infer<typeof seenSchema>;

/** What the database lacks, and no recorded loss covers. */
export interface Missing {
  readonly logs: readonly Log[];
  readonly revocations: readonly TokenRecord[];
}

interface Sources {
  readonly database: Database;
  readonly paths: DataPaths;
  /** Reads the database. */
  readonly files: FileOperations;
}

const FILE = "database-seen.json";
const SAVE_PAUSE_MS = 100;

export class SeenWrites {
  readonly #sources: Sources;
  readonly #saving = createMutex();
  #seen: Seen;
  #saved: string;
  #isSaveDue = false;
  #isRecording = false;

  private constructor(sources: Sources, seen: Seen) {
    this.#sources = sources;
    this.#seen = seen;
    this.#saved = JSON.stringify(seen);
  }

  /** Without a usable file, the server has seen nothing, like one on a new machine. */
  static async open(sources: Sources, identity: string): Promise<SeenWrites> {
    const known = await realFiles
      .read(join(sources.paths.folder, FILE))
      .then((bytes) => seenSchema.parse(JSON.parse(Buffer.from(bytes).toString())))
      .catch(() => undefined);
    return new SeenWrites(sources, known?.identity === identity ? known : { identity, counts: [], revokedTokens: [] });
  }

  /** If nothing is missing, the present state counts as seen. */
  async compare(): Promise<Missing | undefined> {
    const { counts, revokedTokens } = this.#seen;
    const stored = await this.#storedCounts();
    const [behind, isCovered] = [logsBehind(counts, stored), hasLaterLoss(counts, stored)];
    const hasOtherUsers = [...behind, ...logsBehind(newestCounts(stored), counts)].includes("users");
    const tokens = hasOtherUsers ? await this.#readTokens() : [];
    const revocations = tokens.filter(({ id, revoked }) => !revoked && revokedTokens.includes(id));
    const logs = isCovered ? [] : behind;
    if (isCovered) await markKnownLoss(this.#sources.paths.graph);
    if (logs.length + revocations.length > 0) return { logs, revocations };
    this.#seen = { ...this.#seen, counts: newestCounts(stored) };
    this.#isRecording = false;
    await this.save();
    return undefined;
  }

  /** Records the loss and revokes the tokens again. Needs the files of a claim. */
  async record({ logs, revocations }: Missing, files: FileOperations): Promise<void> {
    const { paths } = this.#sources;
    const holders = namesText([...new Set(revocations.map(({ user }) => user))]);
    const evidence = [
      `the database went back in time: it lacks writes to ${logs.map((log) => LOG_NAMES[log]).join(", ")}`,
      ...(revocations.length > 0 ? [`lost: the revocation of tokens of ${holders}; they are revoked again`] : []),
    ];
    // Until the loss is stored, the earlier counts are its only evidence.
    this.#isRecording = true;
    if (logs.length > 0) await noticeLoss(paths, files, evidence);
    const users = await openUserDirectory(paths.access, files);
    for (const { id } of revocations) await users.record(() => ({ kind: "revoke-token", id }));
    await users.close();
    await markKnownLoss(paths.graph);
    this.#seen = { ...this.#seen, counts: newestCounts(await this.#storedCounts()) };
    this.#isRecording = false;
    await this.save();
  }

  /** After a write of this server. Only a change of users waits for the disk. Never rejects. */
  readonly wrote = async (count: WriteCount): Promise<void> => {
    if (this.#isRecording) return;
    this.#seen = { ...this.#seen, counts: newestCounts([...this.#seen.counts, count]) };
    if (count.log === "users") await this.#readTokens().then(this.save, this.save);
    else if (!this.#isSaveDue) {
      this.#isSaveDue = true;
      void pause(SAVE_PAUSE_MS, undefined, { ref: false }).then(this.save);
    }
  };

  /** Never rejects: a full local disk must not fail a write that the database has. The next call tries again. */
  readonly save = (): Promise<void> =>
    this.#saving
      .run(async () => {
        this.#isSaveDue = false;
        const [text, file] = [JSON.stringify(this.#seen), join(this.#sources.paths.folder, FILE)];
        if (text !== this.#saved) await replaceFile(realFiles, file, `${file}.tmp`, Buffer.from(`${text}\n`));
        this.#saved = text;
      })
      .catch(() => undefined);

  /** Also remembers which are revoked. */
  async #readTokens(): Promise<readonly TokenRecord[]> {
    const { tokens } = (await openUserDirectory(this.#sources.paths.access, this.#sources.files)).table;
    const known = new Set(this.#seen.revokedTokens);
    const revokedTokens = tokens.flatMap(({ id, revoked }) => (revoked || known.has(id) ? id : []));
    this.#seen = { ...this.#seen, revokedTokens };
    return tokens;
  }

  async #storedCounts(): Promise<readonly WriteCount[]> {
    const { database } = this.#sources;
    const terms = this.#seen.counts.map(({ term }) => term);
    return readWriteCounts(database, terms).catch(async (error: unknown) => {
      if (sqlStateOf(error) !== UNDEFINED_TABLE || !(await hasTables(database))) throw error;
      // It went back to before the upgrade.
      await prepareTables(database);
      return [];
    });
  }
}
