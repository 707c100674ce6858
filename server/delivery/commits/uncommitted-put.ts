/** Files that name no commit may come from an old checkout. Their put must not undo what a commit has put. */
import { type DocumentNames, shortCommit } from "../../../contract/commit.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { documentLabel } from "../../../plan/review/services/document-label.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { RevisionBody, ServiceState } from "../../../services/desired-state.ts";
import { isSubmitted } from "../../../services/documents/origins.ts";
import { revisionCommit } from "../../intent/history/revision-people.ts";
import { type CompiledSubmission, refusal } from "../../inventory/compile-context.ts";
import { documentDecision, hasSameDocument } from "../changes/newer-puts/document-history.ts";
import { filesOf } from "./record-files.ts";

export type CommitDiagnosticCode = "commit-missing";

interface UndoneCommit {
  readonly commit: string;
  /** Such as `remove service uplinks`. */
  readonly effect: string;
}

export async function refuseUncommitted(store: GraphStore, { proposal, state }: CompiledSubmission): Promise<void> {
  if (store.origins.table.length === 0) return;
  const undone = [
    ...(await undoneServices(store, proposal.body, state.services)),
    ...(await undoneDefinitions(store, proposal.body)),
  ];
  const [first] = undone;
  if (first === undefined) return;
  const effects = namesText(undone.map(({ effect }) => effect));
  throw refusal([
    {
      code: "commit-missing" satisfies CommitDiagnosticCode,
      severity: "error",
      message: `this put names no commit, and may undo commit ${shortCommit(first.commit)}: it would ${effects}`,
      places: [],
      remedy: "commit the files and add --commit HEAD; to put them anyway, use --allow-diverged",
    },
  ]);
}

async function undoneServices(
  store: GraphStore,
  { services }: RevisionBody,
  stored: ReadonlyMap<string, ServiceState>,
): Promise<readonly UndoneCommit[]> {
  const commitOf = appliedCommitFinder(store, "services");
  const ends = services.some(({ name }) => !stored.has(name)) ? await store.serviceEnds() : undefined;
  const undone: UndoneCommit[] = [];
  for (const write of services) {
    const { name } = write;
    const service = stored.get(name);
    if (service === undefined) {
      const commit = await commitAt(store, ends?.get(name));
      if (commit !== undefined) undone.push({ commit, effect: `restore service ${name}` });
      continue;
    }
    const commit = commitOf(name, service.details?.origin);
    if (commit === undefined) continue;
    if (write.kind === "remove") undone.push({ commit, effect: `remove service ${name}` });
    else if (!hasSameDocument(service, write) && !(await predatesCommits(store, service)))
      undone.push({ commit, effect: `change service ${name}` });
  }
  return undone;
}

async function undoneDefinitions(store: GraphStore, { definitions }: RevisionBody): Promise<readonly UndoneCommit[]> {
  const commitOf = appliedCommitFinder(store, "definitions");
  const stored = new Map((await store.definitions()).map(({ name, document }) => [name, document]));
  const directories = new Map(store.originFiles.table.definitions.map(({ name, directory }) => [name, directory]));
  return definitions.flatMap(({ name, document }) => {
    const commit = (stored.get(name) ?? document) === document ? undefined : commitOf(name, directories.get(name));
    return commit === undefined ? [] : { commit, effect: `change ${documentLabel(name)}` };
  });
}

/** Finds the last applied commit that has a document. One whose files are not known may have any in its origin. */
function appliedCommitFinder(
  store: GraphStore,
  kind: keyof DocumentNames,
): (name: string, directory: string | undefined) => string | undefined {
  const commits = store.origins.table.map((applied) => {
    const files = filesOf(store, applied);
    return { ...applied, names: files && new Set(files[kind].map(({ name }) => name)) };
  });
  return (name, directory) =>
    commits.find(({ origin, names }) => isSubmitted({ directories: [origin] }, directory) && names?.has(name) !== false)
      ?.commit;
}

/** No commit gave it its document, and it never had another one that an old checkout could restore. */
async function predatesCommits(store: GraphStore, service: ServiceState): Promise<boolean> {
  const { decision, before } = await documentDecision(store, service);
  return before === "none" && (await commitAt(store, decision.revision)) === undefined;
}

async function commitAt(store: GraphStore, revision: number | undefined): Promise<string | undefined> {
  return revision === undefined ? undefined : revisionCommit(await store.revision(revision))?.id;
}
