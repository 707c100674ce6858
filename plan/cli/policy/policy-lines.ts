/** What a line means for routing policy, according to the profile. */
import {
  CLAUSE_ROLES,
  type ClauseRole,
  type FilterSource,
  PEER_ROLES,
  type PeerRole,
  type PolicySource,
} from "../../../codec/cli/policy-source.ts";
import { type Pattern, UNMATCHED } from "../../../codec/cli/pattern.ts";
import { singleSpaced } from "../../../codec/cli/single-spaced.ts";
import { statementsIn } from "../../../codec/cli/statements.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { formatInstancePath } from "../../../model/path.ts";
import type { DataNode, DataTree } from "../../../model/tree.ts";
import { type PlacedLine, blocksAround, lineText, linesFrom, pathOf, shownLine } from "../placed-lines.ts";

export interface FilterName {
  /** Its kind and name, such as `route-map OUT`. */
  readonly id: string;
  readonly name: string;
  readonly source: FilterSource;
  /** Where the name starts in the line. */
  readonly at: number;
}

export interface FilterUse extends FilterName {
  /** The line tests something else than usual with it, such as the next hop. */
  readonly isVariant: boolean;
}

export interface FilterPart {
  readonly filter: FilterName;
  /** A remark has none. */
  readonly seq: number | undefined;
  readonly role: "entry" | ClauseRole | undefined;
  readonly permits: boolean;
  /** The rule of a list entry, the attribute of a `set`, or the target of a `continue`. */
  readonly value: string | undefined;
}

/** An empty string stands for all. */
export interface PeerScope {
  readonly router: string;
  readonly peer: string;
  readonly family: string;
}

export interface PeerFact extends PeerScope {
  readonly role: PeerRole;
  /** The group of a member, or the direction of a binding. */
  readonly value: string;
}

interface Meaning {
  readonly text: string;
  readonly part: FilterPart | undefined;
  /** Instead of `part`, for an entry without a number: its list is not evaluated, so the line is ordered like any other. */
  readonly unnumberedIn: FilterName | undefined;
  readonly uses: readonly FilterUse[];
  readonly scope: PeerScope;
  readonly facts: readonly PeerFact[];
  readonly isOrigin: boolean;
}

export interface PolicyLine extends Meaning {
  /** Its path. */
  readonly id: string;
  readonly line: PlacedLine;
}

const topLevelLines = new WeakMap<PolicySource, WeakMap<DataNode, readonly PolicyLine[]>>();

export class PolicyReader {
  readonly source: PolicySource;
  readonly #expressions = new Map<string, RegExp>();
  readonly #meanings = new Map<string, Meaning | false>();

  constructor(source: PolicySource = { filters: [] }) {
    this.source = source;
  }

  /** Undefined if the line has nothing to do with filters or peers. */
  read(line: PlacedLine): PolicyLine | undefined {
    if (this.source.filters.length === 0 && this.source.peers === undefined) return undefined;
    const text = singleSpaced(line.pattern.value?.type === "note" ? lineText(line, "") : shownLine(line));
    const whole = singleSpaced([...blocksAround(line).map(shownLine), text].join(" > "));
    const meaning = getOrCreate(this.#meanings, whole, () => this.#meaningOf(line, whole, text));
    return meaning === false ? undefined : { ...meaning, id: formatInstancePath(pathOf(line)), line };
  }

  /** A plan reads several configurations that share most of their top-level nodes. */
  readConfiguration(root: Pattern, { roots }: DataTree): readonly PolicyLine[] {
    const known = getOrCreate(topLevelLines, this.source, () => new WeakMap());
    return statementsIn(root, roots).flatMap((top) =>
      getOrCreate(known, top.node, () => this.readAll(linesFrom({ ...top, above: [] }))),
    );
  }

  /** An inline group is no line of its own. */
  readAll(lines: readonly PlacedLine[]): readonly PolicyLine[] {
    return lines.flatMap((line) => (line.pattern.has.inline === undefined ? (this.read(line) ?? []) : []));
  }

  #meaningOf(line: PlacedLine, whole: string, text: string): Meaning | false {
    const { peers, origins = [] } = this.source;
    const part = this.#partOf(line, whole, text);
    const uses = part !== undefined && whole === text ? [] : this.#usesIn(whole, text);
    const place = this.#groups(peers?.scope, whole);
    const facts = PEER_ROLES.flatMap((role) => {
      const own = this.#groups(peers?.roles[role], whole);
      if (own === undefined) return [];
      const family = FAMILY_ROLES.has(role) ? (place?.["family"] ?? peers?.families?.[0]) : undefined;
      return { ...scopeOf(own, { ...place, family }), role, value: own["value"] ?? "" };
    });
    const isOrigin = origins.some((each) => this.#groups(each, whole) !== undefined);
    const scope = scopeOf({}, place);
    const isRelevant = part !== undefined || uses.length + facts.length > 0 || isOrigin || scope.peer !== "";
    const unnumberedIn = part?.role === "entry" && part.seq === undefined ? part.filter : undefined;
    return isRelevant && { text, part: unnumberedIn ? undefined : part, unnumberedIn, uses, scope, facts, isOrigin };
  }

  #partOf({ pattern }: PlacedLine, whole: string, text: string): FilterPart | undefined {
    for (const source of this.source.filters) {
      const match = this.#match(source.entry, whole);
      if (match === null) continue;
      const { seq, action, rule } = match.groups ?? {};
      const filter = nameIn(source, match, 0);
      if (seq === undefined)
        return { filter, seq, role: action === undefined ? undefined : "entry", permits: false, value: undefined };
      const entry = { filter, seq: Number(seq), permits: action === "permit" };
      if (whole === text) return { ...entry, role: "entry", value: rule };
      const role = CLAUSE_ROLES.find((each) => this.#groups(source.clauses?.[each], text) !== undefined);
      if (role === "set") return { ...entry, role, value: pattern.name === UNMATCHED ? text : pattern.name };
      return { ...entry, role, value: role && this.#groups(source.clauses?.[role], text)?.["seq"] };
    }
    return undefined;
  }

  /** If several kinds claim one name, the first has it. */
  #usesIn(whole: string, text: string): readonly FilterUse[] {
    const uses: FilterUse[] = [];
    for (const source of this.source.filters) {
      for (const expression of source.uses) {
        const match = this.#match(expression, whole);
        const name = match && nameIn(source, match, whole.length - text.length);
        if (name === null || name.at < 0 || uses.some(({ at }) => at === name.at)) continue;
        const isVariant = match?.groups?.["variant"] !== undefined;
        for (const each of singleNames(name)) uses.push({ ...each, isVariant });
      }
    }
    return uses;
  }

  #groups(expression: string | undefined, text: string): Groups | undefined {
    const match = expression === undefined ? null : this.#match(expression, text);
    return match === null ? undefined : (match.groups ?? {});
  }

  #match(expression: string, text: string): RegExpExecArray | null {
    return getOrCreate(this.#expressions, expression, () => new RegExp(expression, "du")).exec(text);
  }
}

/** These apply to one address family: that of their block, or else the default one. The others apply to the session. */
const FAMILY_ROLES: ReadonlySet<PeerRole> = new Set(["binding", "limit", "fallback", "active", "inactive"]);

type Groups = Readonly<Record<string, string | undefined>>;

/** `ipv4-unicast` and `ipv4 unicast` are one family. */
function scopeOf(own: Groups, place: Groups = {}): PeerScope {
  const group = (name: string): string => own[name] ?? place[name] ?? "";
  return { router: group("router"), peer: group("peer"), family: group("family").replace(/^(\w+)-/u, "$1 ") };
}

function nameIn(source: FilterSource, match: RegExpExecArray, start: number): FilterName {
  const name = match.groups?.["name"] ?? "";
  return { id: filterId(source, name), name, source, at: (match.indices?.groups?.["name"]?.[0] ?? -1) - start };
}

/** One line may name several filters: `match ip address prefix-list A B`. */
function singleNames({ name: names, source, at }: FilterName): readonly FilterName[] {
  return Array.from(names.matchAll(/\S+/gu), ({ 0: name, index }) => ({
    id: filterId(source, name),
    name,
    source,
    at: at + index,
  }));
}

/** The id of the filter that the line belongs to. */
export function ownFilterId({ part, unnumberedIn }: PolicyLine): string | undefined {
  return (part?.filter ?? unnumberedIn)?.id;
}

export function filterId({ kind }: FilterSource, name: string): string {
  return `${kind} ${name}`;
}

/** The line with another name in place of the filter's. */
export function renamed(text: string, { name, at }: FilterName, other: string): string {
  return text.slice(0, at) + other + text.slice(at + name.length);
}
