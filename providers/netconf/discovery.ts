/** The YANG modules of a NETCONF server, from its YANG library, its hello and its schema list (RFC 6022). */
import { type XmlElement, xmlElement } from "../../codec/xml/xml-element.ts";
import type { DiscoveryRules } from "../../plan/device/profile/discovery-rules.ts";
import type { AdvertisedModule, FetchModule, ListModules, ModuleList, ModuleName } from "../capability.ts";
import { isProviderError, ProviderErrorCode } from "../error.ts";
import { libraryModules } from "../library-modules.ts";
import { type SchemaRequest, dataOf, getSchema } from "./client/get-schema.ts";
import {
  type FetchableSchema,
  type ModuleLibrary,
  readFetchableSchemas,
  readModuleLibrary,
} from "../../codec/netconf/module-list.ts";
import { monitoringNamespace, netconfBaseNamespace, yangLibraryNamespace } from "../../codec/netconf/namespaces.ts";
import type { NetconfSession } from "./client/netconf-session.ts";
import { RpcEffect } from "./client/rejection.ts";

interface SchemaList {
  readonly schemas: readonly FetchableSchema[];
  /** Namespaces declared on the reply. Junos names its release there and nowhere in its hello. */
  readonly namespaces: readonly string[];
}

export function netconfDiscovery(session: NetconfSession, rules: DiscoveryRules): ListModules & FetchModule {
  let list: Promise<SchemaList> | undefined;
  const schemaList = (): Promise<SchemaList> => (list ??= readSchemaList(session));
  let isSupported = true;
  return {
    listModules: async () => listModules(session, await schemaList(), rules),
    fetchModule: async (module) => {
      for (const request of schemaRequests(module, (await schemaList()).schemas)) {
        if (!isSupported) break;
        try {
          const text = await getSchema(session, request);
          return text.trim() === "" ? undefined : text;
        } catch (error) {
          if (!isProviderError(error) || error.code !== ProviderErrorCode.DeviceRejected) throw error;
          const isUnknown = error.reports.some(({ tag }) => tag === "operation-not-supported");
          if (isUnknown && (await schemaList()).schemas.length === 0) isSupported = false;
        }
      }
      return undefined;
    },
  };
}

/** The requests to try for a module. The schema list knows better than the hello which revisions can be fetched. */
function schemaRequests({ name, revision }: ModuleName, schemas: readonly FetchableSchema[]): readonly SchemaRequest[] {
  const listed = schemas.filter(({ identifier }) => identifier === name);
  const versions = listed
    .filter(isYang)
    .map(({ version }) => version)
    .sort();
  const version = revision !== undefined && versions.includes(revision) ? revision : (versions.at(-1) ?? revision);
  const request = { identifier: name, version: version === "" ? undefined : version };
  return listed.every(isYang) ? [request] : [request, { ...request, format: "yang" }];
}

function isYang({ format }: FetchableSchema): boolean {
  return format === "yang" || format === "";
}

async function listModules(session: NetconfSession, list: SchemaList, rules: DiscoveryRules): Promise<ModuleList> {
  const hello = session.capabilities.modules.map(
    ({ name, revision, features, deviations }): AdvertisedModule => ({
      name,
      revision,
      features,
      deviations,
      role: "implement",
    }),
  );
  const roots = libraryRoots(session, list.schemas, rules);
  const library = await readLibrary(session, roots);
  const release = list.namespaces.join(" ");
  if (library !== undefined)
    return { modules: completed(libraryModules(library), hello), release, contentId: library.contentId };
  const isBroken = roots.length > 0 && session.capabilities.yangLibrary !== undefined;
  return {
    modules: completed(hello, listedModules(list.schemas)),
    release,
    warnings: isBroken ? ["The advertised YANG library cannot be read; the hello and the schema list are used."] : [],
  };
}

function completed(first: readonly AdvertisedModule[], second: readonly AdvertisedModule[]): AdvertisedModule[] {
  const names = new Set(first.map(({ name }) => name));
  return [...first, ...second.filter(({ name }) => !names.has(name))].filter(({ name }) => name !== "");
}

/** The newest revision of each listed schema. The list says nothing about features. */
function listedModules(schemas: readonly FetchableSchema[]): readonly AdvertisedModule[] {
  const newest = new Map<string, string>();
  for (const { identifier, version } of schemas.filter(isYang))
    if (version >= (newest.get(identifier) ?? "")) newest.set(identifier, version);
  return [...newest].map(([name, version]) => ({
    name,
    revision: /^\d{4}-\d\d-\d\d$/u.test(version) ? version : undefined,
    role: "implement",
  }));
}

function libraryRoots(
  { capabilities }: NetconfSession,
  schemas: readonly FetchableSchema[],
  { yangLibrary = "auto" }: DiscoveryRules,
): readonly string[] {
  if (yangLibrary !== "auto") return yangLibrary === "none" ? [] : [yangLibrary];
  const isOffered =
    capabilities.yangLibrary !== undefined ||
    capabilities.uris.some((uri) => uri.startsWith(yangLibraryNamespace)) ||
    schemas.some(({ identifier }) => identifier === "ietf-yang-library");
  return isOffered ? ["yang-library", "modules-state"] : [];
}

/** One request for each root: a server rejects the whole filter if it does not know one of them. */
async function readLibrary(session: NetconfSession, roots: readonly string[]): Promise<ModuleLibrary | undefined> {
  for (const name of roots) {
    const data = await tryGet(session, xmlElement({ namespace: yangLibraryNamespace, name }));
    const library = data && readModuleLibrary(data);
    if (library !== undefined && library.modules.length > 0) return library;
  }
  return undefined;
}

async function readSchemaList(session: NetconfSession): Promise<SchemaList> {
  const children = [xmlElement({ namespace: monitoringNamespace, name: "schemas" })];
  const data = await tryGet(session, xmlElement({ namespace: monitoringNamespace, name: "netconf-state", children }));
  if (data === undefined) return { schemas: [], namespaces: [] };
  return { schemas: readFetchableSchemas(data), namespaces: [...data.scope.values()].sort() };
}

/** Undefined if the server rejects the request or answers without data. */
export async function tryGet(session: NetconfSession, subtree: XmlElement): Promise<XmlElement | undefined> {
  const attributes = [{ namespace: "", name: "type", prefix: "", value: "subtree" }];
  const filter = xmlElement({ namespace: netconfBaseNamespace, name: "filter", attributes, children: [subtree] });
  const body = xmlElement({ namespace: netconfBaseNamespace, name: "get", children: [filter] });
  try {
    return dataOf((await session.request({ body, effect: RpcEffect.None, expects: "data" })).reply);
  } catch (error) {
    if (isProviderError(error) && error.code === ProviderErrorCode.DeviceRejected) return undefined;
    throw error;
  }
}
