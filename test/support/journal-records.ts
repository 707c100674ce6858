import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { JournalRecord } from "../../graph/journal/record.ts";
import { onPostgres, sqlOn } from "./postgres/either-store.ts";

/** What the journal of a data folder holds, as it lies on the disk, without opening it. */
export function journalRecords(dataFolder: string): readonly JournalRecord[] {
  return linesOf(dataFolder)
    .map((line) => JSON.parse(line) as JournalRecord)
    .filter(({ n }) => n > 0);
}

function linesOf(dataFolder: string): readonly string[] {
  if (onPostgres) {
    const text = "convert_from(string_agg(bytes, '' ORDER BY path, position), 'UTF8')";
    return sqlOn(dataFolder, `SELECT ${text} FROM tenure_chunks WHERE path LIKE 'journal/%'`);
  }
  const folder = join(dataFolder, "journal");
  return readdirSync(folder)
    .filter((name) => name.endsWith(".jsonl"))
    .sort()
    .flatMap((name) => readFileSync(join(folder, name), "utf8").split("\n"))
    .filter((line) => line !== "");
}
