/** Runs one configuration command in one block, with its behaviours. */
import type { Behaviour, Edit, Groups } from "./behaviours/behaviour.ts";
import { EOS_ONLY } from "./behaviours/eos.ts";
import { FILTERS } from "./behaviours/filters.ts";
import { IOS_CONDITIONS } from "./behaviours/ios-conditions.ts";
import { IOS_EFFECTS } from "./behaviours/ios-effects.ts";
import { ROUTING } from "./behaviours/routing.ts";
import { SECRETS } from "./behaviours/secrets.ts";
import { SWITCHING } from "./behaviours/switching.ts";
import { SYSTEM } from "./behaviours/system.ts";
import { VTP } from "./behaviours/vtp.ts";
import type { Command } from "./command-table.ts";
import { lineOf } from "./config-lines.ts";
import { store } from "./store.ts";

const BEHAVIOURS = [
  ...VTP,
  ...IOS_CONDITIONS,
  ...IOS_EFFECTS,
  ...SWITCHING,
  ...ROUTING,
  ...SECRETS,
  ...SYSTEM,
  ...FILTERS,
  ...EOS_ONLY,
];

export type Target = Omit<Edit, "line" | "isNew" | "isDefault" | "say">;

export interface Prepared {
  /** As the device spells it. */
  readonly line: string;
  readonly refusal: string | undefined;
  readonly question: string | undefined;
  /** Returns the messages. */
  readonly run: () => string[];
}

export function prepare(target: Target, typed: Command): Prepared {
  const messages: string[] = [];
  const isDefault = typed.verb === "default";
  const editOf = ({ verb, text }: Command): Edit => {
    const line = verb === "" ? text : `no ${text}`;
    const isNew = lineOf(target.block, line) === undefined;
    return { ...target, line, isDefault, isNew, say: (message) => void messages.push(message) };
  };
  const line = respelled(editOf(typed));
  const read = target.table.read(target.mode, isDefault ? line.replace(/^no /u, "default ") : line);
  const command = "mistake" in read ? typed : read;
  const edit = editOf(command);
  const steps = BEHAVIOURS.flatMap((behaviour) => {
    const groups = groupsOf(behaviour, edit);
    return groups === undefined ? [] : [{ ...behaviour, groups }];
  });
  const first = (step: "refuse" | "ask"): string | undefined =>
    steps.map((each) => each[step]?.(edit, each.groups)).find((text) => typeof text === "string");
  const run = (): string[] => {
    for (const { before, groups } of steps) before?.(edit, groups);
    for (const { instead, groups } of steps) instead?.(edit, groups);
    if (steps.every(({ instead }) => instead === undefined)) store(target, command);
    for (const { after, groups } of steps) after?.(edit, groups);
    return messages;
  };
  return { line: edit.line, refusal: first("refuse"), question: first("ask"), run };
}

function respelled(typed: Edit): string {
  let edit = typed;
  for (const behaviour of BEHAVIOURS) {
    const { when, respell } = behaviour;
    const groups = groupsOf(behaviour, edit);
    if (respell === undefined || groups === undefined) continue;
    const replacement = typeof respell === "string" ? respell : respell(edit, groups).replaceAll("$", "$$$$");
    edit = { ...edit, line: edit.line.replace(when, replacement) };
  }
  return edit.line;
}

function groupsOf({ on, mode, when }: Behaviour, edit: Edit): Groups | undefined {
  if (!edit.release.startsWith(on ?? "") || mode?.test(edit.mode) === false) return undefined;
  return when.exec(edit.line)?.slice(1);
}
