/**
 * Keeps a notation or a native setting that an empty device refuses from costing the whole object.
 *
 * The documents that fail there are tried with their `leaner` bodies. One is kept only if it passes on both devices, so a
 * document whose fields fail keeps its settings. The kinds take turns, because a document may only wait for one that failed.
 */
import { objectId } from "./native-settings/setting-owners.ts";
import { type Proof, prove } from "./prove.ts";
import { type Rebuilt, type Start, rebuild } from "./rebuild.ts";
import type { Candidate, DiscoveryTarget, ProofOptions } from "./trials.ts";

type Documents = Proof["proved"];

export interface RebuiltDocuments {
  /** In the order in which they were given. */
  readonly proved: Documents;
  /** What those give an empty device. */
  readonly rebuilt: Rebuilt;
}

export async function rebuildLeniently(
  documents: Documents,
  start: Start,
  target: DiscoveryTarget,
  options: ProofOptions,
): Promise<RebuiltDocuments> {
  const attempt = async (proved: Documents): Promise<RebuiltDocuments> => ({
    proved,
    rebuilt: await rebuild(proved, start, target, options),
  });
  let best = await attempt(documents);
  // The refused documents come before those that wait.
  for (const kind of new Set([...best.rebuilt.failures.keys()].map((each) => each.kind))) {
    for (let step = 0; ; step += 1) {
      const failed = [...best.rebuilt.failures.keys()].filter((each) => each.kind === kind);
      const candidates = failed.flatMap((each) => leanerCandidate(each, step));
      if (candidates.length === 0) break;
      const { proved: leaner } = await prove(candidates, target, options);
      const trial = await attempt(replaced(best.proved, leaner));
      const accepted = leaner.filter((each) => !trial.rebuilt.failures.has(each));
      if (accepted.length === leaner.length) best = trial;
      else if (accepted.length > 0) best = await attempt(replaced(best.proved, accepted));
    }
  }
  return best;
}

function leanerCandidate(document: Candidate, step: number): Candidate | [] {
  const body = document.leaner?.[step];
  return body === undefined ? [] : { ...document, body, fallback: undefined };
}

function replaced(documents: Documents, replacements: Documents): Documents {
  const idOf = ({ kind, nodes }: Candidate): string => objectId(kind, nodes[0]);
  const byId = new Map(replacements.map((each) => [idOf(each), each]));
  return documents.map((each) => (each.leaner === undefined ? each : (byId.get(idOf(each)) ?? each)));
}
