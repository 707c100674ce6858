/** Reads a device's JSON only where it differs from its previous reply. */
import type { Result } from "../../model/diagnostic.ts";
import type { Schema } from "../../model/schema.ts";
import type { ReadTree } from "../data-scope.ts";
import { type ReplyMemory, type ReplyRuns, RunCollector, isShortReply } from "../entry-runs.ts";
import { type DataFromJsonTextOptions, type EntryShortcut, dataFromJsonText } from "./data-from-json.ts";
import type { JsonTextCursor } from "./json-cursor.ts";

interface JsonReply {
  readonly result: Result<ReadTree>;
  readonly runs: ReplyRuns;
}

const SEPARATOR = /^\s*,\s*$/u;

/** The result is that of `dataFromJsonText`, with packed entries. */
export function readJsonReply(
  schema: Schema,
  text: string,
  options: DataFromJsonTextOptions,
  memory: ReplyMemory,
): JsonReply {
  if (!isShortReply(text, memory)) {
    const collector = new RunCollector(schema, memory);
    const result = dataFromJsonText(schema, text, options, (cursor) => shortcutOver(text, cursor, collector));
    if (result.kind === "ok") return { result, runs: collector.runs };
  }
  // An error may point at a reused entry, whose position only a whole parse knows, or lie inside a new run.
  return { result: dataFromJsonText(schema, text, options), runs: new Map() };
}

function shortcutOver(text: string, cursor: JsonTextCursor, collector: RunCollector): EntryShortcut {
  const located = collector.locate(text);
  return {
    skipKnown: (list) => {
      const run = located.get(cursor.mark());
      if (run?.list !== list) return undefined;
      cursor.skipItems(run.length);
      return collector.reuse(run, cursor.mark());
    },
    offer: (node, parent, start) => collector.offer({ node, parent, context: "", start, end: cursor.mark() }),
    finish: () => collector.pack(text, SEPARATOR),
  };
}
