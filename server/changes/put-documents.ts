/** The documents of a put: its files, and the stored instances that it refreshes or upgrades. */
import type { SubmissionDocument } from "../../contract/documents.ts";
import type { GraphStore } from "../../graph/store.ts";
import type { DefinitionWrite, ServiceState } from "../../services/desired-state.ts";
import { type Submission, readSubmission } from "../../services/documents/documents.ts";
import type { PresentInputs } from "../../services/inputs/outdated.ts";
import type { VersionFields } from "../../services/inputs/stored-text.ts";
import type { DesiredNow } from "../devices/current-desired.ts";
import { RefusedError } from "../refused-error.ts";
import { definitionVersions } from "../services/lifecycle/definition-versions.ts";
import { storedInstanceText } from "../services/lifecycle/stored-instance.ts";
import { readFiles } from "../services/read-files.ts";
import { orRefuse } from "./compile-context.ts";
import type { Result } from "../../model/diagnostic.ts";
import type { InstanceDocument } from "../../services/documents/document-types.ts";
import { refreshedTargets, submittedTargets, withRecordedTargets } from "../../services/inputs/instance-targets.ts";

export interface DocumentSources {
  readonly history: GraphStore;
  readonly store: DesiredNow;
  readonly present: PresentInputs;
}

export interface SubmittedDocuments extends Pick<Submission, "definitions"> {
  /** The instances with the targets to record. */
  readonly written: readonly InstanceDocument[];
  /** The same with their devices. */
  readonly targeted: readonly Result<InstanceDocument>[];
}

export async function submittedDocuments(
  submission: SubmissionDocument,
  sources: DocumentSources,
): Promise<SubmittedDocuments> {
  const { store, present } = sources;
  const { definitions, instances } = await readDocuments(submission, sources);
  const stored = new Map((await store.services()).map((each) => [each.name, each]));
  return {
    definitions,
    written: instances.map((each) => withRecordedTargets(each, stored.get(each.name), present)),
    targeted: instances.map((each) =>
      submission.refresh === undefined
        ? submittedTargets(each, stored.get(each.name), present)
        : refreshedTargets(each, present),
    ),
  };
}

/** Stored instances are read at each compile, so that `plan refresh` gets their present parameters. */
async function readDocuments(
  { files, refresh, upgrade }: SubmissionDocument,
  { history, store, present }: DocumentSources,
): Promise<Submission> {
  if (refresh === undefined) return orRefuse(readFiles(files));
  const wanted = upgrade && (await findVersion(history, upgrade));
  const names = new Set(refresh);
  const stored: SubmissionDocument["files"][number][] = [];
  for (const service of await store.services()) {
    if (!names.has(service.name) || (wanted !== undefined && wanted.name !== service.definition.name)) continue;
    const writing = { inventory: present.inventory, ...versionOf(service, wanted, present) };
    stored.push({ name: `service ${service.name}`, text: await storedInstanceText(history, service, writing) });
  }
  const { definitions, instances } = orRefuse(readSubmission(stored));
  return { definitions, instances: instances.map((each) => ({ ...each, storedDefinition: wanted?.document })) };
}

async function findVersion(
  store: GraphStore,
  { definition, version }: NonNullable<SubmissionDocument["upgrade"]>,
): Promise<DefinitionWrite> {
  const found = (await definitionVersions(store, definition)).get(version);
  if (found !== undefined) return found;
  throw new RefusedError(`version ${version} of definition ${definition} is no longer stored; put it again`, []);
}

/** A pinned instance stays pinned. Any other follows the newest version, unless it is upgraded to an earlier one. */
function versionOf(
  { definition, details }: ServiceState,
  wanted: DefinitionWrite | undefined,
  { definitions }: PresentInputs,
): VersionFields {
  const { version } = wanted ?? definition;
  const isNewest = version === definitions.get(definition.name)?.version;
  const follows = isNewest || (wanted === undefined && details?.inputs !== undefined);
  return follows && details?.inputs?.pinned !== true ? {} : { version };
}
