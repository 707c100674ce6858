/** Recognises the split of a document that a port edit makes. */
import type { RevisionBody, ServiceState } from "../desired-state.ts";

/** The split of another port changes only the `targets` or the `when` of a document. */
export function parametersWithoutWhen({ parameters }: Pick<ServiceState, "parameters">): string {
  return JSON.stringify({ ...(JSON.parse(parameters) as object), when: undefined });
}

/**
 * The names of the services that only give ports to a new copy, and so ask nothing new of their other devices.
 * No file can mark a service as a copy: only a port edit does.
 */
export function splitServices(
  { services: writes }: RevisionBody,
  stored: ReadonlyMap<string, ServiceState>,
): ReadonlySet<string> {
  const puts = writes.filter((each) => each.kind === "put");
  const sources = new Set(
    puts.filter(({ name }) => !stored.has(name)).map(({ details }) => details?.unfiled?.splitFrom),
  );
  const split = puts.filter((write) => {
    const present = sources.has(write.name) ? stored.get(write.name) : undefined;
    if (present === undefined || parametersWithoutWhen(present) !== parametersWithoutWhen(write)) return false;
    const targets = new Set(present.targets);
    return write.targets.every((id) => targets.has(id));
  });
  return new Set(split.map(({ name }) => name));
}
