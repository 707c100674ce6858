import type { DocumentStore } from "../documents/document-store.ts";
import { batches } from "../database/batches.ts";
import type { Parameters, ResultRow, Run } from "../database/ladybug.ts";
import { loadText } from "../database/stored-text.ts";
import { breathe } from "../../runtime/in-turns.ts";

/** When a record was journalled: ISO 8601, UTC. */
export interface Recorded {
  readonly time: string;
}

/** Runs statements and turns what they return into the shapes that were stored. */
export interface RowReader {
  readonly rows: Run;
  /** What a `form` column (or another that holds JSON) says. Errors: `document-missing`, `document-damaged`. */
  readonly parse: <T>(stored: ResultRow[string] | undefined) => Promise<T>;
  /** The `form` of each row found, in their order. */
  readonly parseAll: <T>(found: readonly ResultRow[]) => Promise<readonly T[]>;
  /** The same of what a statement finds. */
  readonly forms: <T>(statement: string, parameters?: Parameters) => Promise<readonly T[]>;
  readonly firstForm: <T>(statement: string, parameters: Parameters) => Promise<T | undefined>;
}

export function createRowReader(rows: Run, documents: DocumentStore): RowReader {
  async function parse<T>(stored: ResultRow[string] | undefined): Promise<T> {
    return JSON.parse(await loadText(String(stored), documents)) as T;
  }
  async function forms<T>(statement: string, parameters?: Parameters): Promise<readonly T[]> {
    return parseAll<T>(await rows(statement, parameters));
  }
  const parseAll: RowReader["parseAll"] = (found) => parseForms(found, documents);
  return {
    rows,
    parse,
    forms,
    parseAll,
    firstForm: async <T>(statement: string, parameters: Parameters) => (await forms<T>(statement, parameters))[0],
  };
}

/** The numbers from `first` to `last`. The database looks up a list of keys, but scans its table for a range. */
export function keyRange(first: number, last: number): readonly number[] {
  return Array.from({ length: last - first + 1 }, (_, offset) => first + offset);
}

/** The `form` of each row. One text of many forms is parsed in half the time. */
export async function parseForms<T>(found: readonly ResultRow[], documents: DocumentStore): Promise<readonly T[]> {
  const parsed: T[] = [];
  for (const batch of batches(found)) {
    await breathe();
    const texts: string[] = [];
    for (const row of batch) {
      const text = String(row["form"]);
      texts.push(text.startsWith("#") ? await loadText(text, documents) : text);
    }
    for (const value of JSON.parse(`[${texts.join(",")}]`) as readonly T[]) parsed.push(value);
  }
  return parsed;
}
