import { setTimeout as pause } from "node:timers/promises";
import type { OriginStatus } from "../../../contract/api/system/origins.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import type { CacheContext } from "../../base/caches.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import type { BranchKnowledge } from "./branch-readings.ts";
import { type Changes, changesFromElsewhere } from "./changed-services.ts";
import { type KnownOrigin, baseCommit, earlyPull } from "./known-origins.ts";
import { unappliedCommits } from "./unapplied-commits.ts";
import { type Unpulled, countUnpulled } from "./unpulled-counts.ts";

const OVERDUE_MS = 60_000;
const PATIENCE_MS = 5000;
const NO_CHANGES: Changes = { changedServices: [], changedDefinitions: [], possibleServices: [] };
const COUNTING: Count = { isRunning: true, unknown: "the values that no file states are still being counted" };

export interface Assessment {
  readonly status: OriginStatus;
  /** Until the values are counted, and the forge first answers or fails. */
  readonly isProvisional: boolean;
}

interface Count {
  /** Absent if there are none, or if they are unknown. */
  readonly notPulled?: Unpulled;
  /** Why they are unknown. */
  readonly unknown?: string;
  readonly isRunning?: true;
}

export async function assessOrigin(
  context: RequestContext,
  known: KnownOrigin,
  branch: BranchKnowledge,
): Promise<Assessment> {
  const { origin, repository, applied, files, lastPut } = known;
  const { reading } = branch;
  const { possibleServices, ...changes } =
    lastPut === undefined ? NO_CHANGES : await changesFromElsewhere(context, known);
  const count = await countInTime(context, known);
  const facts = {
    origin,
    applied: applied && {
      commit: files?.commit ?? { id: applied.commit, url: repository?.forge.commitUrl(applied.commit) },
      revision: applied.revision,
      notMerged: isUnmerged(known, branch) || undefined,
    },
    lastPut,
    unapplied: await unappliedCommits(context, known, reading),
    ...changes,
    notPulled: count.notPulled,
    branch: repository && { name: repository.settings.branch, head: reading?.head, read: reading?.time },
    unknown: [
      ...unknowns(context, known, branch),
      ...possibleServiceTexts(possibleServices),
      ...(count.unknown === undefined ? [] : [count.unknown]),
    ],
  };
  const isProvisional = count.isRunning === true || awaitsFirstReading(known, branch);
  const state = stateOf(facts);
  const pulled = state === "changed" || state === "not-pulled" ? await presentPull(context, origin) : undefined;
  return { status: { ...facts, pulled, state }, isProvisional };
}

/** After any later revision, a put of the pulled files might repeat a reverted change. */
async function presentPull({ store }: CacheContext, origin: string): Promise<OriginStatus["pulled"]> {
  const revision = await store.currentRevision();
  const pulls = (store.originFiles.table.pulls ?? []).flatMap(({ complete }) => complete ?? []);
  const present = pulls.find((each) => each.origin === origin && each.revision === revision);
  return present && { hasDeletion: present.hasDeletion };
}

/** A long count, as in a large fleet after a start, continues for the next request. */
async function countInTime(context: RequestContext, { origin, lastPut }: KnownOrigin): Promise<Count> {
  if (lastPut === undefined) return {};
  const counting = countUnpulled(context, origin, lastPut).then(
    (notPulled) => (notPulled.values > 0 ? { notPulled } : {}),
    (error: unknown) => ({ unknown: `the values that no file states cannot be counted: ${errorMessage(error)}` }),
  );
  return Promise.race([counting, pause(PATIENCE_MS, COUNTING, { ref: false })]);
}

function awaitsFirstReading(known: KnownOrigin, { reading, error }: BranchKnowledge): boolean {
  const hasBranch = known.repository !== undefined && baseCommit(known) !== undefined;
  return hasBranch && reading === undefined && error === undefined;
}

function isUnmerged(known: KnownOrigin, { reading }: BranchKnowledge): boolean {
  return reading === undefined ? earlyPull(known, known.applied?.commit) !== undefined : !reading.hasBase;
}

function* unknowns(
  { store }: CacheContext,
  known: KnownOrigin,
  { reading, error }: BranchKnowledge,
): Generator<string> {
  if (store.losses.unaccepted !== undefined) yield "stored data was lost";
  for (const plan of known.damaged) yield `plan ${plan} is partial, and its documents cannot be read`;
  if (known.applied !== undefined && known.files === undefined)
    yield "the files of the last applied commit are not recorded; put its directory again, or repeat its job";
  if (known.repository === undefined) return;
  if (baseCommit(known) === undefined) yield "no merged commit has had a job; check that CI runs tenure ci apply";
  else if (error !== undefined) yield `the forge could not be read: ${error}`;
  else if (reading === undefined) yield "the forge was not read yet";
  else if (Date.now() - Date.parse(reading.time) > known.repository.settings.pollEvery * 1000 + OVERDUE_MS)
    yield "the last reading of the branch is overdue; the forge may be slow";
}

function possibleServiceTexts(names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  return [
    `services from single files may belong to this directory, and its last applied commit lacks them: ${namesText(names)}; ` +
      "put each with its directory, or run tenure service remove SERVICE",
  ];
}

function stateOf({
  applied,
  lastPut,
  notPulled,
  unapplied,
  changedServices,
  changedDefinitions,
  unknown,
}: Omit<OriginStatus, "state">): OriginStatus["state"] {
  if (unapplied.length > 0) return "behind";
  if (changedServices.length + changedDefinitions.length > 0) return "changed";
  if (applied?.notMerged) return "not-merged";
  if (notPulled !== undefined) return "not-pulled";
  return unknown.length > 0 || lastPut === undefined ? "unknown" : "up-to-date";
}
