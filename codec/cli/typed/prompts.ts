/** What the prompts of a terminal log say: the host, and the mode in which each command was typed. */
import { CliTextError } from "../split-lines.ts";

export interface Prompt {
  /** Empty if the author has removed it. */
  readonly host: string;
  /** Such as `config-if`. Undefined outside configuration mode. */
  readonly mode: string | undefined;
  /** The rest of its row. */
  readonly typed: string;
}

/** EOS names ranges and groups in its modes, after the supervisor or VRF: `sw(s1)(config-if-Et1-2,7)#`. */
const PROMPT = /^\s*(?<host>\w[\w.@/:-]*)?(?:\((?<mode>[\w./:,+-]+)\))*(?<sign>[#>]) ?/u;
const NO_MODE = /^(?:s\d|vrf:.*)$/u;
/** A session of EOS has its name in the prompt. */
const TOP_MODE = /^config(?:-s-[^-]+)?$/u;
/** IOS shortens a longer name in configuration mode. */
const SHORTENED_LENGTH = 20;
const RENAME = /^(?:(?:no|default)\s+host(?:n|na|nam|name)?(?:\s|$)|host(?:n|na|nam|name)?\s+"?(?<name>[^\s".]+))/iu;

/** `#` alone starts a comment, unless the log's other prompts have no host either. */
export function promptOf(row: string, lacksHosts = false): Prompt | undefined {
  const match = PROMPT.exec(row);
  if (match === null) return undefined;
  const { host = "", mode: last, sign } = match.groups ?? {};
  const mode = last === undefined || NO_MODE.test(last) ? undefined : last;
  const typed = row.slice(match[0].length);
  if (host === "" && mode === undefined && !(lacksHosts && sign === "#")) return undefined;
  // FRR marks a selected route with `B>*`.
  return sign === ">" && /^\s*[^a-z?\s]/iu.test(typed) ? undefined : { host, mode, typed };
}

/** Undefined where the prompt does not tell: the name of a session may have a hyphen. */
export function isTopMode(mode: string): boolean | undefined {
  if (TOP_MODE.test(mode)) return true;
  return mode.startsWith("config-s-") ? undefined : false;
}

export interface HostRow {
  readonly number: number;
  readonly prompt: Prompt | undefined;
  readonly command: string;
  readonly isLoaded: boolean;
}

/** Throws CliTextError if the loaded rows are for several hosts. */
export function checkOneHost(rows: readonly HostRow[]): void {
  const firstRows = new Map<string, number>();
  const earlierNames = new Map<string, string>();
  let current = { name: "", since: 1 };
  /** From the last command. Empty for the default name, which may be any. */
  let newName: string | undefined;
  for (const { number, prompt, command, isLoaded } of rows) {
    if (prompt !== undefined && prompt.host !== "" && !isSameName(prompt, current.name)) {
      const own = earlierNames.get(current.name) ?? current.name;
      if (newName !== undefined && showsName(prompt.host, newName)) earlierNames.set(prompt.host, own);
      current = { name: prompt.host, since: number };
    }
    if (prompt !== undefined) newName = isLoaded && prompt.mode !== undefined ? newNameIn(command) : undefined;
    const host = [...earlierNames].find(([name]) => isSameStart(name, current.name))?.[1] ?? current.name;
    if (isLoaded && host !== "" && !firstRows.has(host)) firstRows.set(host, current.since);
  }
  const [, second] = firstRows.values();
  if (second === undefined) return;
  const hosts = Array.from(firstRows, ([name, number]) => `${name} from line ${String(number)}`).join(", ");
  throw new CliTextError({ number: second }, `the prompts name several hosts: ${hosts}; use one text for each device`);
}

function newNameIn(command: string): string | undefined {
  const match = RENAME.exec(command);
  return match === null ? undefined : (match.groups?.["name"] ?? "");
}

/** A prompt may have the domain too. */
function showsName(host: string, name: string): boolean {
  return name === "" || isSameStart(host.replace(/\..*/u, ""), name);
}

function isSameName({ host, mode }: Prompt, name: string): boolean {
  return mode === undefined ? host === name : isSameStart(host, name);
}

function isSameStart(shown: string, name: string): boolean {
  return shown === name || (shown.length === SHORTENED_LENGTH && name.startsWith(shown));
}
