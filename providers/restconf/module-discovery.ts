/** The modules of a RESTCONF server: its YANG library, and texts from the library's URLs or from get-schema. */
import { decodeLossy } from "../../codec/decode-text.ts";
import { readModuleLibrary } from "../../codec/netconf/module-list.ts";
import { monitoringNamespace, yangLibraryNamespace } from "../../codec/netconf/namespaces.ts";
import { type XmlElement, textOf } from "../../codec/xml/xml-element.ts";
import { replyTimeouts } from "../../plan/device/profile/write-rules.ts";
import type { FetchModule, ListModules, ModuleList, ModuleName } from "../capability.ts";
import { libraryModules } from "../library-modules.ts";
import { bodyKind, childTexts, descendants } from "./client/reply-document.ts";
import { operationRequest } from "./operation-request.ts";
import { type RestconfSession, capabilityOf, libraryRoots, optionalDocument, send } from "./restconf-session.ts";

interface Library extends ModuleList {
  readonly locations: readonly (ModuleName & { readonly url: string })[];
}

const NO_LIBRARY = "The device has no readable YANG library; its modules come from --yang.";
const NO_YANG_PATCH = "The device does not advertise YANG Patch. A change that is sent as single edits is not atomic.";

export function restconfDiscovery(session: RestconfSession): ListModules & FetchModule {
  let read: Promise<Library> | undefined;
  const library = (): Promise<Library> => (read ??= readLibrary(session));
  return {
    listModules: async () => {
      const { modules, contentId } = await library();
      const warnings = [
        ...(modules.length > 0 ? [] : [NO_LIBRARY]),
        ...(capabilityOf(session, "yang-patch") === undefined ? [NO_YANG_PATCH] : []),
      ];
      return { modules, contentId, warnings };
    },
    fetchModule: async (module) => {
      const { modules, locations } = await library();
      for (const { name, revision, url } of locations) {
        if (name !== module.name || revision !== (module.revision ?? revision)) continue;
        const text = (await download(session, url)) ?? (await downloadBelowRoot(session, url));
        if (text !== undefined) return text;
      }
      return modules.some(({ name }) => name === "ietf-netconf-monitoring") ? getSchema(session, module) : undefined;
    },
  };
}

/** IOS-XE has both libraries, and URLs only in the older one. */
async function readLibrary(session: RestconfSession): Promise<Library> {
  const timeoutMs = replyTimeouts(session.profile).readMs;
  let list: ModuleList | undefined;
  for (const root of libraryRoots(session.profile)) {
    const reply = await send(session, { path: `/data/ietf-yang-library:${root}`, timeoutMs });
    const document = optionalDocument(session, reply, yangLibraryNamespace);
    const library = document && readModuleLibrary(document);
    if (library === undefined || library.modules.length === 0) continue;
    const modules = libraryModules(library).filter(({ name }) => /^[A-Za-z_][\w.-]*$/u.test(name));
    list ??= { modules: withCredibleRoles(modules), contentId: library.contentId };
    const locations = locationsIn(document);
    if (locations.length > 0) return { ...list, locations };
  }
  return { modules: [], ...list, locations: [] };
}

/** OpenDaylight lists modules as import-only that it implements, even the library that says so. */
function withCredibleRoles(modules: ModuleList["modules"]): ModuleList["modules"] {
  const own = modules.filter(({ name }) => name === "ietf-yang-library");
  if (own.length === 0 || own.some(({ role }) => role === "implement")) return modules;
  return modules.map((module) => (module.role === "import" ? { ...module, role: "implement" } : module));
}

function locationsIn(document: XmlElement | undefined): Library["locations"] {
  return descendants(document, "module", "import-only-module", "submodule").flatMap((entry) => {
    const module = { name: childTexts(entry, "name")[0] ?? "", revision: childTexts(entry, "revision")[0] };
    return childTexts(entry, "location", "schema").map((url) => ({ ...module, url }));
  });
}

async function download({ client }: RestconfSession, url: string): Promise<string | undefined> {
  const path = client.localPath(url);
  if (path === undefined) return undefined;
  const reply = await client.send({ path, headers: { accept: "application/yang" } });
  // The path of another host's URL may lead to the device's web interface.
  const isRedirect = reply.status >= 300 && reply.status < 400;
  return !isRedirect && client.optional(reply) && bodyKind(reply) === "other" ? decodeLossy(reply.body) : undefined;
}

/** OpenDaylight's URLs omit the API root. */
function downloadBelowRoot(session: RestconfSession, url: string): Promise<string | undefined> | undefined {
  return url.startsWith("/") && !url.startsWith(`${session.root}/`) ? download(session, session.root + url) : undefined;
}

async function getSchema(session: RestconfSession, { name, revision }: ModuleName): Promise<string | undefined> {
  const input = { identifier: name, ...(revision === undefined ? {} : { version: revision }) };
  const rpc = { rpc: "ietf-netconf-monitoring:get-schema", namespace: monitoringNamespace, input };
  const reply = await send(session, operationRequest(session.encoding, rpc));
  return descendants(optionalDocument(session, reply), "data")
    .map(textOf)
    .find((text) => text.trim() !== "");
}
