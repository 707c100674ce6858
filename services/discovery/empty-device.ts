/** What the fields of the portable objects write on an empty device. That includes their supporting configuration. */
import { isWithin } from "../../model/path.ts";
import { isWritten } from "../../resources/mapping/is-written.ts";
import type { Yield } from "../compile/yield.ts";
import { type Output, outputsOf, withItems } from "./rebuild.ts";
import type { ReadObject } from "./resource-candidates.ts";
import { restCandidates } from "./rest-candidates.ts";
import type { Survey } from "./survey.ts";
import type { Candidate, ProofOptions } from "./trials.ts";

export type Outputs = ReadonlyMap<ReadObject, Output>;

export interface EmptyDeviceOutput {
  /** Native documents for everything outside the objects, which these may wait for. */
  readonly others: () => readonly Candidate[];
  /** Computed once. */
  readonly yields: () => Promise<ReadonlyMap<ReadObject, readonly Yield[]>>;
  /** Compiles the documents again, each with this text at its end. The others lack the supporting nodes, as discovered ones do. */
  readonly withMembers: (texts: ReadonlyMap<ReadObject, string>) => Promise<Outputs>;
}

export function emptyDeviceOutput(
  documents: ReadonlyMap<ReadObject, Candidate>,
  survey: Survey,
  options: ProofOptions,
): EmptyDeviceOutput {
  const objects = [...documents.keys()];
  let candidates: readonly Candidate[] | undefined;
  let output: ReturnType<EmptyDeviceOutput["yields"]> | undefined;
  const subtrees = new Set(objects.flatMap(ownNodes));
  const restWithout = (written: ReadonlySet<string>): readonly Candidate[] =>
    restCandidates(survey, { subtrees, written, owned: new Set() });
  const others = (): readonly Candidate[] => (candidates ??= restWithout(new Set()));
  const compile = async (texts: ReadonlyMap<ReadObject, string>, rest: readonly Candidate[]): Promise<Outputs> => {
    const writers = [...documents].map(([object, each]) => ({ ...each, body: each.body + (texts.get(object) ?? "") }));
    const all = await outputsOf({ writers, others: rest }, withItems(survey.target, new Map()), options);
    return new Map(objects.map((object, index) => [object, all[index] ?? { yields: [], omitted: [] }]));
  };
  const yields: EmptyDeviceOutput["yields"] = () => (output ??= compile(new Map(), others()).then(yieldsIn));
  const withMembers: EmptyDeviceOutput["withMembers"] = async (texts) => {
    const supporting = new Set(writtenPaths(await yields()));
    const outputs = await compile(texts, restWithout(supporting));
    // With a notation, a mapping may write more. It would keep a value of the others, which no discovered one then has.
    const more = writtenPaths(yieldsIn(outputs)).filter(
      (path) => survey.values.has(path) && !supporting.has(path) && !isWithin(path, subtrees),
    );
    return more.length === 0 ? outputs : compile(texts, restWithout(new Set([...supporting, ...more])));
  };
  return { others, yields, withMembers };
}

/** A peer also lists the nodes that it inherits, which may lie in no portable object. Its own have its key. */
function ownNodes({ kind, nodes }: ReadObject): readonly string[] {
  const [entry] = nodes;
  if (kind !== "BGPPeer" || entry === undefined) return nodes;
  const key = entry.slice(entry.lastIndexOf("='"));
  return nodes.filter((path) => path.includes(key));
}

function writtenPaths(yields: ReadonlyMap<ReadObject, readonly Yield[]>): string[] {
  return [...yields.values()].flatMap((all) => all.filter(isWritten).map(({ text }) => text));
}

export function yieldsIn(outputs: Outputs): ReadonlyMap<ReadObject, readonly Yield[]> {
  return new Map([...outputs].map(([object, { yields }]) => [object, yields]));
}
