/** The state tables of a CLI device, from the show commands of its profile. */
import { getOrCreate } from "../../model/grouped.ts";
import type { TableRule } from "../../plan/device/profile/cli-tables.ts";
import { type ShellRules, tableRules } from "../../plan/device/profile/cli-rules.ts";
import type { TableSource } from "../../plan/state/collect-tables.ts";
import { SKIPPED, type StateRow, type TableName, isUp, stateRow } from "../../plan/state/tables.ts";
import { peerSubject } from "../../resources/status.ts";
import { type CommandOutput, followUpOutputs } from "./follow-ups.ts";
import { type Groups, refusalIn } from "./output-groups.ts";
import { type RunCommand, refusedCommand, unknownOutput } from "./show-command.ts";

/** Each command is sent once, however many tables use it. */
export function cliTableSource(rules: ShellRules, run: RunCommand, skipped: readonly string[] = []): TableSource {
  const outputs = new Map<string, Promise<string>>();
  const runOnce: RunCommand = (command) => getOrCreate(outputs, command, () => run(command));
  const read = async (name: TableName, isNamed: boolean): Promise<readonly StateRow[]> => {
    if (!isNamed && (skipped.includes("state") || skipped.includes(`state-${name}`))) throw new Error(SKIPPED);
    const onUnknown = isNamed ? ignoreLine : refuseLine;
    let rows: readonly StateRow[] = [];
    for (const rule of tableRules(rules, name)) {
      const first = { command: rule.command, text: await runOnce(rule.command) };
      const later = await followUpOutputs(rule, first.text, runOnce);
      rows = rows.concat(parseTable(name, rule, [first, ...later], onUnknown));
    }
    return rows;
  };
  return (name, use) => (tableRules(rules, name).length === 0 ? undefined : () => read(name, use === "named"));
}

interface Line {
  readonly line: string;
  readonly output: CommandOutput;
}

/**
 * A group keeps its value until a later match has the same group, and each `state` or `count` completes a row:
 *
 *     BGP neighbor is 192.0.2.1,  vrf red     name, vrf
 *      For address family: IPv4 Unicast       family
 *         Prefixes Current:    3    7         count: the row "192.0.2.1 vrf red (ipv4 unicast)"
 *
 * By default it throws unless the output is understood. Rows that were overlooked would pass for rows that do not exist.
 */
export function parseTable(
  table: TableName,
  rule: TableRule,
  outputs: readonly CommandOutput[],
  onUnknown: (line: Line) => void = refuseLine,
): readonly StateRow[] {
  const lines = outputs.flatMap((output) => linesOf(output, rule));
  const patterns = rule.patterns.map((each) => new RegExp(each, "u"));
  const rows: StateRow[] = [];
  const hasEntries = table === "bgp" || table === "interfaces";
  let known: Groups = { family: rule.family };
  let lacksState: Line | undefined;
  for (const each of lines) {
    const found = patterns.flatMap<Groups>((pattern) => pattern.exec(each.line)?.groups ?? []);
    if (found.every(isOnlyTimer) && rule.strict === true) onUnknown(each);
    for (const groups of found) {
      if (groups["name"] !== undefined && hasEntries) {
        if (lacksState !== undefined) onUnknown(lacksState);
        lacksState = each;
        known = { ...known, vrf: undefined };
      }
      known = { ...known, ...groups };
      const value = valueIn(table, groups);
      if (value !== undefined) {
        rows.push(rowOf(table, { ...known, ...each.output.groups }, value));
        lacksState = undefined;
      }
      const last = lacksState === undefined ? rows.at(-1) : undefined;
      if (last === undefined) continue;
      const timers = isUp(last.value) ? timersIn(groups) : {};
      // The VRF of an entry may follow its state.
      const namesVrf = hasEntries && groups["vrf"] !== undefined;
      const renamed = namesVrf ? rowOf(table, { ...known, ...each.output.groups }, last.value) : {};
      rows[rows.length - 1] = { ...timers, ...last, ...renamed };
    }
  }
  if (lacksState !== undefined) onUnknown(lacksState);
  const unmatched = rows.length > 0 ? undefined : lines.find(({ line }) => patterns.every((each) => !each.test(line)));
  if (unmatched !== undefined) onUnknown(unmatched);
  return rows;
}

function isOnlyTimer(groups: Groups): boolean {
  return Object.keys(groups).join() === "expires";
}

/** They follow the state of their row. */
function timersIn({
  hold,
  uptime,
  sent,
  received,
  expires,
}: Groups): Pick<StateRow, "hold" | "uptime" | "messages" | "expires"> {
  return {
    ...(hold !== undefined && { hold: Number(hold) }),
    ...(uptime !== undefined && { uptime: secondsIn(uptime) }),
    ...(sent !== undefined && { messages: { sent: Number(sent), received: Number(received) } }),
    ...(expires !== undefined && { expires: secondsIn(expires) }),
  };
}

/** Such as `38.120s`, `1m05s` or `00:00:38`. Rounded up, because the journal stores no fractions. */
function secondsIn(text: string): number {
  return Math.ceil((text.match(/[\d.]+/gu) ?? []).reduce((sum, each) => sum * 60 + Number(each), 0));
}

function ignoreLine(): void {
  // A named check uses the rows that are understood.
}

function refuseLine({ line, output }: Line): never {
  throw unknownOutput(output.command, line);
}

/** Throws if the device refused. IOS ends a line with a backslash after a name that is too long for its column. */
function linesOf(output: CommandOutput, { ignore = [] }: TableRule): readonly Line[] {
  const ignored = ignore.map((each) => new RegExp(each, "u"));
  const lines = output.text
    .replaceAll(/ \\\s*\n/gu, " ")
    .split("\n")
    .map((line) => line.trimEnd())
    .filter((line) => line !== "" && !ignored.some((pattern) => pattern.test(line)));
  const refusal = refusalIn(lines.join("\n"));
  if (refusal !== undefined) throw refusedCommand(output.command, refusal);
  return lines.map((line) => ({ line, output }));
}

function valueIn(table: TableName, { state, count, port }: Groups): StateRow["value"] | undefined {
  if (table === "lldp") return port === undefined ? undefined : "present";
  if (table !== "routes" && table !== "bgp-received" && table !== "bgp-sent") return state;
  // IOS has two columns, for networks and for subnets.
  return count === undefined ? undefined : (count.match(/\d+/gu) ?? []).reduce((sum, each) => sum + Number(each), 0);
}

function rowOf(table: TableName, groups: Groups, value: StateRow["value"]): StateRow {
  const { name = "", vrf = groups["instance"], family, level, port } = groups;
  const subject = peerSubject(name, table === "interfaces" ? undefined : vrf);
  // A peer may be named by its interface, whose case counts.
  const isAddress = table.startsWith("bgp") && /^[\da-f:.]+$/iu.test(name);
  return stateRow(table, {
    name: isAddress ? subject.name : name.trim(),
    vrf: subject.vrf,
    // The families of a session follow its state, so `family` would be that of the session before it.
    detail: table === "bgp" ? undefined : (family?.toLowerCase() ?? level ?? port),
    interface: groups["interface"],
    value,
    isInternal: groups["internal"] !== undefined,
  });
}
