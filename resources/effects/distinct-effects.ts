/** Kinds and references find effects independently, so two of them may state one fact. */
import { grouped } from "../../model/grouped.ts";
import type { Effect } from "./find-effects.ts";
import { factKey } from "./statements.ts";

/**
 * One effect for each message, with the paths of all. An effect also gives way to a fuller one with the same fact: the
 * removal of an interface to that of its LAG, and any removal to one that names the remaining users.
 */
export function distinctEffects(effects: readonly Effect[]): readonly Effect[] {
  const ofLags = effects.filter(({ kind }) => kind === "LAG");
  const broken = effects.filter(({ isBrokenReference }) => isBrokenReference);
  const fullest = new Map([...ofLags, ...broken].flatMap((each) => (each.fact ? [[factKey(each.fact), each]] : [])));
  const merged = effects.map((effect) => {
    // Each broken reference names its own users.
    const fuller = effect.fact && !effect.isBrokenReference ? fullest.get(factKey(effect.fact)) : undefined;
    const { kind, message, isBrokenReference } = fuller ?? effect;
    return { kind, message, paths: effect.paths, ...(isBrokenReference && { isBrokenReference }) };
  });
  return [...grouped(merged, ({ message }) => message).values()].flatMap(([first, ...rest]) =>
    first === undefined ? [] : { ...first, paths: [first, ...rest].flatMap(({ paths }) => paths) },
  );
}
