/** The instances of a definition that a device's configuration suggests. They are still to be proved. */
import { GENERIC_FAMILY } from "../../../resources/families.ts";
import { getOrCreate, grouped } from "../../../model/grouped.ts";
import { type Scope, scalarText } from "../../compile/expression.ts";
import type { DefinitionDocument, Rule } from "../../documents/document-types.ts";
import { entriesOf, fieldText } from "../document-text.ts";
import { type Skipped, defect } from "../findings.ts";
import type { Candidate } from "../trials.ts";
import { ON_REMOVE, type ReadObject, type ResourceSource, readObjects } from "../resource-candidates.ts";
import { resourceTable } from "./match-resource.ts";
import { type RuleSource, ruleTables } from "./match-rule.ts";
import { parameterValue } from "./parameter-values.ts";
import { PatternReader, type Unknown, hiddenParameters, requiredParameters } from "./patterns.ts";
import { NoMatchError, ONE_ROW, type Row, type Table, connected, joined, rowKey } from "./tables.ts";

export interface DefinitionSource {
  readonly rules: RuleSource;
  readonly resources: ResourceSource;
  readonly scope: Scope;
  readonly breathe: () => Promise<void>;
}

interface RuleTable extends Table {
  /** `when`: an instance may lack it. `for`: its list may be empty. */
  readonly condition: "when" | "for" | undefined;
}

/** The rows of one instance: one for each item of its lists. */
type Match = readonly Row[];

const HIDDEN = "is not a plain key or value, such as ${params.NAME}, of any rule or resource";

/** Why no instance of the definition can be found on any device, if so. */
export function notInvertible(definition: DefinitionDocument): string | undefined {
  if (definition.providerConfig !== undefined) return "it is a providerConfig document";
  if (definition.pool !== undefined) return "it is a pool";
  if (definition.calendar !== undefined) return "it is a calendar";
  if (/\ballocate\(/u.test(JSON.stringify(definition.json))) return "it allocates values from pools";
  if (definition.nested !== undefined) return "it nests other definitions";
  const required = requiredParameters(definition);
  const hidden = hiddenParameters(definition).filter((name) => required.includes(name));
  return hidden.length === 0 ? undefined : hidden.map((name) => `required parameter ${name} ${HIDDEN}`).join("; ");
}

export async function definitionCandidates(
  definition: DefinitionDocument,
  source: DefinitionSource,
): Promise<{ readonly candidates: readonly Candidate[]; readonly skipped: readonly Skipped[] }> {
  const subject = { kind: definition.name, name: "" };
  const skipped = hiddenParameters(definition).map(
    (name): Skipped => ({
      ...subject,
      reason: "unread",
      message: `parameter ${name} ${HIDDEN}; instances that set it are not found`,
    }),
  );
  try {
    const tables = await tablesOf(definition, source, skipped);
    const unknowns = [...new Set(tables.flatMap((table) => table.unknowns))];
    return { candidates: matchesOf(tables).flatMap((match) => candidateOf(definition, match, unknowns)), skipped };
  } catch (error) {
    const objection =
      error instanceof NoMatchError ? ({ reason: "unread", message: error.message } as const) : defect(error);
    return { candidates: [], skipped: [...skipped, { ...subject, ...objection }] };
  }
}

/** Adds the objects that cannot be read to `skipped`. */
async function tablesOf(
  { rules, resources = [] }: DefinitionDocument,
  source: DefinitionSource,
  skipped: Skipped[],
): Promise<readonly RuleTable[]> {
  const tables: RuleTable[] = [];
  const add = async (
    rule: Pick<Rule, "for" | "when" | "position">,
    make: (reader: PatternReader) => readonly Table[],
  ) => {
    await source.breathe();
    const condition = rule.when ? "when" : rule.for.length > 0 ? "for" : undefined;
    try {
      for (const table of make(new PatternReader(rule, source.scope))) tables.push({ ...table, condition });
    } catch (error) {
      if (!(error instanceof NoMatchError) || condition !== "when") throw error;
    }
  };
  for (const rule of rules.filter(({ absent }) => !absent))
    await add(rule, (reader) => ruleTables(rule, reader, source.rules));
  const objects = new Map<string, readonly ReadObject[]>();
  const objectsOf = (kind: string): readonly ReadObject[] => {
    if (source.resources.family === GENERIC_FAMILY)
      throw new NoMatchError("the device's managed modules are of no model family");
    const read = readObjects(kind, source.resources);
    for (const each of read.skipped) skipped.push(each);
    return read.objects;
  };
  for (const rule of resources)
    await add(rule, (reader) => [
      resourceTable(
        rule.spec,
        reader,
        getOrCreate(objects, rule.kind, () => objectsOf(rule.kind)),
      ),
    ]);
  return tables;
}

/** Rules that share no parameter belong to one instance only if at most one of them matches in several ways. */
function matchesOf(tables: readonly RuleTable[]): readonly Match[] {
  if (tables.every(({ rows }) => rows.length === 0)) return [];
  const parts = connected(tables).map((group) => {
    const { unknowns, rows } = joinedGroup(group);
    const single = unknowns.filter((each) => !each.includes("*"));
    const matches: readonly Match[] = [...grouped(rows, (row) => rowKey(row, single)).values()];
    const mayLack = group.every(({ condition }) => condition !== undefined);
    return { single, matches: matches.length === 0 && mayLack ? [[]] : matches };
  });
  if (parts.some(({ matches }) => matches.length === 0)) return [];
  const several = parts.filter(({ matches }) => matches.length > 1);
  if (several.length > 1) {
    const names = several.map(({ single }) => single.join(", ")).join(" go with which of ");
    throw new NoMatchError(`no rule shows which values of ${names}`);
  }
  const common = parts.flatMap(({ matches }) => (matches.length === 1 ? matches.flat() : []));
  return (several[0]?.matches ?? [[]]).map((match) => [...match, ...common]);
}

function joinedGroup(group: readonly RuleTable[]): Table {
  const required = connected(group.filter(({ condition }) => condition !== "when")).flat();
  const optional = group.filter(({ condition, rows }) => condition === "when" && rows.length > 0);
  if (required.length + optional.length === 0) return { unknowns: [], rows: [] };
  const base = required.reduce<Table>((all, table) => joined(all, table), ONE_ROW);
  return optional.reduce<Table>((all, table) => joined(all, table, "keep"), base);
}

function candidateOf(definition: DefinitionDocument, match: Match, unknowns: readonly Unknown[]): Candidate[] {
  const parameters = parameterValue(match, unknowns, definition.parameters);
  const given = new Map(entriesOf(parameters));
  if (!requiredParameters(definition).every((name) => given.has(name))) return [];
  const { name: kind, version, resources = [] } = definition;
  // A template's resource may state one field of an object, and `delete-object` would delete all of it.
  const onRemove = resources.length === 0 ? ON_REMOVE : "";
  return [
    {
      kind,
      name: [...given.values()].flatMap((value) => scalarText(value) ?? [])[0] ?? "",
      head: fieldText("kind", "service"),
      body:
        fieldText("definition", kind) +
        fieldText("version", version) +
        onRemove +
        (parameters === undefined ? "" : fieldText("parameters", parameters)),
      nodes: [...new Set(match.flatMap(({ nodes }) => nodes))],
    },
  ];
}
