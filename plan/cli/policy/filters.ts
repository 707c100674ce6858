/** The lists and route maps of one configuration. Each is evaluated when it is needed, and again only where it changed. */
import { getOrCreate } from "../../../model/grouped.ts";
import { BLOCK, type Diagram, type Diagrams, NO_MATCH, PASS } from "../../filters/diagrams.ts";
import { EntryTable } from "./entry-table.ts";
import { LineIndex } from "./line-index.ts";
import type { FilterName, FilterPart, PolicyLine } from "./policy-lines.ts";

/** One of two results, because the effect of the line is not established. */
export type Doubtful = (line: PolicyLine, one: Diagram, other: Diagram) => Diagram;

/** What the single lines of a filter mean. `Filters` combines them. */
export interface LineMeaning {
  /** The routes that the first line of an entry matches. */
  rule(part: FilterPart, line: PolicyLine): Diagram;
  /** The routes that a `match` line of a map matches. */
  match(line: PolicyLine, filters: Filters): Diagram;
  /** The routes that a `match` line rejects by itself, whatever the rest of its entry says. BLOCK is the empty set. */
  rejected(line: PolicyLine): Diagram;
  /** Passes every route, with the `set` lines of one entry. */
  settings(lines: readonly PolicyLine[], filters: Filters): Diagram;
  /** A called map, or the entries after a `continue`, get the route as `earlier` left it. */
  series(earlier: Diagram, later: Diagram): Diagram;
  /** The result for a route that no entry matches after this `continue`. */
  afterLastEntry(line: PolicyLine): Diagram;
  /** The result of a `continue` to an entry that does not exist. `later` is that of the entries with higher numbers. */
  missingTarget(line: PolicyLine, later: Diagram): Diagram;
  /** The result of a `deny` entry with this `continue`. `later` gives that of the entries from its target on. */
  continuedDenial(line: PolicyLine, later: (doubtful: Doubtful) => Diagram): Diagram;
  /** The result of a `call` of a map that is not defined. */
  missingCall(map: FilterName, filters: Filters): Diagram;
  /** The result of a filter without entries. */
  withoutEntries(filter: FilterName, isDefined: boolean): Diagram;
}

interface Filter {
  readonly entries: LineIndex<number, PolicyLine>;
  /** Their entries depend on the later ones. */
  readonly continues: LineIndex<number, PolicyLine>;
  readonly table: EntryTable;
  diagram: Diagram | undefined;
}

export class Filters {
  readonly #diagrams: Diagrams;
  readonly #meaning: LineMeaning;
  readonly #filters = new Map<string, Filter>();
  readonly #remarks = new LineIndex<string, PolicyLine>();
  readonly #unnumbered = new LineIndex<string, PolicyLine>();
  readonly #users = new LineIndex<string, PolicyLine>();
  readonly #clauses = new LineIndex<string, FilterPart>();

  constructor(diagrams: Diagrams, meaning: LineMeaning) {
    this.#diagrams = diagrams;
    this.#meaning = meaning;
  }

  put(line: PolicyLine, isPresent: boolean): void {
    const { id, part, unnumberedIn } = line;
    const value = isPresent ? line : undefined;
    for (const use of line.uses) {
      this.#users.put(use.id, id, value);
      this.#clauses.put(use.id, id, value?.part);
    }
    if (unnumberedIn !== undefined) {
      this.#unnumbered.put(unnumberedIn.id, id, value);
      this.#invalidate({ filter: unnumberedIn, seq: undefined });
    }
    if (part === undefined) return;
    const filter = this.#filter(part.filter.id);
    if (part.seq === undefined) this.#remarks.put(part.filter.id, id, value);
    else filter.entries.put(part.seq, id, value);
    if (part.role === "continue") filter.continues.put(part.seq ?? 0, id, value);
    this.#invalidate(part);
  }

  has(id: string): boolean {
    return this.#filter(id).entries.size > 0 || this.#remarks.has(id) || this.#unnumbered.has(id);
  }

  /** The lines of each entry, by number. */
  entriesOf(id: string): readonly (readonly PolicyLine[])[] {
    const { entries } = this.#filter(id);
    return [...entries.keys()].sort((a, b) => a - b).map((seq) => entries.at(seq));
  }

  usersOf(id: string): readonly PolicyLine[] {
    return this.#users.at(id);
  }

  /** Whether a line other than a `call` names it. */
  isBound(id: string): boolean {
    return this.usersOf(id).some(({ part }) => part?.role !== "call");
  }

  /** These filters and those that use them, directly or not. */
  withDependents(ids: readonly string[]): ReadonlySet<string> {
    const all = new Set(ids);
    for (const id of all) for (const { filter } of this.#clauses.at(id)) all.add(filter.id);
    return all;
  }

  diagramOf(name: FilterName): Diagram {
    const { id } = name;
    const filter = this.#filter(id);
    if (filter.diagram !== undefined) return filter.diagram;
    // The result for a map that calls itself.
    filter.diagram = BLOCK;
    if (filter.entries.size > 0) filter.diagram = this.#diagrams.first(filter.table.from(0), BLOCK);
    else if (this.#unnumbered.has(id)) filter.diagram = this.#diagrams.condition(id);
    else filter.diagram = this.#meaning.withoutEntries(name, this.#remarks.has(id));
    return filter.diagram;
  }

  diagramOfGate(gate: readonly FilterName[] | "closed"): Diagram {
    if (gate === "closed") return BLOCK;
    return gate.reduce<Diagram>((all, filter) => this.#diagrams.series(all, this.diagramOf(filter)), PASS);
  }

  /** The routes that one of these lists permits. */
  permittedByAny(names: readonly FilterName[]): Diagram {
    const lists = names.map((each) => this.diagramOf(each));
    return lists.reduce((any, list) => this.#diagrams.choice(any, PASS, list));
  }

  #filter(id: string): Filter {
    return getOrCreate(this.#filters, id, () => ({
      entries: new LineIndex(),
      continues: new LineIndex(),
      table: new EntryTable(this.#diagrams, (seq) => this.#entry(this.#filter(id), seq)),
      diagram: undefined,
    }));
  }

  #invalidate({ filter: { id }, seq }: Pick<FilterPart, "filter" | "seq">): void {
    const filter = this.#filter(id);
    if (seq !== undefined) filter.table.invalidate(seq);
    if (filter.diagram === undefined) return;
    filter.diagram = undefined;
    for (const each of filter.continues.keys()) filter.table.invalidate(each);
    for (const clause of this.#clauses.at(id)) this.#invalidate(clause);
  }

  #entry(filter: Filter, seq: number): Diagram {
    const lines = [...filter.entries.at(seq)].sort((a, b) => (a.text < b.text ? -1 : 1));
    const head = lines.find(({ part }) => part?.role === "entry");
    if (head?.part === undefined) return NO_MATCH;
    const clauses = lines.filter(({ part }) => part?.role === "match");
    const matches = clauses.map((line) => this.#meaning.match(line, this));
    const result = head.part.permits ? this.#permitted(filter, lines) : this.#denied(filter, lines);
    const conditions = [this.#meaning.rule(head.part, head), ...matches];
    const entry = conditions.reduce((inner, condition) => this.#diagrams.guard(condition, inner), result);
    return clauses.reduce((rest, line) => this.#diagrams.choice(this.#meaning.rejected(line), BLOCK, rest), entry);
  }

  #permitted(filter: Filter, lines: readonly PolicyLine[]): Diagram {
    const inRole = (role: FilterPart["role"]): readonly PolicyLine[] => lines.filter(({ part }) => part?.role === role);
    const calls = inRole("call").flatMap(({ uses }) => uses.map((use) => this.#called(use)));
    const later = inRole("continue").map((line) => this.#continued(filter, line));
    const own = this.#meaning.settings(inRole("set"), this);
    return [...calls, ...later].reduce((earlier, next) => this.#meaning.series(earlier, next), own);
  }

  /** A route stays denied unless a later entry matches it. It may keep the settings of this entry. */
  #denied({ table, entries }: Filter, lines: readonly PolicyLine[]): Diagram {
    const line = lines.find(({ part }) => part?.role === "continue");
    if (line === undefined) return BLOCK;
    const target = Number(line.part?.value ?? 0);
    const sets = lines.filter(({ part }) => part?.role === "set");
    return this.#meaning.continuedDenial(line, (doubtful) => {
      const rest = this.#diagrams.first(table.from(Math.max((line.part?.seq ?? 0) + 1, target)), BLOCK);
      const own = sets.reduce<Diagram>((all, set) => doubtful(set, all, this.#meaning.settings(sets, this)), PASS);
      const later = this.#meaning.series(own, rest);
      return target === 0 || entries.has(target) ? later : doubtful(line, later, BLOCK);
    });
  }

  #called(map: FilterName): Diagram {
    const diagram = this.diagramOf(map);
    return this.has(map.id) ? diagram : this.#meaning.missingCall(map, this);
  }

  #continued({ table, entries }: Filter, line: PolicyLine): Diagram {
    const target = Number(line.part?.value ?? 0);
    const next = Math.max((line.part?.seq ?? 0) + 1, target);
    const rest = table.from(next);
    if (rest === NO_MATCH && entries.keys().every((each) => each < next)) return PASS;
    const later = this.#diagrams.first(rest, this.#meaning.afterLastEntry(line));
    return target === 0 || entries.has(target) ? later : this.#meaning.missingTarget(line, later);
  }
}
