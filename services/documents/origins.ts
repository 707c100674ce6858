/** Tracks the directory that each instance was put from, so that `--prune` finds those that are gone. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { grouped } from "../../model/grouped.ts";
import { isAtOrBelow } from "../../model/path.ts";
import type { ServiceState } from "../desired-state.ts";
import type { InstanceDetails } from "../instance-details.ts";
import type { PutInstance } from "../ownership/propose.ts";

interface SubmittedFile {
  readonly name: string;
  readonly text: string;
  readonly directory?: string | undefined;
  /** `service export` wrote it. It has no directory, so that its services keep their origin. */
  readonly isExported?: boolean | undefined;
}

export interface SubmittedFiles {
  readonly files: readonly SubmittedFile[];
  /** The directories that were submitted whole. */
  readonly directories?: readonly string[] | undefined;
  readonly prune?: boolean | undefined;
  /** Subdirectories whose files were left out because they hold tests or procedures. */
  readonly skipped?: readonly string[] | undefined;
  /** The services that a port edit or a form creates. */
  readonly unfiled?: readonly UnfiledService[] | undefined;
}

export interface UnfiledService {
  readonly name: string;
  /** The directory into which a pull writes it. */
  readonly origin: string | undefined;
  readonly splitFrom: string | undefined;
}

/** A hidden subdirectory is not read with its parent, so its instances are not gone. */
export function isSubmitted(
  { directories = [] }: Pick<SubmittedFiles, "directories">,
  directory: string | undefined,
): boolean {
  return (
    directory !== undefined &&
    directories.some((root) => isAtOrBelow(directory, root) && !directory.includes("/.", root.length))
  );
}

/** Of these origins, the one whose directory has the service's file. */
export function originOfService({ details }: ServiceState, origins: readonly string[]): string | undefined {
  return origins.find((origin) => isSubmitted({ directories: [origin] }, details?.origin));
}

/** The directory with most services on these devices. */
export function mainOrigin(services: readonly ServiceState[], devices: readonly string[]): string | undefined {
  const ids = new Set(devices);
  const there = services.filter(({ targets }) => targets.some((id) => ids.has(id)));
  const origins = there.flatMap(({ details }) => details?.origin ?? []);
  const [commonest] = [...grouped(origins, String)].sort(([, a], [, b]) => b.length - a.length);
  return commonest?.[0];
}

export function prunedInstances(
  submission: SubmittedFiles,
  submitted: readonly { readonly name: string }[],
  services: readonly ServiceState[],
): readonly ServiceState[] {
  if (submission.prune !== true) return [];
  const names = new Set(submitted.map(({ name }) => name));
  const filed = services.filter(({ details }) => details?.unfiled === undefined);
  return filed.filter(({ name, details }) => !names.has(name) && isSubmitted(submission, details?.origin));
}

export type PruneDiagnosticCode = "prune-skipped";

/** An error for each pruned instance whose file may still exist, in a directory that was left out. */
export function skippedInstanceErrors(
  { skipped = [] }: SubmittedFiles,
  pruned: readonly ServiceState[],
): readonly Diagnostic<PruneDiagnosticCode>[] {
  return pruned.flatMap(({ name, details: { origin } = {} }) =>
    origin === undefined || !skipped.includes(origin)
      ? []
      : {
          code: "prune-skipped",
          severity: "error",
          message: `--prune would remove service ${name}, which was put from ${origin}; that directory now belongs to tests or procedures and was not read`,
          places: [],
          remedy: `move its file out of that directory, or run tenure service remove ${name}`,
        },
  );
}

/** An instance gets an origin when its directory is put. After that the origin follows its file. */
export function withOrigins(
  submission: SubmittedFiles,
  changes: readonly PutInstance[],
  services: ReadonlyMap<string, ServiceState>,
): readonly PutInstance[] {
  const placeOf = originFinder(submission, services);
  return changes.map((change) => {
    const place = placeOf(change);
    return Object.keys(place).length === 0 ? change : { ...change, details: { ...change.details, ...place } };
  });
}

export type Place = Pick<InstanceDetails, "origin" | "file" | "unfiled">;

export function originFinder(
  submission: SubmittedFiles,
  services: ReadonlyMap<string, ServiceState>,
): (instance: Pick<PutInstance, "name" | "position">) => Place {
  const directories = new Map(submission.files.map(({ name, directory }) => [name, directory]));
  const created = new Map(submission.unfiled?.map((each) => [each.name, each]));
  return ({ name, position }) => {
    const added = created.get(name);
    if (added !== undefined) return unfiledPlace(added);
    const directory = directories.get(position.source);
    const recorded = services.get(name)?.details;
    // A single file comes with its absolute directory, which does not say whether it has left a named origin.
    const follows = isSubmitted(submission, directory) || recorded?.origin?.startsWith("/") === true;
    const origin = follows ? (directory ?? recorded?.origin) : recorded?.origin;
    const isThere = directory !== undefined && (origin === undefined || origin === directory);
    const file = isThere ? position.source.split("/").at(-1) : recorded?.file;
    const mark = recorded?.unfiled && { unfiled: isSubmitted(submission, directory) ? undefined : recorded.unfiled };
    return { ...(origin !== undefined && { origin }), ...(file !== undefined && { file }), ...mark };
  };
}

function unfiledPlace({ origin, splitFrom }: UnfiledService): Place {
  return { ...(origin !== undefined && { origin }), unfiled: splitFrom === undefined ? {} : { splitFrom } };
}
