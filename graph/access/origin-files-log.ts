/** What the files of applied puts defined. It outlives their plans. A stored format: add optional fields only. */
import { join } from "node:path";
import type { CommitLink, SeparateCommit } from "../../contract/commit.ts";
import type { FileOperations } from "../disk/files.ts";
import { type FoldedLog, openFoldedLog } from "../disk/folded-log.ts";

export interface FiledService {
  readonly name: string;
  readonly directory: string;
  /** Digest of its definition's name, parameters and settings. */
  readonly content: string;
  /** Digest of its description and of the spelling of its numbers. Releases up to 0.11 recorded neither it nor `file`. */
  readonly wording?: string | undefined;
  readonly file?: string | undefined;
  readonly selectors: readonly string[];
  /** The ids of the devices that it names. */
  readonly devices: readonly string[];
  /** The version of its definition, if it names one. */
  readonly version?: string | undefined;
  readonly pinned?: true | undefined;
  /** The revision at which this record last changed, so that a file which returns to an earlier text has a new record. */
  readonly since?: number | undefined;
}

/** Also a pool, compliance rule or vendor document. */
export interface FiledDefinition {
  readonly name: string;
  readonly directory: string;
  readonly version: string;
  readonly document: string;
  /** The last put of its directory lacked it. */
  readonly isGone?: true | undefined;
}

/** The file of a service without an origin. */
export interface SingleFileRecord {
  readonly service: string;
  /** As on the command line. */
  readonly name: string;
  /** Absolute. */
  readonly directory: string;
  /** The origins whose last applied commit its own commit included. They are in its repository. */
  readonly relatedOrigins: readonly string[];
}

export interface OriginFiles {
  readonly origin: string;
  /** Of a named origin, whose path on the command line it shows. Releases up to 0.13.0 omit it. */
  readonly anyFile?: { readonly name: string; readonly directory: string | undefined } | undefined;
  readonly commit: CommitLink;
  /** When the commit was applied, in epoch milliseconds. */
  readonly time: number;
  /** The newest journal record then. Releases up to 0.14 omit it. */
  readonly after?: number | undefined;
  readonly services: readonly FiledService[];
  readonly definitions: readonly FiledDefinition[];
  /** While the commit is not merged: the files that a revert returns to. */
  readonly merged?: OriginFiles | undefined;
  /** Commits that were put with `--record`, and the devices that may still lack them. */
  readonly recorded: readonly {
    readonly commit: CommitLink;
    readonly revision: number;
    readonly devices: readonly string[];
  }[];
}

/** The last put of a directory with `--origin`, with or without a commit. */
export interface OriginPut {
  readonly origin: string;
  /** The current one after the put. */
  readonly revision: number;
}

/** The last pull of an origin whose files have edits of a pull. */
export interface LastPull {
  readonly origin: string;
  /** Absolute, on the client's machine. */
  readonly directory: string;
  /** The digest of the document with its edits. */
  readonly edits: string;
  /** Absent if the pull left a difference. `origin` is the one that it found, also if the request named none. */
  readonly complete?: { readonly origin: string; readonly revision: number; readonly hasDeletion: boolean } | undefined;
}

interface FilesTable {
  /** Of the last applied commit of each origin. */
  readonly origins: readonly OriginFiles[];
  /** Of the last put of each directory, with or without a commit. */
  readonly definitions: readonly FiledDefinition[];
  /** Likewise, the newest last. Releases up to 0.11 omit them. */
  readonly services?: readonly FiledService[] | undefined;
  /** Releases up to 0.13.0 omit them. */
  readonly singleFiles?: readonly SingleFileRecord[] | undefined;
  /** Oldest first. An event has all of them, or omits them if they stay. */
  readonly separate?: readonly SeparateCommit[] | undefined;
  /** Likewise. Releases before 0.28 omit them. */
  readonly puts?: readonly OriginPut[] | undefined;
  /** Likewise. */
  readonly pulls?: readonly LastPull[] | undefined;
}

/** An event has all definitions and services, and the origins and single files that changed. */
export type OriginFilesLog = FoldedLog<FilesTable, FilesTable>;

export function openOriginFilesLog(folder: string, files: FileOperations): Promise<OriginFilesLog> {
  return openFoldedLog<FilesTable, FilesTable>({
    path: join(folder, "origin-files.jsonl"),
    name: "log of applied files",
    files,
    empty: { origins: [], definitions: [] },
    apply: (
      table,
      {
        origins,
        definitions,
        services,
        singleFiles = [],
        separate = table.separate,
        puts = table.puts,
        pulls = table.pulls,
      },
    ) => ({
      origins: [...table.origins.filter(({ origin }) => !origins.some((each) => each.origin === origin)), ...origins],
      definitions,
      services,
      ...(separate && { separate }),
      ...(puts && { puts }),
      ...(pulls && { pulls }),
      singleFiles: lastOfEachService([...(table.singleFiles ?? []), ...singleFiles]),
    }),
    lazy: true,
  });
}

function lastOfEachService(files: readonly SingleFileRecord[]): readonly SingleFileRecord[] {
  return [...new Map(files.map((file) => [file.service, file])).values()];
}
