/** A device's desired configuration at a revision. */
import { treeFromItems } from "../../../codec/items.ts";
import { dataToJson } from "../../../codec/json/data-to-json.ts";
import { formatJson } from "../../../codec/json/json-value.ts";
import { dataToXml } from "../../../codec/xml/data-to-xml.ts";
import type { ConfigurationQuery, RevisionQuery } from "../../../contract/api/history/requests.ts";
import { renderGoal } from "../../../codec/device-goal.ts";
import { must } from "../../../graph/documents/typed-documents.ts";
import type { Result } from "../../../model/diagnostic.ts";
import type { DataTree } from "../../../model/tree.ts";
import { visibleBlock } from "../../../model/visible-text.ts";
import { revealNode } from "../../../plan/render/reveal.ts";
import type { DesiredDevice } from "../../../services/desired-state.ts";
import { parseDevicePath } from "../../../services/edits/device-path.ts";
import { findDevice, findDeviceAt } from "../devices/find-device.ts";
import type { RequestContext } from "../request-context.ts";
import { RequestError, badRequest, conflict, notFound } from "../../base/request-error.ts";
import { withoutClearSecrets } from "../secrets/clear-items.ts";
import { pruneTree } from "./prune-tree.ts";
import { revisionOf } from "./revision-query.ts";
import { configXml } from "./xml-text.ts";
import { configurationTree, vendorText } from "../../../plan/review/configuration-text.ts";

export async function desiredOf(
  { store }: RequestContext,
  idOrName: string,
  query: RevisionQuery,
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

export async function treeOf({ schemas }: RequestContext, desired: DesiredDevice): Promise<DataTree> {
  const items = [...desired.items.values()].map((each) => each.item);
  return must("desired state", treeFromItems(await schemas.get(desired.moduleSet), items));
}

export async function configurationText(
  context: RequestContext,
  device: string,
  query: ConfigurationQuery,
): Promise<string> {
  const { path, as } = query;
  const desired = await withoutClearSecrets(context, await desiredOf(context, device, query));
  const whole = await treeOf(context, desired);
  if (path === undefined) return renderConfiguration(whole, as);
  const subtree = pruneTree(whole, validPath(parseDevicePath(whole.schema, desired, path)).path);
  if (subtree === undefined) throw notFound("not-set", `desired state has nothing at ${path}`);
  return renderConfiguration(subtree, as);
}

export function validPath<T>(result: Result<T>): T {
  if (result.kind === "ok") return result.value;
  throw badRequest(result.diagnostics[0]?.message ?? "invalid path", result.diagnostics);
}

export function renderConfiguration(tree: DataTree, form: ConfigurationQuery["as"]): string {
  switch (form) {
    case "goal":
      return renderGoal(tree);
    case "tree":
      return configurationTree(tree);
    case "cli": {
      const text = vendorText(tree);
      if (text !== undefined) return visibleBlock(text);
      throw badRequest("this device has no command-line form; use --as tree");
    }
    case "json":
      return formatJson(encoded(dataToJson(withFingerprints(tree), { defaults: "omit", order: "canonical" })), {
        layout: "indented",
      });
    case "xml":
      return configXml(tree.schema, encoded(dataToXml(withFingerprints(tree))));
  }
}

function withFingerprints({ schema, roots }: DataTree): DataTree {
  const shown = [...roots].map(([key, node]) => [key, revealNode(node, [], { reveal: "fingerprint" })] as const);
  return { schema, roots: new Map(shown) };
}

/** Anydata that was read as XML cannot be written as JSON, nor the reverse. */
function encoded<T>(result: Result<T>): T {
  if (result.kind === "ok") return result.value;
  const { diagnostics } = result;
  throw new RequestError(409, {
    code: "not-expressible",
    message: "the configuration cannot be represented in this format",
    diagnostics,
    remedy: "use --as goal, or give a narrower path",
  });
}
