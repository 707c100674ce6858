/** The record of the nested definitions that an instance was compiled from. */
import { compareText } from "../../model/compare-text.ts";
import { type Result, failure, ok, sourceError } from "../../model/diagnostic.ts";
import type { KnownDefinition } from "../compile/prepare-instances.ts";
import type { DefinitionDocument, InstanceDocument } from "../documents/document-types.ts";
import type { UsedDocument } from "../instance-details.ts";
import { Nesting } from "./nesting.ts";
import { definitionsIn } from "./parts.ts";

/** A name appears once for each version that is used. */
export function usedDefinitions(root: KnownDefinition): readonly UsedDocument[] {
  const all = definitionsIn(root);
  const unpinned = new Set(
    all.flatMap(({ definition, nested = [] }) =>
      nested.filter((_, at) => definition.nested?.[at]?.definition.version === undefined).map((each) => each.document),
    ),
  );
  return all
    .slice(1)
    .map(
      ({ definition: { name, version }, document }): UsedDocument => ({
        name,
        version,
        document,
        ...(!unpinned.has(document) && { pinned: true }),
      }),
    )
    .sort((a, b) => compareText(a.name, b.name) || compareText(a.version, b.version));
}

/** The definition of a stored instance with the nested documents of its last put, whatever is newest now. */
export async function withRecordedNested(
  known: KnownDefinition,
  documents: readonly UsedDocument[],
  read: (document: string, name: string) => Promise<DefinitionDocument>,
): Promise<Result<KnownDefinition>> {
  const nesting = new Nesting(async ({ definition: { name, version }, definitionPosition }) => {
    const used = findUsed(documents, { name, version });
    if (used !== undefined) return ok({ definition: await read(used.document, name), document: used.document });
    return failure([sourceError("unknown-definition", `definition ${name} was not recorded`, definitionPosition)]);
  });
  const resolved = await nesting.resolve(known);
  return resolved === undefined ? failure(nesting.errors) : ok(resolved);
}

/** The recorded document that a reference to a nested definition resolved to. */
export function findUsed(
  documents: readonly UsedDocument[],
  { name, version }: InstanceDocument["definition"],
): UsedDocument | undefined {
  return documents.find(
    (each) => each.name === name && (version === undefined ? each.pinned !== true : each.version === version),
  );
}
