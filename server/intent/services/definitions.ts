import { readStoredDefinition } from "../../../services/documents/stored-definition.ts";
import type { DefinitionDocument } from "../../../services/documents/document-types.ts";
import { RefusedError } from "../../base/refused-error.ts";
import type { RevisionQuery } from "../../../contract/api/history/requests.ts";
import type { DefinitionDetail, DefinitionView } from "../../../contract/api/services/views.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { revisionOf } from "../../inventory/history/revision-query.ts";
import { badRequest, notFound } from "../../base/request-error.ts";
import type { DefinitionQuery } from "../../../contract/api/services/requests.ts";
import { grouped } from "../../../model/grouped.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import { documentKind, documentLabel } from "../../../plan/review/services/document-label.ts";
import { documentUses, userNames } from "../../../services/review/document-users.ts";

export async function listDefinitions(store: GraphStore, query: RevisionQuery): Promise<readonly DefinitionView[]> {
  const at = { revision: await revisionOf(store, query) };
  const uses = documentUses(await store.services(at));
  return (await store.definitions(at)).map((stored) => {
    const kind = documentKind(stored.name);
    // Values are always held in the pool as it is now.
    const texts = grouped(uses.get(stored.name) ?? [], (use) => (kind === "pool" ? stored : use).document);
    const older = [...texts]
      .filter(([document]) => document !== stored.document)
      .map(([document, users]) => ({ version: users[0]?.version ?? "", document, instances: userNames(users).length }))
      .sort((a, b) => compareNames(b.version, a.version) || compareNames(a.document, b.document));
    const instances = userNames(texts.get(stored.document) ?? []).length;
    const { name, version, document, revision } = stored;
    return { name, version, document, revision, kind, instances, older };
  });
}

export async function getDefinition(
  store: GraphStore,
  name: string,
  query: DefinitionQuery,
): Promise<DefinitionDetail> {
  const found = (await listDefinitions(store, query)).find((each) => each.name === name);
  if (found === undefined)
    throw notFound("unknown-definition", `there is no ${documentLabel(name)}`, "tenure definition list");
  const text = chosenText(found, query);
  return { ...found, ...text, content: JSON.parse(await store.documents.getText(text.document)) as unknown };
}

/** Of several texts with the version, the newest one is meant if it is among them. */
function chosenText(
  view: DefinitionView,
  { version, document = "" }: DefinitionQuery,
): DefinitionView["older"][number] {
  const all = [view, ...view.older];
  const fitting = all.filter(
    (each) => (version ?? each.version) === each.version && each.document.startsWith(document),
  );
  const [first, second] = fitting;
  if (first !== undefined && (first === view || second === undefined)) return first;
  const choices = (first === undefined ? all : fitting).map(
    (each) => `${each.version} (${each.document.slice(0, 12)})`,
  );
  const label = documentLabel(view.name, version);
  if (first !== undefined)
    throw badRequest(`${label} has several texts: ${choices.join(", ")}; choose one with --document`);
  throw notFound(
    "unknown-definition",
    `no such text of ${label} is the newest or in use; available: ${choices.join(", ")}`,
    `read an earlier one with: tenure definition show ${view.name} --revision N`,
  );
}

/** Parses a stored definition. Positions in errors refer to the output of `definition show`. */
export function storedDefinition(text: string, name: string): DefinitionDocument {
  const read = readStoredDefinition(text, name);
  if (read.kind === "ok") return read.value;
  throw new RefusedError(`the stored definition ${name} is invalid. Run: tenure check`, read.diagnostics);
}
