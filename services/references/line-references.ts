/** The effects of a CLI change that leaves lines without the map, list or block that they name. */
import { formatInstancePath } from "../../model/path.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import { type PlacedLine, pathOf, quotedLine } from "../../plan/cli/placed-lines.ts";
import { missingTargets } from "../../plan/cli/references.ts";
import type { Roles } from "../../plan/device/profile/cli-roles.ts";
import { namesText } from "../../plan/text/value-text.ts";
import type { Effect } from "../../resources/effects/find-effects.ts";
import { removalWhileUsed } from "../../resources/effects/statements.ts";
import { MAX_USERS, type ReferenceContext, withServices } from "./reference-effects.ts";

/** A name such as `interface > ip dhcp snooping trust` stands for that line in any block of the kind. */
function absenceText(name: string, users: string): string {
  const [, kind, line] = /^(\S+) > (.+)$/u.exec(name) ?? [];
  if (kind === undefined) return `${name} does not exist, but is used by ${users}`;
  return `no ${kind} has ${JSON.stringify(line)}, which is needed by ${users}`;
}

/** They replace those of the `known` effects that report the same removal. */
export function withLineReferences(
  known: readonly Effect[],
  { trees, ownersIn }: ReferenceContext,
  roles: Roles | undefined,
): readonly Effect[] {
  const userText = (line: PlacedLine): string =>
    withServices(quotedLine(line), ownersIn?.(formatInstancePath(pathOf(line))) ?? []);
  const targets = missingTargets(trees.before, trees.after, roles);
  const effects = targets.map(({ name, users, removed }): Effect => {
    const named = namesText(users.map(userText), MAX_USERS);
    const common = { kind: "reference", isBrokenReference: true } as const;
    return removed.length > 0
      ? { ...common, ...removalWhileUsed(name, named), paths: removed }
      : { ...common, message: absenceText(name, named), paths: users.map(pathOf) };
  });
  const reported = new PathIndex<true>();
  for (const path of targets.flatMap(({ removed }) => removed)) reported.add(path, true);
  return [...known.filter(({ paths }) => !paths.some((path) => reported.overlaps(path))), ...effects];
}
