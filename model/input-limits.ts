/**
 * The limits of every file that a user supplies. They are checked before parsing, and `docs/reference/limits.md` is
 * generated from them. An input just below its limits should finish with a heap of 1 GiB. Plan files need more,
 * because the plan for a large device must not be refused.
 */

/** Limits on the shape of a text, wherever it comes from. */
export interface TextLimit {
  /** A plural noun, for refusals and the manual. */
  readonly what: string;
  readonly bytes: number;
  readonly lines?: number;
  /** In characters. */
  readonly lineLength?: number;
  /** For JSON that is parsed in one call: the commas and opening brackets outside its strings. */
  readonly jsonValues?: number;
  readonly remedy: string;
}

export interface InputLimit extends TextLimit {
  /** Of all such files that are read together. */
  readonly totalBytes?: number;
  /** The error code of a command for an invalid file of this kind. The default is `unreadable`. */
  readonly code?: string;
}

export const MIB = 1024 * 1024;

/** The YAML reader checks this itself, since a text may also come from the API. */
export const YAML_CHARACTERS = 4 * MIB;
/** Devices of one inventory request. */
export const INVENTORY_DEVICES = 20_000;
export const INVENTORY_COLUMNS = 1_000;
/** Cells, or hosts, groups and variables after ranges are expanded and each host has inherited from its groups. */
export const INVENTORY_VALUES = 10_000_000;

const CHECK_PATH = "check that this is the right file";
/** A character has at most four bytes. */
const YAML = { bytes: 4 * YAML_CHARACTERS, remedy: CHECK_PATH } as const;

export const INPUT_LIMITS = {
  data: {
    what: "configuration and capability files",
    bytes: 64 * MIB,
    code: "invalid-data",
    remedy: "split the configuration into several files",
  },
  cliText: {
    what: "CLI texts",
    bytes: 32 * MIB,
    lines: 350_000,
    lineLength: 65_536,
    remedy: "split the configuration into several files, with one command on each line",
  },
  cliCommands: {
    what: "CLI texts that are run as commands",
    bytes: 32 * MIB,
    lines: 100_000,
    remedy: "split the change into several files",
  },
  setText: { what: "Junos and SR Linux texts", bytes: 32 * MIB, remedy: "split the configuration into several files" },
  load: {
    what: "files for tenure load and tenure site put",
    bytes: 16 * MIB,
    code: "bad-request",
    remedy: "split the change into several files",
  },
  yang: { what: "YANG modules", bytes: 64 * MIB, totalBytes: 512 * MIB, remedy: "give the modules of one release" },
  inventory: {
    what: "inventories and their variable files",
    bytes: 32 * MIB,
    totalBytes: 64 * MIB,
    code: "invalid-inventory",
    remedy: "split the inventory, and load each part",
  },
  inventoryRows: {
    what: "CSV, router.db and INI inventories",
    bytes: 32 * MIB,
    lines: 200_000,
    lineLength: 65_536,
    code: "invalid-inventory",
    remedy: "split the inventory, with one device on each line, and load each part",
  },
  serviceFiles: {
    what: "files of service directories and service tests",
    bytes: 64 * MIB,
    totalBytes: 256 * MIB,
    code: "refused",
    remedy: "keep other files outside the service directory",
  },
  service: { ...YAML, what: "service documents", code: "refused", remedy: "split the file" },
  procedure: { ...YAML, what: "procedures", code: "Refused" },
  checks: { ...YAML, what: "check files", code: "invalid-checks" },
  policy: { ...YAML, what: "policies", code: "invalid-policy" },
  profile: { ...YAML, what: "device profiles", code: "invalid-profile" },
  variables: { ...YAML, what: "files for --vars", code: "usage" },
  site: { ...YAML, what: "site models and their schemas" },
  plan: {
    what: "plan files",
    bytes: 128 * MIB,
    jsonValues: 1_000_000,
    remedy: "review the plan on the server: tenure plan show PLAN",
  },
  snapshot: {
    what: "state snapshots",
    bytes: 64 * MIB,
    jsonValues: 4_000_000,
    code: "invalid-snapshot",
    remedy: "take snapshots of fewer devices",
  },
  settings: { what: "config.yaml and editor settings", bytes: MIB, remedy: CHECK_PATH },
  secret: { what: "credentials, tokens and keys", bytes: MIB, remedy: CHECK_PATH },
  certificates: { what: "certificates and revocation lists", bytes: 64 * MIB, remedy: CHECK_PATH },
  sshConfig: {
    what: "SSH configurations",
    bytes: 8 * MIB,
    totalBytes: 16 * MIB,
    lines: 200_000,
    remedy: "set TENURE_SSH_CONFIG to a file with only the network's hosts",
  },
  knownHosts: {
    what: "known_hosts files",
    bytes: 64 * MIB,
    lines: 250_000,
    lineLength: 65_536,
    remedy: "set UserKnownHostsFile to a file with only the network's hosts",
  },
  simulator: {
    what: "simulator settings, traces and reports of walks",
    bytes: 128 * MIB,
    jsonValues: 1_000_000,
    remedy: CHECK_PATH,
  },
  ciEvent: { what: "event files of CI jobs", bytes: 32 * MIB, jsonValues: 1_000_000, remedy: CHECK_PATH },
  export: { what: "files that an export replaces", bytes: 256 * MIB, remedy: "move it, or give another directory" },
} as const satisfies Readonly<Record<string, InputLimit>>;

/** Where and how a text exceeds its limit. The message quotes none of the text, and names no file. */
export interface Excess {
  readonly line?: number;
  readonly message: string;
}

export function sizeText(bytes: number): string {
  return `${countText(bytes / MIB)} MiB`;
}

export function countText(count: number): string {
  return String(count).replace(/\B(?=(?:\d{3})+$)/gu, ",");
}

export function excessText(file: string, { line, message }: Excess): string {
  return `${file}${line === undefined ? "" : `:${String(line)}`}: ${message}`;
}

export function totalExcess(total: number, { what, totalBytes = Infinity }: InputLimit): Excess | undefined {
  if (total <= totalBytes) return undefined;
  return { message: `the files are together larger than ${sizeText(totalBytes)}, the limit for ${what}` };
}

export function sizeExcess({ what, bytes }: TextLimit): Excess {
  return { message: `larger than ${sizeText(bytes)}, the limit for ${what}` };
}

/** Takes linear time and no memory. A text from the API has no bytes, so its characters are counted. */
export function textExcess(text: string, limit: TextLimit): Excess | undefined {
  if (text.length > limit.bytes) return sizeExcess(limit);
  return lineExcess(text, limit) ?? jsonExcess(text, limit);
}

export function linesMessage(lines: number, { what }: TextLimit): string {
  return `more than ${countText(lines)} lines, the limit for ${what}`;
}

function lineExcess(text: string, limit: TextLimit): Excess | undefined {
  const { what, lines = Infinity, lineLength = Infinity } = limit;
  if (text.length <= Math.min(lines, lineLength)) return undefined;
  const lineEnd = /\r{0,2}\n|\r|$/gu;
  for (let line = 1, start = 0; start < text.length; line += 1, start = lineEnd.lastIndex) {
    if (line > lines) return { line, message: linesMessage(lines, limit) };
    if ((lineEnd.exec(text)?.index ?? text.length) - start > lineLength)
      return { line, message: `a line is longer than ${countText(lineLength)} characters, the limit for ${what}` };
  }
  return undefined;
}

function jsonExcess(text: string, { what, jsonValues = Infinity }: TextLimit): Excess | undefined {
  if (text.length <= jsonValues) return undefined;
  let values = 0;
  let isInString = false;
  for (let at = 0; at < text.length && values <= jsonValues; at += 1) {
    const character = text[at];
    if (character === '"') isInString = !isInString;
    else if (isInString) at += Number(character === "\\");
    else if (character === "," || character === "[" || character === "{") values += 1;
  }
  if (values <= jsonValues) return undefined;
  return { message: `more than ${countText(jsonValues)} JSON values, the limit for ${what}` };
}
