/** Routes at the edges of the entries of prefix lists, access lists, community lists and AS path lists. */
import { BITS, formatPrefix, parseAddress, parsePrefix } from "./addresses.ts";
import { listsOf, valuesOf } from "./route-action.ts";

function prefixAt(dice, family, rule = "") {
  const bits = BITS[family];
  const words = rule.split(" ");
  const prefix = words.map((word) => parsePrefix(word)).find(Boolean);
  const base = prefix?.base ?? words.map((word) => parseAddress(word)).find(Boolean) ?? dice.bits(bits);
  const stated = [prefix?.length ?? 24, ...words.filter((word) => /^\d+$/u.test(word)).map(Number)];
  const edge = dice.oneIn(5) ? dice.pick([0, bits, dice.below(bits)]) : dice.pick(stated) + dice.pick([-1, 0, 0, 0, 1]);
  const flipped = dice.oneIn(3) ? 1n << BigInt(dice.below(bits)) : 0n;
  return formatPrefix(family, base ^ flipped, Math.min(bits, Math.max(0, edge)));
}

/** Values that a pattern probably matches, or nearly. */
function communitiesAt(dice, rule, parts) {
  const filled = rule.replaceAll(/\[[^\]]*\][*+]?|\.[*+]?/gu, () => String(1 + dice.below(9)));
  const values = filled.match(new RegExp(String.raw`\d+(?::\d+){${parts - 1}}|no-export`, "gu")) ?? [];
  const isValid = (value) => parts > 2 || value.split(":").every((part) => !(Number(part) > 65_535));
  return values.map((value) => (dice.oneIn(8) ? value.replace(/\d$/u, "7") : value)).filter(isValid);
}

function pathAt(dice, rule = "") {
  const other = () => dice.pick([[], [], ["64999"]]);
  const numbers = rule.replaceAll(/\[[^\]]*\]/gu, "1").match(/[1-9]\d*/gu) ?? [];
  return [...other(), ...numbers.filter(() => !dice.oneIn(5)), ...other()].join(" ");
}

const rulesOf = (lists) =>
  lists.flatMap(({ kind, family, entries }) => entries.map(({ rule }) => ({ kind, family, rule })));

export const clausesOf = (filters) => filters.flatMap(({ entries }) => entries).flatMap(({ clauses }) => clauses);

/** Returns a function that draws some of the values that the maps test, such as a tag. */
export function valuePicker(dice, { all }) {
  const tests = clausesOf(all).flatMap(({ text }) => valuesOf(text) ?? []);
  const members = [...Map.groupBy(tests, ({ member }) => member)];
  return () => {
    const drawn = members
      .filter(() => !dice.oneIn(3))
      .map(([member, own]) => [member, dice.pick(dice.pick(own).values)]);
    return Object.fromEntries(drawn.map(([member, value]) => [member, member === "interfaces" ? [value] : value]));
  };
}

/** Most routes are at the edited entries, or at the lists that the edited route map uses. */
export function boundaryRoutes(dice, family, versions, edited, count) {
  const own = versions.map((filters) => filters.get(edited.kind, edited.name, edited.family)).filter(Boolean);
  const named = clausesOf(own).flatMap(({ text }) => listsOf(text) ?? []);
  const used = named.flatMap(({ kind, family, names }) =>
    names.flatMap((name) => versions[0].get(kind, name, family) ?? []),
  );
  const changed = [...Map.groupBy(rulesOf(own), ({ rule }) => rule).values()].filter((group) => group.length % 2 === 1);
  const pools = [changed.flat(), rulesOf([...own, ...used]), rulesOf(versions[0].all)];
  const rulePicker = (fits) => {
    const filled = pools.map((pool) => pool.filter(fits)).filter((pool) => pool.length > 0);
    return () => dice.pick(dice.pick(filled) ?? [])?.rule;
  };
  const prefixRule = rulePicker((each) => /prefix|access/u.test(each.kind) && each.family === family);
  const [pathRule, communityRule, largeRule] = ["as-path list", "community list", "large-community list"].map((kind) =>
    rulePicker((each) => each.kind === kind),
  );
  const values = (rule, parts) => [
    ...new Set(dice.times(dice.below(3), () => communitiesAt(dice, rule() ?? "", parts)).flat()),
  ];
  const otherValues = valuePicker(dice, versions[0]);
  return dice.times(count, () => ({
    ...otherValues(),
    prefix: prefixAt(dice, family, prefixRule()),
    asPath: pathAt(dice, pathRule()),
    communities: values(communityRule, 2),
    largeCommunities: values(largeRule, 3),
  }));
}
