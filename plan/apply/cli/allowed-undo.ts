/** The commands of an undo, without those that the device has refused or that would remove other people's lines. */
import type { Dialect } from "../../../codec/cli/dialect.ts";
import { formatInstancePath } from "../../../model/path.ts";
import type { DataTree } from "../../../model/tree.ts";
import { type Command, undoCommands } from "../../cli/commands.ts";
import { actionCommand } from "../../cli/policy/refresh.ts";
import { changedBy } from "./command-effects.ts";

export interface UndoLimits {
  /** By `commandKey`. */
  readonly refused: readonly string[];
  /** The keys of lines that must stay. */
  readonly spared: readonly string[];
  /** The soft refreshes that an earlier visit did not reach. */
  readonly owed?: readonly string[];
  /** The daemons that would refuse their lines, because they do not run. */
  readonly stopped?: readonly string[] | undefined;
}

/** Identifies a command without its values, which may be secret. */
export function commandKey({ mode, shown, path, isAction }: Command): string {
  if (isAction === true) return shown;
  return [mode, ...shown.split(" ", 1), formatInstancePath(path)].join(" ");
}

export function allowedUndo(dialect: Dialect, now: DataTree, target: DataTree, limits: UndoLimits): readonly Command[] {
  const { stopped } = limits;
  const running = stopped && { ...dialect, daemons: dialect.daemons.filter((each) => !stopped.includes(each)) };
  const commands = withoutBarredLines(running ?? dialect, now, target, limits);
  const own = commands.flatMap(({ isAction, text }) => (isAction === true ? text : []));
  const actions = [...new Set([...(limits.owed ?? []), ...own])].filter((text) => !limits.refused.includes(text));
  return [...commands.filter(isLine), ...actions.map(actionCommand)];
}

function isLine({ isAction }: Command): boolean {
  return isAction !== true;
}

function withoutBarredLines(dialect: Dialect, now: DataTree, target: DataTree, limits: UndoLimits): readonly Command[] {
  const barred = new Map<string, Command>();
  for (;;) {
    const { commands } = undoCommands(dialect, now, target, [...barred.values()]);
    const destructive = removersOf(commands, new Set(limits.spared));
    const unwanted = commands
      .filter(isLine)
      .filter((each) => destructive.has(each) || (each.mode !== "leaves" && limits.refused.includes(commandKey(each))));
    if (unwanted.length === 0) return commands;
    const { size } = barred;
    for (const each of unwanted) barred.set(`${commandKey(each)} ${each.text}`, each);
    if (barred.size === size) throw new RangeError("the undo repeats a command that was ruled out");
  }
}

/** The commands that remove one of these lines, unless a later command sets it again. */
function removersOf(commands: readonly Command[], spared: ReadonlySet<string>): ReadonlySet<Command> {
  const removers = new Map<string, Command>();
  for (const command of commands) {
    for (const { key, to } of command.changes.flatMap(changedBy)) {
      if (to === undefined && spared.has(key)) removers.set(key, command);
      else removers.delete(key);
    }
  }
  return new Set(removers.values());
}
