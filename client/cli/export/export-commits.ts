/**
 * The commits of an export. Their trailers are its only state:
 *
 *     Tenure-Device: d-7k2m4xqa
 *     Tenure-Version: 3
 *     Tenure-Cursor: 1893456000000
 *     Tenure-File: r1.cfg
 *     Tenure-Guessed-Secrets-Accepted-By: anna
 *
 * Each device has its own cursor, so one that is held back or not selected catches up later.
 */
import type { RunningVersion, VersionAuthor } from "../../../contract/api/running/views.ts";
import { authorText, changeText } from "../../../contract/version-labels.ts";
import { visibleText } from "../../../model/visible-text.ts";
import type { NewCommit } from "./export-repository.ts";

const ACCEPTED_BY = "Tenure-Guessed-Secrets-Accepted-By";
/** Git looks for no trailers after such a line, unless it is indented. */
const SCISSORS = /^. -+ >8 -+$/u;

export interface Position {
  readonly version: number;
  readonly cursor: number;
  /** Undefined after the device's removal. */
  readonly file: string | undefined;
}

export interface VersionFile {
  readonly version: RunningVersion;
  /** The device's present name. */
  readonly name: string;
  readonly file: string;
  readonly text: string;
}

/** What a repository has, including the commits that were made here. */
export class ExportLog {
  /** By device id. */
  readonly positions = new Map<string, Position>();
  /** By device id, the user who has accepted that its secrets are guessed. Each later commit of the device repeats it. */
  readonly acceptedBy = new Map<string, string>();
  /** By file, the id of the device that wrote it last. A name can pass to another device. */
  readonly #owners = new Map<string, string>();

  constructor(commits: readonly ReadonlyMap<string, string>[]) {
    for (const trailers of commits) {
      const device = trailers.get("Tenure-Device");
      const version = Number(trailers.get("Tenure-Version"));
      const cursor = Number(trailers.get("Tenure-Cursor"));
      if (device === undefined || !(version > 0 && cursor > 0)) continue;
      this.#move(device, { version, cursor, file: trailers.get("Tenure-File") });
      const user = trailers.get(ACCEPTED_BY);
      if (user !== undefined) this.acceptedBy.set(device, user);
    }
  }

  /** Forgets the files that somebody has deleted or moved, so that they are written again. */
  keepFiles(present: ReadonlySet<string>): void {
    for (const file of this.#owners.keys()) if (!present.has(file)) this.#owners.delete(file);
  }

  /** Undefined if the device has none in the repository. */
  fileOf(device: string): string | undefined {
    const file = this.positions.get(device)?.file;
    return file !== undefined && this.#owners.get(file) === device ? file : undefined;
  }

  versionCommit(written: VersionFile): NewCommit {
    const { version, name } = written;
    const { author, time, since, source } = version;
    const commit = this.#write(written, [
      ...openingLines(name, version),
      since === undefined ? `Read at ${time} (${source}).` : `Changed between ${since} and ${time} (${source}).`,
      ...gapNotes(version, this.positions.get(version.device)),
    ]);
    return { ...commit, author: personOf(author), time: Date.parse(time) };
  }

  /** The same version, in the file that the device has now. */
  renameCommit(written: VersionFile): NewCommit {
    const { name, file, version } = written;
    const isMoved = this.positions.get(version.device)?.file !== file;
    return this.#write(written, [isMoved ? `${name}: move to ${file}` : `${name}: write ${file} again`]);
  }

  removalCommit(device: string, position: Position): NewCommit {
    const subject = `Remove ${position.file ?? device}: its device is no longer in the inventory`;
    return this.#commit(device, { ...position, file: undefined }, { lines: [subject] });
  }

  #write({ version, file, text }: VersionFile, lines: readonly string[]): NewCommit {
    const position = { version: version.version, cursor: Number(version.cursor), file };
    return this.#commit(version.device, position, { lines, text });
  }

  #commit(
    device: string,
    position: Position,
    { lines, text }: { readonly lines: readonly string[]; readonly text?: string },
  ): NewCommit {
    const { version, cursor, file } = position;
    const files = new Map<string, string | undefined>();
    const former = this.fileOf(device);
    if (former !== undefined) files.set(former, undefined);
    if (file !== undefined) files.set(file, text);
    this.#move(device, position);
    const trailers = Object.entries({
      "Tenure-Device": device,
      "Tenure-Version": String(version),
      "Tenure-Cursor": String(cursor),
      "Tenure-File": file,
      [ACCEPTED_BY]: this.acceptedBy.get(device),
    });
    const all = [...lines, "", ...trailers.flatMap(([key, value]) => (value === undefined ? [] : `${key}: ${value}`))];
    return { author: "Tenure", time: Date.now(), message: all.map((line) => `${visibleText(line)}\n`).join(""), files };
  }

  #move(device: string, position: Position): void {
    this.positions.set(device, position);
    if (position.file !== undefined) this.#owners.set(position.file, device);
  }
}

/** The subject, and who asked for the change and approved it. */
function openingLines(name: string, version: RunningVersion): readonly string[] {
  const { author, request } = version;
  const summary = `${name}: version ${String(version.version)}, ${changeText(version)}`;
  const byLine = `By ${authorText(author)}.`;
  if (request === undefined) return [summary, "", byLine];
  const { title, comment, approvers } = request;
  const subject = author.kind === "plan" && author.undo ? `Undo: ${title}` : title;
  return [
    subject.replace(SCISSORS, " $&"),
    "",
    summary,
    ...(comment === undefined ? [] : [`Ticket: ${comment}`]),
    byLine,
    ...(approvers.length === 0 ? [] : [`Approved by ${approvers.join(", ")}.`]),
  ];
}

function personOf(author: VersionAuthor): string {
  if (author.kind === "plan") return author.requestedBy ?? author.user;
  return author.kind === "device" ? author.user : "unknown";
}

/** Why the difference from the commit before may hold more than this version's change. */
export function gapNotes({ version }: RunningVersion, before: Position | undefined): readonly string[] {
  const next = (before?.version ?? 0) + 1;
  if (version < next)
    return [`Version ${String(version)} follows version ${String(next - 1)}: the server was restored from a backup.`];
  if (version === next) return [];
  const lost =
    version === next + 1 ? `Version ${String(next)} was` : `Versions ${String(next)} to ${String(version - 1)} were`;
  return [`${lost} no longer kept at the time of the export.`];
}
