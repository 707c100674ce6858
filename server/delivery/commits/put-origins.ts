/** The origins whose files were put. A service records only the subdirectory of its own file. */
import type { OriginPut } from "../../../graph/access/origin-files-log.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { isSubmitted } from "../../../services/documents/origins.ts";

/** A directory that is put without `--origin` has its absolute path, which may be that of a temporary checkout. */
export function putsAfter(
  known: readonly OriginPut[],
  directories: readonly string[],
  revision: number,
): readonly OriginPut[] {
  const named = directories.filter((each) => !each.startsWith("/"));
  return [...known.filter(({ origin }) => !named.includes(origin)), ...named.map((origin) => ({ origin, revision }))];
}

/** Those with an applied commit, and the other named ones that still have services and lie within no other. */
export async function putOrigins(store: GraphStore): Promise<readonly string[]> {
  const committed = store.origins.table.map(({ origin }) => origin);
  const named = (store.originFiles.table.puts ?? []).map(({ origin }) => origin);
  const others = named.filter((origin) => !isSubmitted({ directories: committed }, origin));
  if (others.length === 0) return committed;
  const homes = [...new Set((await store.services()).map(({ details }) => details?.origin))];
  const used = others.filter((origin) => homes.some((each) => isSubmitted({ directories: [origin] }, each)));
  const isInner = (origin: string): boolean =>
    isSubmitted({ directories: used.filter((each) => each !== origin) }, origin);
  return [...committed, ...used.filter((origin) => !isInner(origin))];
}

/** The revision after the origin's last put. Undefined if none is recorded. */
export function lastPutOf({ origins, originFiles }: GraphStore, origin: string): number | undefined {
  const own = [...origins.table, ...(originFiles.table.puts ?? [])].filter((each) => each.origin === origin);
  return own.length === 0 ? undefined : Math.max(...own.map(({ revision }) => revision));
}
