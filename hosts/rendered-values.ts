/** The values that reach the host as they are written, each held to what the goal file can say. */
import type { SourcePosition } from "../model/diagnostic.ts";
import type { HostInterlock, HostServices, Unit } from "./host-services.ts";
import { pathFaults, textFaults } from "./rendered-text.ts";
import { type SiteError, fault } from "./site-diagnostic.ts";

/** All of them at once: `site-text`, `site-expansion`, `site-working-dir`, `site-range`. */
export function valueFaults({ units, interlocks }: HostServices): readonly SiteError[] {
  return [...units.flatMap(unitFaults), ...interlocks.flatMap(interlockFaults)];
}

function unitFaults({ id, service: { value, at } }: Unit): readonly SiteError[] {
  const { name, runs_as, command, working_dir } = value;
  const of = (what: string): string => `${what} of service ${name}`;
  return [
    ...lengthFaults(of("the label"), id, 128, at("launchd", "label")),
    ...lengthFaults(of("the user"), runs_as, 32, at("runs_as")),
    ...command.flatMap((text, index) => textFaults(of(`argument ${String(index)}`), text, at("command", index))),
    ...(working_dir === undefined
      ? []
      : [
          ...textFaults(of("the working directory"), working_dir, at("working_dir")),
          ...pathFaults(of("the working directory"), working_dir, at("working_dir")),
        ]),
  ];
}

function interlockFaults({ value, at }: HostInterlock): readonly SiteError[] {
  const { command, expect_exit, timeout_seconds } = value.pre_action;
  const of = (what: string): string => `${what} of interlock ${value.id}`;
  return [
    ...command.flatMap((text, index) =>
      textFaults(of(`argument ${String(index)}`), text, at("pre_action", "command", index)),
    ),
    ...rangeFaults(of("expect_exit"), expect_exit, [0, 255], at("pre_action", "expect_exit")),
    ...rangeFaults(of("timeout_seconds"), timeout_seconds, [1, 3600], at("pre_action", "timeout_seconds")),
  ];
}

function lengthFaults(what: string, text: string, most: number, position: SourcePosition): readonly SiteError[] {
  if (text.length <= most) return [];
  const expected = `${String(most)} at most`;
  return [fault("site-range", `${what} has ${String(text.length)} characters`, { position, expected })];
}

function rangeFaults(
  what: string,
  value: number | undefined,
  [least, most]: readonly [number, number],
  position: SourcePosition,
): readonly SiteError[] {
  if (value === undefined || (value >= least && value <= most)) return [];
  const expected = `${String(least)} to ${String(most)}`;
  return [fault("site-range", `${what} is ${String(value)}`, { position, expected })];
}
