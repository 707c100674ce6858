/** `--prune` leaves definitions, pools and rules, so a plan names those whose files are gone. */
import type { FiledDefinition } from "../../../graph/access/origin-files-log.ts";
import type { DefinitionWrite } from "../../../services/desired-state.ts";
import { type SubmittedFiles, isSubmitted } from "../../../services/documents/origins.ts";

interface Put extends Pick<SubmittedFiles, "directories"> {
  readonly given: readonly { readonly name: string }[];
  readonly stored: readonly DefinitionWrite[];
}

/** The stored ones that came from the put's directories, and that neither it nor another directory has. */
export function lostFiles(known: readonly FiledDefinition[], put: Put): readonly FiledDefinition[] {
  const elsewhere = known.filter(({ directory, isGone }) => !isGone && !isSubmitted(put, directory));
  const filed = new Set([...put.given, ...elsewhere].map(({ name }) => name));
  const stored = new Set(put.stored.map(({ name }) => name));
  return known.filter(({ name, directory }) => isSubmitted(put, directory) && stored.has(name) && !filed.has(name));
}

export function definitionsAfter(
  known: readonly FiledDefinition[],
  put: Omit<Put, "given"> & { readonly given: readonly FiledDefinition[] },
): readonly FiledDefinition[] {
  return [
    ...known.filter(({ directory }) => !isSubmitted(put, directory)),
    ...put.given.filter(({ directory }) => isSubmitted(put, directory)),
    ...lostFiles(known, put).map((each) => ({ ...each, isGone: true as const })),
  ];
}
