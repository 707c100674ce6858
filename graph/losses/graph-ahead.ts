/** A graph that holds records which the journal lacks. It is the only source of what they were. */
import { existsSync } from "node:fs";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type LadybugOptions, type Run, openLadybug, removeDatabase } from "../database/ladybug.ts";
import type { FileOperations } from "../disk/files.ts";
import type { Journal } from "../journal/journal.ts";
import type { GraphMeta } from "../start/probe.ts";
import { LATER_DEVICES, LATER_PLANS, LATER_REVISIONS } from "../statements/lost-records.ts";
import { StoreError } from "../store-error.ts";

export interface AheadOptions extends LadybugOptions {
  readonly folder: string;
  readonly journal: Journal;
  readonly files: FileOperations;
  /** Records the loss. `isKnown`: some server has done so already. Without it, only a known loss is passed over. */
  readonly onLostRecords?: ((evidence: readonly string[], isKnown: boolean) => Promise<void>) | undefined;
  /** If it rejects, the file stays in place. */
  readonly beforeSetAside?: (() => Promise<void>) | undefined;
}

const KNOWN_LOSS = "known-loss";
const SHOWN = 20;

/** Tells the next opener of this graph that a loss was recorded after it was last compared with the journal. */
export async function markKnownLoss(folder: string): Promise<void> {
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, KNOWN_LOSS), "");
}

/** True if the file was ahead, and is now `before-loss.lbug`. Error: `graph-ahead`. */
export async function setAsideIfAhead(file: string, meta: GraphMeta, options: AheadOptions): Promise<boolean> {
  const { folder, journal, files, onLostRecords } = options;
  const isKnown = existsSync(join(folder, KNOWN_LOSS));
  const difference = await differenceOf(meta, journal);
  if (difference !== undefined) {
    const remedy = "Restore the journal, or start the server and run: tenure status";
    if (!isKnown && onLostRecords === undefined)
      throw new StoreError("graph-ahead", `${difference}. ${remedy}`, { record: meta.record, last: journal.last.n });
    await options.beforeSetAside?.();
    const graph = await openLadybug(file, files, options);
    // The file may have an older schema.
    const lost = await lostContents(graph.read, journal.last).catch(() => []);
    await graph.close();
    await onLostRecords?.([difference, ...lost], isKnown);
    await files.rename(file, join(folder, "before-loss.lbug"));
    await removeDatabase(file, files);
  }
  if (isKnown) await rm(join(folder, KNOWN_LOSS));
  return difference !== undefined;
}

async function differenceOf({ record, digest }: GraphMeta, journal: Journal): Promise<string | undefined> {
  // A file older than what was pruned since cannot be compared; it is rebuilt.
  if (record === 0 || record < (journal.base?.prune.body.last ?? 0)) return undefined;
  const last = journal.last.n;
  if (record > last) return `the graph holds record ${record}, the journal ends at ${last}: records were lost`;
  const isSame = (await journal.digestOf(record)) === digest;
  return isSame ? undefined : `record ${record} of the graph differs from the journal`;
}

async function lostContents(read: Run, { n, time }: Journal["last"]): Promise<readonly string[]> {
  const column = async (statement: string, parameters: Parameters<Run>[1]): Promise<readonly string[]> =>
    (await read(statement, parameters)).map((row) => String(row["value"]));
  const revisions = await column(LATER_REVISIONS, { n });
  const [first] = revisions;
  const lines: string[] = [];
  if (first !== undefined) {
    const devices = await column(LATER_DEVICES, {
      first: Number(first),
    });
    const range = revisions.length === 1 ? `revision ${first}` : `revisions ${first} to ${revisions.at(-1) ?? ""}`;
    lines.push(`lost: ${range}${devices.length === 0 ? "" : `, on ${firstFew(devices).join(", ")}`}`);
  }
  const plans = await column(LATER_PLANS, { time });
  return [...lines, ...firstFew(plans.map((each) => `lost: plan ${each}`))];
}

function firstFew(all: readonly string[]): readonly string[] {
  return all.length > SHOWN ? [...all.slice(0, SHOWN), `and ${all.length - SHOWN} more`] : all;
}
