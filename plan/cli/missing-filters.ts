/** The access lists and routing filters that new lines name in vain, where no `%refers` says so. */
import { UNMATCHED, hasAnyRule } from "../../codec/cli/pattern.ts";
import type { PolicySource } from "../../codec/cli/policy-source.ts";
import { groupBy } from "../../model/grouped.ts";
import { type DataTree, findNode } from "../../model/tree.ts";
import { definingLines } from "./access/named-lines.ts";
import { type PlacedLine, isSameLine, nestedText, pathOf, shownLine } from "./placed-lines.ts";
import { type FilterUse, type PolicyLine, PolicyReader } from "./policy/policy-lines.ts";
import type { Network } from "./roles/network.ts";

interface MissingFilter {
  readonly name: string;
  readonly users: readonly PlacedLine[];
}

interface NamedFilter {
  /** Such as `access-list NOC`. */
  readonly name: string;
  readonly line: PlacedLine;
  readonly existsIn: (side: Network) => boolean;
}

/** Such a line quotes a command or a comment, as in `alias exec srm show route-map all`. */
const QUOTING = /^(?:alias|action|(?:(?:sequence )?\d+ )?remark) |\bshow /u;

/** A filter that the change removes is left out, because its removal names all users. */
export function missingFilters(before: Network, after: Network, policy?: PolicySource): readonly MissingFilter[] {
  const lines = after.lines.filter((line) => isUndeclared(line) && isNew(line, before.tree));
  const named = [...namedAccessLists(after, lines), ...namedPolicies(new PolicyReader(policy), lines)];
  return groupBy(named, ({ name }) => name)
    .filter(([{ existsIn }]) => !existsIn(after) && !existsIn(before))
    .map((same) => ({ name: same[0].name, users: [...new Set(same.map(({ line }) => line))] }));
}

/** The words of a line without a pattern may mean anything. */
function isUndeclared({ pattern }: PlacedLine): boolean {
  return pattern.name !== UNMATCHED && !hasAnyRule(pattern, "refers");
}

function isNew(line: PlacedLine, before: DataTree): boolean {
  return !isSameLine(line, findNode(before, pathOf(line))) && !shownLine(line).startsWith(`${line.pattern.negation} `);
}

function namedAccessLists(network: Network, lines: readonly PlacedLine[]): readonly NamedFilter[] {
  return network.among(lines, "reference").flatMap((reference): NamedFilter | [] => {
    const { acl } = reference.groups;
    if (acl === undefined) return [];
    const existsIn = (side: Network): boolean => definingLines(side, reference).length > 0;
    return { name: `access-list ${acl}`, line: reference.line, existsIn };
  });
}

function namedPolicies(reader: PolicyReader, lines: readonly PlacedLine[]): readonly NamedFilter[] {
  return reader.readAll(lines).flatMap((user) =>
    certainUses(user).map((use) => ({
      name: use.id,
      line: user.line,
      existsIn: (side: Network) => side.lines.some((line) => defines(line, use)),
    })),
  );
}

/** Further words may be keywords or addresses, as in `match as-path length <= 3` and `match ip next-hop 192.0.2.1`. */
function certainUses({ text, uses }: PolicyLine): readonly FilterUse[] {
  if (QUOTING.test(text)) return [];
  return uses.filter(({ isVariant, source }) => source.prefixes === true || (uses.length === 1 && !isVariant));
}

/** By its words, since a filter also exists without entries, and in forms that the profile does not evaluate. */
function defines(line: PlacedLine, { name, source }: FilterUse): boolean {
  const kind = source.kind.replace(/^ip(?:v6)? /u, "").replace("extended community", "extcommunity");
  const [noun = ""] = kind.split(" ");
  const words = nestedText(line).split(" ");
  return words.slice(0, 2).some((word) => word.startsWith(noun)) && words.slice(1, 4).includes(name);
}
