/** Resolves the nested definitions of a submission, for its instances and for its definitions alone. */
import { type Diagnostic, formatPlace, ok } from "../../model/diagnostic.ts";
import { getOrCreate, grouped } from "../../model/grouped.ts";
import type { KnownDefinition } from "../compile/prepare-instances.ts";
import type { DefinitionDocument, InstanceDocument } from "../documents/document-types.ts";
import { type DefinitionSources, findDefinition } from "../documents/find-definition.ts";
import { Nesting } from "./nesting.ts";
import { findUsed } from "./used-definitions.ts";

export interface DefinitionLibrary extends DefinitionSources {
  readonly digestOf: (definition: DefinitionDocument) => string;
  /** Reads a stored document. Absent offline, where there are none. */
  readonly read?: (document: string, name: string) => Promise<DefinitionDocument>;
}

/** Leaves out the instances whose nesting is faulty, and adds each fault to `errors` once. */
export async function withNested(
  known: ReadonlyMap<InstanceDocument, KnownDefinition>,
  library: DefinitionLibrary,
  errors: Diagnostic[],
): Promise<ReadonlyMap<InstanceDocument, KnownDefinition>> {
  const digests = new Map<DefinitionDocument, string>();
  const given = (definition: DefinitionDocument): KnownDefinition => ({
    definition,
    document: getOrCreate(digests, definition, () => library.digestOf(definition)),
  });
  const newest = new Set(library.stored.map(({ document }) => document));
  const changed = library.given.flatMap((each) =>
    each.nested && !newest.has(given(each).document) ? given(each) : [],
  );
  const shared = nestingFor(undefined, library, given);
  for (const each of changed) await shared.resolve(each);
  // An instance prefers the older documents that it already uses.
  const older = new Map(
    library.services.map(({ name, details }) => [
      name,
      (details?.documents ?? []).flatMap(({ document }) => (newest.has(document) ? [] : document)).join(),
    ]),
  );
  const nestings = new Map([["", shared]]);
  const resolved = new Map<InstanceDocument, KnownDefinition>();
  for (const [instance, found] of known) {
    const kept = (instance.keptDocuments ?? []).map(({ document }) => document);
    const key = [older.get(instance.name) ?? "", ...kept].join(" ");
    const whole = await getOrCreate(nestings, key, () => nestingFor(instance, library, given)).resolve(found);
    if (whole !== undefined) resolved.set(instance, whole);
  }
  const faults = [...nestings.values()].flatMap((each) => each.errors);
  if (faults.length === 0 && changed.length > 0) faults.push(...(await deepenedOutside(shared, library)));
  for (const same of grouped(faults, faultOf).values()) errors.push(...same.slice(0, 1));
  return resolved;
}

function nestingFor(
  instance: InstanceDocument | undefined,
  library: DefinitionLibrary,
  given: (definition: DefinitionDocument) => KnownDefinition,
): Nesting {
  return new Nesting(async (rule) => {
    const kept = findUsed(instance?.keptDocuments ?? [], rule.definition);
    const found = findDefinition({ ...rule, name: instance?.name, storedDefinition: kept?.document }, library);
    if (found.kind === "error") return found;
    if (found.value.kind === "given") return ok(given(found.value.definition));
    return ok(await storedIn(library, found.value.document, rule.definition.name));
  });
}

/** A definition that gains levels may push a stored one over the limit. */
async function deepenedOutside(nesting: Nesting, library: DefinitionLibrary): Promise<readonly Diagnostic[]> {
  const replaced = new Set(library.given.map(({ name }) => name));
  for (const { name, document } of library.stored)
    if (!replaced.has(name) && !name.includes(".")) await nesting.resolve(await storedIn(library, document, name));
  return nesting.errors.filter(
    ({ code, places }) =>
      code === "definition-depth" &&
      library.given.some(({ nested = [] }) =>
        nested.some((rule) => places.some((at) => at.kind === "source" && at.position === rule.definitionPosition)),
      ),
  );
}

export async function storedIn({ read }: DefinitionLibrary, document: string, name: string): Promise<KnownDefinition> {
  if (read === undefined) throw new RangeError(`cannot read the stored definition ${name}`);
  return { definition: await read(document, name), document };
}

/** The same for one fault, from whichever definition it was reached. */
function faultOf({ code, places }: Diagnostic): string {
  const at = places.map(formatPlace);
  return JSON.stringify([code, code === "definition-cycle" ? at.sort() : at[0]]);
}
