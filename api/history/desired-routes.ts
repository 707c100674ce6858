import type { FastifyInstance } from "fastify";
import { z } from "zod";
import { formatJson } from "../../codec/json/json-value.ts";
import { dataToJson } from "../../codec/json/data-to-json.ts";
import { dataToXml } from "../../codec/xml/data-to-xml.ts";
import { treeFromItems } from "../../codec/items.ts";
import type { BlameLine, DiffView, HistoryLine, RevisionLine } from "../../contract/api/history/views.ts";
import { must } from "../../graph/documents/typed-documents.ts";
import type { ItemVersion, RevisionView } from "../../graph/reads.ts";
import type { GraphStore } from "../../graph/store.ts";
import { renderGoal } from "../../goal/device-goal.ts";
import { compareText } from "../../model/compare-text.ts";
import { formatInstancePath, isInSubtree } from "../../model/path.ts";
import type { Result } from "../../model/diagnostic.ts";
import type { DataTree } from "../../model/tree.ts";
import { revealNode } from "../../plan/render/reveal.ts";
import type { DesiredDevice, Evidence } from "../../services/desired-state.ts";
import { RequestError, badRequest, conflict, notFound } from "../../server/request-error.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { diffRevisions } from "../../server/history/diff-revisions.ts";
import { findDevice, findDeviceAt } from "../../server/devices/find-device.ts";
import { pruneTree } from "../../server/history/prune-tree.ts";
import { legacyRoute } from "../http/route.ts";
import { revisionOf, revisionQuery } from "../../server/history/revision-query.ts";
import { deviceNames } from "../../server/devices/device-views.ts";
import { configXml } from "../../server/history/xml-text.ts";
import { parseDevicePath } from "../../services/edits/device-path.ts";
import { revisionReason } from "../../server/plans/plan-subject.ts";

const showSchema = revisionQuery.extend({
  path: z.string().optional(),
  as: z.enum(["goal", "xml", "json"]).default("goal"),
});
const blameSchema = revisionQuery.extend({ path: z.string().optional() });
const historySchema = z.object({ path: z.string().min(1) });
const diffSchema = z.object({ from: z.coerce.number().int().min(0), to: z.coerce.number().int().min(0) });
const revisionsSchema = z.object({
  limit: z.coerce.number().int().min(1).max(1000).default(100),
  to: z.coerce.number().int().optional(),
});

/** Reads of desired state: what it is, what it was, who set it. */
export function addDesiredRoutes(app: FastifyInstance, context: RequestContext): void {
  const { store } = context;

  legacyRoute(app, "GET /v1/devices/:device/config", {
    role: "viewer",
    summary: "Get the desired configuration of a device",
    query: showSchema,
    handle: async ({ params, query, reply }) => {
      const desired = await desiredOf(context, params.device, query);
      const whole = await treeOf(context, desired);
      const tree = query.path === undefined ? whole : partOf(whole, desired, query.path);
      return reply
        .type(query.as === "xml" ? "application/xml; charset=utf-8" : "application/json; charset=utf-8")
        .send(render(tree, query.as));
    },
  });

  legacyRoute(app, "GET /v1/devices/:device/blame", {
    role: "viewer",
    summary: "List the owner and last change of each data node",
    query: blameSchema,
    handle: async ({ params, query }): Promise<readonly BlameLine[]> => {
      const desired = await desiredOf(context, params.device, query);
      const path = query.path === undefined ? "/" : await canonicalPath(context, desired, query.path);
      return blameLines(desired, path);
    },
  });

  legacyRoute(app, "GET /v1/devices/:device/history", {
    role: "viewer",
    summary: "List the versions of a data node",
    query: historySchema,
    handle: async ({ params, query: { path } }): Promise<readonly HistoryLine[]> => {
      const device = await findDeviceAt(store, params.device, Number.MAX_SAFE_INTEGER);
      const { text, versions } = await versionsOf(context, device.id, path);
      const evidence = await store.evidence(device.id, text);
      return Promise.all(versions.map((version) => historyLine(store, version, evidence)));
    },
  });

  legacyRoute(app, "GET /v1/diff", {
    role: "viewer",
    summary: "Compare two revisions",
    query: diffSchema,
    handle: async ({ query: { from, to } }): Promise<DiffView> => {
      await revisionOf(store, { revision: Math.max(from, to) });
      return diffRevisions(store, { from, to });
    },
  });

  legacyRoute(app, "GET /v1/revisions", {
    role: "viewer",
    summary: "List revisions",
    query: revisionsSchema,
    handle: async ({ query: { limit, to } }): Promise<readonly RevisionLine[]> => {
      const names = await deviceNames(store);
      const views = await store.revisions({ limit, ...(to === undefined ? {} : { to }) });
      return Promise.all(
        views.map(async (view) => ({ ...revisionLine(view, names), why: await revisionReason(store, view.cause) })),
      );
    },
  });

  legacyRoute(app, "GET /v1/documents/:digest", {
    role: "viewer",
    summary: "Get a stored document",
    handle: async ({ params, reply }) => {
      const text = await store.documents.getText(params.digest);
      return reply.type("text/plain; charset=utf-8").send(text);
    },
  });
}

function revisionLine(
  { revision, time, actor, cause, devices }: RevisionView,
  names: ReadonlyMap<string, string>,
): RevisionLine {
  return { revision, time, actor, cause, devices: devices.map((id) => names.get(id) ?? id).sort(compareText) };
}

export async function desiredOf(
  { store }: RequestContext,
  idOrName: string,
  query: z.infer<typeof revisionQuery>,
): Promise<DesiredDevice> {
  const revision = await revisionOf(store, query);
  const isNow = query.revision === undefined && query.at === undefined;
  const device = isNow ? await findDevice(store, idOrName) : await findDeviceAt(store, idOrName, revision);
  const desired = await store.desiredDevice(device.id, { revision });
  if (desired !== undefined) return desired;
  throw conflict(
    "NotImported",
    revision === 0
      ? `device ${device.name} has no import: no revision exists yet`
      : `device ${device.name} has no import at revision ${revision}`,
    `import it first: tenure import ${device.name}`,
  );
}

/**
 * Every version of the item that a path named at some time. It is read by the schema of the day, then by older ones:
 * what an item was is told although its module went. Error 400 for a path that none of them can read and nobody stored.
 */
async function versionsOf(
  { store, schemas }: RequestContext,
  device: string,
  path: string,
): Promise<{ readonly text: string; readonly versions: readonly ItemVersion[] }> {
  const desired = await store.desiredDevice(device);
  const texts = new Set<string>();
  let refused: Result<never> | undefined;
  for (const { moduleSet } of await store.moduleSets(device)) {
    const parsed = parseDevicePath(await schemas.get(moduleSet), desired, path);
    if (parsed.kind === "ok") texts.add(formatInstancePath(parsed.value.path));
    else refused ??= parsed;
  }
  const isUnread = texts.size === 0;
  texts.add(path);
  let pruned: readonly ItemVersion[] = [];
  for (const text of texts) {
    const versions = await store.history(device, text);
    if (versions.some(({ kind }) => kind !== "pruned")) return { text, versions };
    if (!isUnread) pruned = versions;
  }
  return isUnread && refused !== undefined ? read(refused) : { text: path, versions: pruned };
}

async function historyLine(
  store: GraphStore,
  version: ItemVersion,
  evidence: Awaited<ReturnType<GraphStore["evidence"]>>,
): Promise<HistoryLine> {
  if (version.kind === "pruned") return version;
  const { kind, from, until } = version;
  const revision = await store.revision(from);
  const present = kind === "present" ? version : undefined;
  const { time, actor, cause } = revision ?? {};
  const seen = evidence.find((each) => each.revision === from);
  return {
    ...{ kind, from, until, item: present?.item, setBy: present?.setBy, time, actor, cause },
    why: await revisionReason(store, cause),
    evidence: seen === undefined ? undefined : evidenceOf(seen),
  };
}

function evidenceOf({ kind, expected, found, observation, services }: Evidence) {
  return { kind, expected, found, observation, services };
}

export async function treeOf({ schemas }: RequestContext, desired: DesiredDevice): Promise<DataTree> {
  const schema = await schemas.get(desired.moduleSet);
  return must(
    "desired state",
    treeFromItems(
      schema,
      [...desired.items.values()].map((each) => each.item),
    ),
  );
}

function partOf(tree: DataTree, desired: DesiredDevice, path: string): DataTree {
  const resolved = read(parseDevicePath(tree.schema, desired, path));
  const part = pruneTree(tree, resolved.path);
  if (part !== undefined) return part;
  throw notFound("not-set", `desired state has nothing at ${path}`);
}

/** The path in the form in which items carry it. */
async function canonicalPath({ schemas }: RequestContext, desired: DesiredDevice, path: string): Promise<string> {
  const schema = await schemas.get(desired.moduleSet);
  return formatInstancePath(read(parseDevicePath(schema, desired, path)).path);
}

function read<T>(result: Result<T>): T {
  if (result.kind === "ok") return result.value;
  throw badRequest(result.diagnostics[0]?.message ?? "invalid path", result.diagnostics);
}

function render(tree: DataTree, form: "goal" | "xml" | "json"): string {
  switch (form) {
    case "goal":
      return renderGoal(tree);
    case "json":
      return formatJson(carried(dataToJson(withFingerprints(tree), { defaults: "omit", order: "canonical" })), {
        layout: "indented",
      });
    case "xml":
      return configXml(tree.schema, carried(dataToXml(withFingerprints(tree))));
  }
}

function withFingerprints({ schema, roots }: DataTree): DataTree {
  const shown = [...roots].map(([key, node]) => [key, revealNode(node, [], { reveal: "fingerprint" })] as const);
  return { schema, roots: new Map(shown) };
}

/** Opaque content of the other encoding has no place in RFC 7951 JSON and XML. */
function carried<T>(result: Result<T>): T {
  if (result.kind === "ok") return result.value;
  const { diagnostics } = result;
  throw new RequestError(409, {
    code: "not-expressible",
    message: "the configuration cannot be represented in this format",
    diagnostics,
    remedy: "use --as goal, or give a narrower path",
  });
}

/** Items at or below a path, and those that are not there though a service owns them or depends on them. */
export function blameLines(desired: DesiredDevice, path: string): readonly BlameLine[] {
  const linksAt = new Map<string, DesiredDevice["links"][number][]>();
  for (const link of desired.links) {
    const at = linksAt.get(link.path);
    if (at === undefined) linksAt.set(link.path, [link]);
    else at.push(link);
  }
  const absent = [...linksAt.keys()].filter((each) => !desired.items.has(each));
  return [...desired.items.keys(), ...absent]
    .filter((each) => isInSubtree(each, path))
    .sort(compareText)
    .map((each) => {
      const { item, setBy, since, retained = false } = desired.items.get(each) ?? {};
      const links = linksAt.get(each) ?? [];
      return {
        path: each,
        item,
        setBy,
        since,
        retained,
        ...(links.some((link) => link.absent) ? { absent: true } : {}),
        owners: links.filter((link) => link.relation === "owns").map((link) => link.service),
        dependants: links
          .filter((link) => link.relation === "depends")
          .map(({ service, value }) => ({ service, value })),
      };
    });
}
