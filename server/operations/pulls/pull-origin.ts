/** Finds the origin of a pulled directory, and the stored services that belong to it. */
import { posix } from "node:path";
import type { PullRequest } from "../../../contract/api/pulls/routes.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { grouped } from "../../../model/grouped.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import type { Submission } from "../../../services/documents/documents.ts";
import { isSubmitted } from "../../../services/documents/origins.ts";
import { conflict } from "../../base/request-error.ts";

/** If `ports/sw1.yaml` defines a service that was put from `net/network/ports`, the origin is `net/network`. */
export function originOf(
  store: GraphStore,
  request: PullRequest,
  { instances }: Submission,
  services: readonly ServiceState[],
): string {
  const stored = homesOf(store, request, services);
  const implied = instances.flatMap(({ name, position }) => {
    const origin = stored.get(name);
    const suffix = posix.join("/", posix.dirname(position.source)).replace(/\/$/u, "");
    return origin?.endsWith(suffix) === true ? origin.slice(0, origin.length - suffix.length) : [];
  });
  const [commonest] = [...grouped(implied, String)].sort(([, a], [, b]) => b.length - a.length);
  const origin = request.origin ?? commonest?.[0] ?? request.directory ?? "";
  const known = [...stored.values(), ...services.map(({ details }) => details?.origin)];
  if (known.some((each) => isSubmitted({ directories: [origin] }, each))) return origin;
  throw conflict(
    "unknown-origin",
    `no service was put from ${request.origin ?? "this directory"}. No file was changed`,
    "give the --origin of its puts, or adopt the devices first: tenure discover '*' --out DIR",
  );
}

/** By service, its directory. An unnamed origin follows a copy of the file that is put alone, but the file is still where it was. */
function homesOf(
  store: GraphStore,
  { directory }: PullRequest,
  services: readonly ServiceState[],
): ReadonlyMap<string, string | undefined> {
  const filed = new Map(store.originFiles.table.services?.map((each) => [each.name, each.directory]));
  const pulled = { directories: directory === undefined ? [] : [directory] };
  return new Map(
    services.map(({ name, details: { origin } = {} }) => {
      const mayBeCopy = origin?.startsWith("/") === true && !isSubmitted(pulled, origin);
      return [name, mayBeCopy ? (filed.get(name) ?? origin) : origin];
    }),
  );
}

/** Those that were put from the origin, and those that its files define. */
export function servicesOf(
  origin: string,
  { instances }: Submission,
  services: readonly ServiceState[],
): readonly ServiceState[] {
  const defined = new Set(instances.flatMap(({ name, renamedFrom }) => [name, renamedFrom?.name]));
  return services.filter(
    ({ name, details }) => defined.has(name) || isSubmitted({ directories: [origin] }, details?.origin),
  );
}
