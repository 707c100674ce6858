/** The services and definitions of an origin that differ from their files in its last applied commit, or else its last put. */
import type { ChangedService, OriginStatus } from "../../../contract/api/system/origins.ts";
import type { OriginFiles } from "../../../graph/access/origin-files-log.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import { isSubmitted } from "../../../services/documents/origins.ts";
import { overridesOf } from "../../../services/overrides/overrides.ts";
import type { CacheContext, CacheKind } from "../../base/caches.ts";
import { revisionsFacts } from "../../intent/history/revision-facts.ts";
import { matchesFile } from "../../delivery/commits/filed-service.ts";
import { fileHomes } from "../../delivery/commits/file-homes.ts";
import { appliedPaths, lastPutFiles } from "../../delivery/commits/single-files.ts";
import type { KnownOrigin } from "./known-origins.ts";

type Filed = Pick<OriginFiles, "services" | "definitions">;
type Found = Omit<ChangedService, "cause"> & { readonly revision: number | undefined };

export interface Changes extends Pick<OriginStatus, "changedServices" | "changedDefinitions"> {
  /** Services without an origin whose files may have been in its directory. */
  readonly possibleServices: readonly string[];
}

const CHANGES: CacheKind<{ readonly inputs: readonly unknown[]; readonly changes: Changes }> = {
  name: "origin-changes",
  bytes: ({ changes }) => 200 * (changes.changedServices.length + changes.changedDefinitions.length),
};

/** Cached, because the watch for `origin.changed` asks every second. */
export async function changesFromElsewhere(
  context: CacheContext,
  { origin, applied, files: committed }: KnownOrigin,
): Promise<Changes> {
  const { store, caches } = context;
  const devices = (await store.devices()).map(({ name }) => name).join();
  const inputs = [committed, store.originFiles.table, store.origins.table, devices, await store.currentRevision()];
  const known = caches.get(CHANGES, origin);
  if (known?.inputs.every((each, index) => each === inputs[index])) return known.changes;
  const files = applied === undefined ? lastPutOfEach(store) : committed;
  const single = await singleFileServices(context, origin, files);
  const changes = {
    possibleServices: single.possible,
    changedServices: await withCauses(store, [...(await changedServices(store, origin, files)), ...single.certain]),
    changedDefinitions: await withCauses(store, await changedDefinitions(store, origin, files)),
  };
  return caches.set(CHANGES, origin, { inputs, changes }).changes;
}

function lastPutOfEach({ originFiles }: GraphStore): Filed {
  const { services = [], definitions } = originFiles.table;
  return { services, definitions: definitions.filter(({ isGone }) => !isGone) };
}

/** The services that were put from single files of the directory, and that its last applied commit lacks. */
async function singleFileServices(
  context: CacheContext,
  origin: string,
  files: Filed | undefined,
): Promise<{ readonly certain: readonly Found[]; readonly possible: readonly string[] }> {
  const certain: Found[] = [];
  const possible: string[] = [];
  if (files === undefined) return { certain, possible };
  const filed = new Set(files.services.map(({ name }) => name));
  const absent = (await context.store.services()).filter(({ name }) => !filed.has(name));
  const putFiles = await lastPutFiles(context, absent);
  const places = appliedPaths(context.store);
  for (const { name, revision } of absent) {
    const file = putFiles.get(name);
    const homes = file && fileHomes(file, places);
    if (homes?.origins.includes(origin) !== true) continue;
    if (homes.isCertain) certain.push({ name, revision, difference: "no-file" });
    else possible.push(name);
  }
  return { certain, possible };
}

async function changedDefinitions(
  store: GraphStore,
  origin: string,
  files: Filed | undefined,
): Promise<readonly Found[]> {
  const isOwn = directoryTest(store, origin);
  const stored = new Map((await store.definitions()).map((each) => [each.name, each]));
  return (files?.definitions ?? []).flatMap(({ name, directory, document }): Found | [] => {
    const present = stored.get(name);
    if (!isOwn(directory) || present?.document === document) return [];
    return { name, difference: present ? "changed" : "removed", revision: present?.revision };
  });
}

/** Without `files`, only overrides are found. */
async function changedServices(store: GraphStore, origin: string, files: Filed | undefined): Promise<readonly Found[]> {
  const isOwn = directoryTest(store, origin);
  const filed = new Map(files?.services.filter(({ directory }) => isOwn(directory)).map((each) => [each.name, each]));
  const services = (await store.services()).filter(({ name, details }) => filed.has(name) || isOwn(details?.origin));
  const definitions = new Map(files?.definitions.map((each) => [each.name, each]));
  const devices = new Map((await store.devices()).map(({ id, name }) => [id, name]));
  const matches = (service: ServiceState): boolean => {
    const file = filed.get(service.name);
    return file === undefined ? files === undefined : matchesFile(service, file, { definitions, devices });
  };
  const matching = new Set(services.filter(matches).map(({ name }) => name));
  const found = services.flatMap((service): readonly Found[] => {
    const { name, revision } = service;
    if (!matching.has(name)) return [{ name, revision, difference: filed.has(name) ? "changed" : "no-file" }];
    // Two files of the origin that contradict each other are no change from elsewhere.
    const [last] = overridesOf(service)
      .filter(({ by = "" }) => !matching.has(by))
      .sort((a, b) => b.revision - a.revision);
    return last === undefined ? [] : [{ name, difference: "overridden", revision: last.revision }];
  });
  const stored = new Set(services.map(({ name }) => name));
  const removed = [...filed.keys()].filter((name) => !stored.has(name));
  const ends = removed.length === 0 ? undefined : await store.serviceEnds();
  for (const name of removed) found.push({ name, difference: "removed", revision: ends?.get(name) });
  return found;
}

async function withCauses(store: GraphStore, found: readonly Found[]): Promise<readonly ChangedService[]> {
  const facts = await revisionsFacts(
    store,
    found.flatMap(({ revision }) => revision ?? []),
  );
  return sortNaturally(found, ({ name }) => name).map(({ revision = 0, ...each }) => ({
    ...each,
    cause: facts.get(revision),
  }));
}

/** A directory belongs to the innermost origin, which may have a newer commit. */
function directoryTest(store: GraphStore, origin: string): (directory: string | undefined) => boolean {
  const own = { directories: [origin] };
  const inner = store.origins.table
    .map((each) => each.origin)
    .filter((each) => each !== origin && isSubmitted(own, each));
  return (directory) => isSubmitted(own, directory) && !isSubmitted({ directories: inner }, directory);
}
