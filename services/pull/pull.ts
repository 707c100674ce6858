/**
 * The pull: from the files of a directory and a desired state to the files that state it. It reads only through
 * `PullSources` and writes nothing. docs/development/design/pull.md explains its stages.
 */
import { compareText } from "../../model/compare-text.ts";
import type { Proposed } from "./changes/document-change.ts";
import { joinCopies } from "./changes/join-copies.ts";
import { type DeviceRest, proposeChanges } from "./changes/propose-changes.ts";
import { verifyChanges } from "./changes/verify-changes.ts";
import { dataKey, withMembers } from "./data/document-data.ts";
import { Directory, type FileChange, type PullFiles } from "./files/directory.ts";
import { type Difference, FileEditor } from "./files/file-editor.ts";
import { withoutSecretWords } from "./public-text.ts";
import { type PullNote, type PullSources, documentId } from "./pull-sources.ts";

export interface Pulled {
  readonly files: readonly FileChange[];
  /** The differences that the files still have. */
  readonly notes: readonly PullNote[];
  /** For the devices that were discovered: the configuration that no document can rebuild. */
  readonly rests: readonly DeviceRest[];
}

export async function pull(files: PullFiles, sources: PullSources): Promise<Pulled> {
  const { goal, before } = sources;
  // A put leaves a removed service removed, so a new document cannot have its name.
  const taken = [...sources.taken, ...[...files.documents.instances, ...sources.newer].map(({ name }) => name)];
  const proposals = await proposeChanges(goal, sources, taken);
  const earlier = before && (await proposeChanges(before, sources, taken));
  const known = new Set(earlier?.proposed.map(proposalKey));
  const proposed = proposals.proposed.filter((each) => !known.has(proposalKey(each)));
  const directory = new Directory(files);
  const verified = await joinCopies(await verifyChanges(proposed, sources), directory, sources);

  const differences = new Map<string, Difference>();
  for (const change of verified.changes) {
    const document = { kind: "service", name: change.service } as const;
    differences.set(documentId(document), { ...document, change });
  }
  for (const newer of sources.newer) {
    const { change } = differences.get(documentId(newer)) ?? {};
    if (change !== undefined || before === undefined) differences.set(documentId(newer), { ...newer, newer, change });
  }
  const editor = new FileEditor(directory, sources, proposals.tenants);
  for (const difference of differences.values()) {
    await sources.breathe();
    await editor.apply(difference);
  }
  const located = verified.notes.map((each) => ({ ...each, file: directory.find(each.subject)?.position.source }));
  const notes = [...editor.notes, ...located, ...proposals.notes];
  return {
    files: [...directory.changes()].sort((a, b) => compareText(a.path, b.path)),
    notes: notes.map((each) => ({ ...each, message: withoutSecretWords(each.message) })),
    rests: proposals.rests,
  };
}

/** Without the names of new services, which depend on the other proposals. */
function proposalKey({ service, stored, outcomes }: Proposed): string {
  const documents = outcomes.flatMap(({ document = {}, splits }) => [document, ...splits]);
  return dataKey([
    stored === undefined ? "" : service,
    ...documents.map((each) => withMembers(each, { name: undefined })),
  ]);
}
