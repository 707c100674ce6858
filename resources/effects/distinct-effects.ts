/** Kinds and references find effects independently, so two of them may state one fact. */
import { grouped } from "../../model/grouped.ts";
import { formatInstancePath } from "../../model/path.ts";
import type { Effect } from "./find-effects.ts";
import { factKey } from "./statements.ts";

/** A CLI reference names these by their line, as in `route-map OUT`, so only the path shows that the fact is the same. */
const NAMED_BY_LINE: ReadonlySet<string> = new Set(["PrefixList", "CommunityList", "ASPathList", "RoutingPolicy"]);

/**
 * One effect for each message, with the paths of all. An effect also gives way to a fuller one with the same fact: the
 * removal of an interface to that of its LAG, and any removal to one that names the remaining users.
 */
export function distinctEffects(effects: readonly Effect[]): readonly Effect[] {
  const ofLags = effects.filter(({ kind }) => kind === "LAG");
  const broken = effects.filter(({ isBrokenReference }) => isBrokenReference);
  const fullest = new Map([...ofLags, ...broken].flatMap((each) => (each.fact ? [[factKey(each.fact), each]] : [])));
  const byPath = new Map(broken.flatMap((each) => each.paths.map((path) => [formatInstancePath(path), each])));
  const fullerThan = ({ kind, fact, paths }: Effect): Effect | undefined => {
    const isFilter = fact?.code === "removed" && NAMED_BY_LINE.has(kind);
    const [same] = isFilter ? paths.flatMap((path) => byPath.get(formatInstancePath(path)) ?? []) : [];
    return (fact && fullest.get(factKey(fact))) ?? same;
  };
  const merged = effects.map((effect) => {
    // Each broken reference names its own users.
    const fuller = effect.isBrokenReference ? undefined : fullerThan(effect);
    const { kind, code, values, message, isBrokenReference } = fuller ?? effect;
    return { kind, code, values, message, paths: effect.paths, ...(isBrokenReference && { isBrokenReference }) };
  });
  return [...grouped(merged, ({ message }) => message).values()].flatMap(([first, ...rest]) =>
    first === undefined ? [] : { ...first, paths: [first, ...rest].flatMap(({ paths }) => paths) },
  );
}
