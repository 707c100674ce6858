/** Compares each document in three places: its file, that file when it was last applied, and the store. */
import type { FiledService } from "../../../graph/access/origin-files-log.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import type { DefinitionState, ServiceState } from "../../../services/desired-state.ts";
import type { DefinitionDocument, InstanceDocument } from "../../../services/documents/document-types.ts";
import type { Submission } from "../../../services/documents/documents.ts";
import type { PresentInputs } from "../../../services/inputs/outdated.ts";
import { type VersionFields, documentYaml } from "../../../services/inputs/stored-text.ts";
import { documentsOf } from "../../../services/instance-details.ts";
import { type NewerDocument, type PullSources, documentId } from "../../../services/pull/pull-sources.ts";
import { canonicalText } from "../../../graph/documents/typed-documents.ts";
import { unlessPruned } from "../../base/stored/stored-plan.ts";
import { filedVersion } from "../../delivery/changes/newer-puts/document-history.ts";
import { type LastFiles, lastFiles } from "../../delivery/changes/newer-puts/last-files.ts";
import { filedService, hasFiledDocument, isSameFile } from "../../delivery/commits/filed-service.ts";
import { definitionDigest } from "../../intent/changes/put-definitions.ts";
import { withoutLiterals } from "../../intent/services/hidden-literals.ts";
import { hiddenParameters } from "../../intent/services/hidden-parameters.ts";
import { storedInstanceText, storedJson } from "../../intent/services/lifecycle/stored-instance.ts";
import type { ServerContext } from "../../inventory/server-context.ts";

export interface PulledDirectory {
  readonly origin: string;
  readonly isCommitted: boolean;
  readonly documents: Submission;
  /** Its own. */
  readonly services: readonly ServiceState[];
  readonly definitions: readonly DefinitionState[];
  readonly present: PresentInputs;
}

/** As a file would have it. An instance that follows its template names no version. */
export function storedText(store: GraphStore, service: ServiceState, { inventory }: PresentInputs): Promise<string> {
  const version: VersionFields = service.details?.inputs?.pinned ? { version: service.definition.version } : {};
  return storedInstanceText(store, service, { inventory, ...version });
}

export async function compareWithLastApplied(
  context: ServerContext,
  directory: PulledDirectory,
): Promise<Pick<PullSources, "newer" | "edited">> {
  const comparison = new Comparison(context, directory);
  await comparison.compareServices();
  await comparison.compareDefinitions();
  return { newer: comparison.newer, edited: comparison.edited };
}

class Comparison {
  readonly newer: NewerDocument[] = [];
  readonly edited = new Set<string>();
  readonly #context: ServerContext;
  readonly #directory: PulledDirectory;
  readonly #last: LastFiles;
  readonly #ids: ReadonlyMap<string, string>;
  readonly #names: ReadonlyMap<string, string>;

  constructor(context: ServerContext, directory: PulledDirectory) {
    const { origin, isCommitted, present } = directory;
    this.#context = context;
    this.#directory = directory;
    this.#last = lastFiles(context, { format: "tenure-submission/1", files: [], directories: [origin] }, isCommitted);
    this.#ids = new Map(present.inventory.devices.map(({ name, id }) => [name, id]));
    this.#names = new Map(present.inventory.devices.map(({ name, id }) => [id, name]));
  }

  async compareServices(): Promise<void> {
    const { documents, services } = this.#directory;
    const stored = new Map(services.map((each) => [each.name, each]));
    const storedName = ({ name, renamedFrom }: InstanceDocument): string =>
      renamedFrom !== undefined && !stored.has(name) && stored.has(renamedFrom.name) ? renamedFrom.name : name;
    const files = new Map(documents.instances.map((each) => [storedName(each), each]));
    for (const name of new Set([...files.keys(), ...stored.keys()])) {
      await breathe();
      await this.#compareService(name, files.get(name), stored.get(name));
    }
  }

  async #compareService(name: string, written: InstanceDocument | undefined, service?: ServiceState): Promise<void> {
    const document = { kind: "service", name } as const;
    const file = written && filedService(written, "", this.#ids);
    const isStored = (each: FiledService): boolean =>
      service !== undefined && hasFiledDocument(service, each, this.#names);
    if (file !== undefined && written?.name === name && isStored(file)) return;
    const filed = this.#last.services.get(name);
    const isUnchanged = file && filed ? written.name === name && isSameFile(filed, file, this.#names) : file === filed;
    if (!isUnchanged) this.edited.add(documentId(document));
    // Without a record of its file, the stored document counts as the last applied one.
    if (filed === undefined ? file !== undefined : isStored(filed)) return;
    if (service === undefined) return void this.newer.push({ ...document, hidden: [] });
    const { store } = this.#context;
    const { present } = this.#directory;
    const base = filed && (await unlessPruned(filedVersion(store, service, filed, this.#names)));
    this.newer.push({
      ...document,
      base: base && (await unlessPruned(storedText(store, base, present))),
      stored: await storedText(store, service, present),
      splitFrom: service.details?.unfiled?.splitFrom,
      hidden: await (await hiddenParameters(this.#context))(documentsOf(service), service.targets),
    });
  }

  async compareDefinitions(): Promise<void> {
    const stored = new Map(this.#directory.definitions.map((each) => [each.name, each.document]));
    for (const each of this.#directory.documents.definitions)
      await this.#compareDefinition(each, stored.get(each.name));
  }

  async #compareDefinition(written: DefinitionDocument, stored: string | undefined): Promise<void> {
    const document = { kind: "definition", name: written.name } as const;
    const file = definitionDigest(written);
    const filed = this.#last.definitions.get(written.name)?.document;
    if (file === stored) return;
    if (file !== filed) this.edited.add(documentId(document));
    if (filed === undefined || filed === stored) return;
    if (stored === undefined) return void this.newer.push({ ...document, hidden: [] });
    const { documents } = this.#context.store;
    const json = await storedJson(documents, stored);
    const base = await unlessPruned(storedJson(documents, filed));
    const hasLiterals = canonicalText((await withoutLiterals(this.#context, json)) as object) !== canonicalText(json);
    const hidden = hasLiterals ? ["params"] : [];
    this.newer.push({ ...document, base: base && documentYaml(base), stored: documentYaml(json), hidden });
  }
}
