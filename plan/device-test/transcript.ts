/**
 * A shell session for a recording that leaves the site.
 *
 * No list of keywords finds every secret of a configuration, so a read keeps only rows that are known to have none:
 * those of the tested block that a tree with fingerprinted secrets prints in the same way.
 *
 *   enable secret 9 $9$abc
 *   interface Ethernet5                    interface Ethernet5
 *    shutdown                         ->    shutdown
 *    ip ospf authentication-key word        ! (redacted)
 *   end                                    end
 */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { configText } from "../../codec/cli/print-lines.ts";
import { secretStart } from "../../codec/cli/secret-words.ts";
import type { InstancePath } from "../../model/path.ts";
import { type DataTree, childrenOf, findNode } from "../../model/tree.ts";
import { REDACTED } from "../../model/redacted.ts";

export interface Exchange {
  /** Absent at the login. */
  readonly command?: string | undefined;
  /** Without the echo. */
  readonly output: string;
  /** Absent if none came. */
  readonly prompt?: string | undefined;
}

/** Its output may still hold secrets of the device. */
export interface RawExchange extends Exchange {
  readonly isRead: boolean;
}

export type ExchangeListener = (exchange: RawExchange) => void;

export interface TranscriptDocument {
  readonly format: "tenure-transcript/1";
  readonly sessions: readonly { readonly step: string; readonly exchanges: readonly Exchange[] }[];
}

/** The rows of the top-level blocks of these paths. The tree's secrets must be fingerprints. */
export function publicRows(tree: DataTree, paths: readonly InstancePath[]): readonly string[] {
  const dialect = dialectOf(tree.schema);
  if (dialect === undefined) return [];
  const blocks = new Set(paths.flatMap((path) => findNode(tree, path.slice(0, 1)) ?? []));
  const rows = trimmedRows(configText(dialect, childrenOf([...blocks])));
  return rows.filter((row) => secretStart(row) === undefined);
}

export function redactedSession(exchanges: readonly RawExchange[], known: ReadonlySet<string>): readonly Exchange[] {
  const read = exchanges.filter(({ isRead }) => isRead).flatMap(({ output }) => trimmedRows(output));
  // A rollback may list configuration lines. A progress message, which ends with dots, is none.
  const withheld = new Set(read.filter((row) => !known.has(row) && !row.endsWith("...")));
  const messageRow = (row: string): string =>
    withheld.has(row.trim().replace(/^no /u, "")) ? REDACTED : withoutSecret(row);
  return exchanges.map(({ command, output, prompt, isRead }) => ({
    command: command && withoutSecret(command),
    output: isRead ? knownBlocks(output, known) : output.replace(/.+/gu, messageRow),
    prompt: prompt && withoutSecret(prompt),
  }));
}

function knownBlocks(output: string, known: ReadonlySet<string>): string {
  let kept = "";
  let isInKnownBlock = false;
  for (const row of output.split("\n").filter(Boolean)) {
    const isKnown = known.has(row.trim());
    if (/^\S/u.test(row)) isInKnownBlock = isKnown;
    if (isInKnownBlock) kept += `${isKnown ? row : row.replace(/\S.*/su, `! ${REDACTED}`)}\n`;
  }
  return kept;
}

/** The path of an archive may be a URL with a login. */
function withoutSecret(row: string): string {
  const text = row.replace(/(?<=:\/\/).+/su, REDACTED);
  const indent = text.length - text.trimStart().length;
  const start = secretStart(text.trimStart());
  return start === undefined ? text : text.slice(0, indent + start) + REDACTED;
}

function trimmedRows(text: string): readonly string[] {
  const rows = text.split("\n").map((row) => row.trim());
  return rows.filter((row) => row !== "" && row !== "!");
}
