/** A device's configuration as loadable text, with its secrets in clear text. The caller must audit it. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { extraLines } from "../../codec/cli/extra-reads.ts";
import { loadableText } from "../../codec/cli/loadable-text.ts";
import { hasSecret, ownText } from "../../codec/cli/statements.ts";
import type { SecretExport, SecretExportRequest } from "../../contract/api/history/secret-export.ts";
import { isLostDocument } from "../../graph/store-error.ts";
import type { DataTree } from "../../model/tree.ts";
import { secretsBelow } from "../../plan/device/secrets/written-secrets.ts";
import { revealChildren } from "../../plan/render/reveal.ts";
import { vendorText } from "../../plan/review/configuration-text.ts";
import { errorMessage } from "../../runtime/error-message.ts";
import { SecretError, openSecretBox } from "../../runtime/secrets/secrets.ts";
import { deviceScope, readScopeReport } from "../devices/import/device-scope.ts";
import { desiredOf, renderConfiguration, treeOf } from "../history/desired-configuration.ts";
import { revisionOf } from "../history/revision-query.ts";
import type { RequestContext } from "../request-context.ts";
import { badRequest, conflict } from "../request-error.ts";
import { versionTree } from "../running/version-tree.ts";
import { findRecorded, findVersion } from "../running/versions.ts";
import type { ScopeReport } from "../../plan/device/scope/scope-report.ts";

interface Source extends Pick<SecretExport, "device" | "name" | "revision" | "version"> {
  readonly tree: DataTree;
  readonly scope: ScopeReport | undefined;
}

/** In a line that a separate command reads, it stands for a password that the device never shows. */
const NOT_SHOWN = / \?(?: |$)/u;

export async function exportSecrets(
  context: RequestContext,
  idOrName: string,
  request: SecretExportRequest,
): Promise<SecretExport> {
  const read = request.source === "running" ? runningSource : desiredSource;
  const { tree, scope, ...source } = await read(context, idOrName, request);
  const revealed = await revealedTree(context, source.device, tree).catch((error: unknown) => {
    if (!(error instanceof SecretError || isLostDocument(error))) throw error;
    const message = `cannot decrypt a secret of ${source.name}: ${errorMessage(error)}`;
    throw conflict("secret-unreadable", message, "check the secrets key: tenure admin check");
  });
  const { format, text, omitted } = textOf(revealed);
  const unmanaged = (scope?.unmanaged ?? []).map(({ path, reason }) => `${path} (${reason})`);
  return { ...source, format, text, omitted: [...omitted, ...unmanaged] };
}

async function desiredSource(context: RequestContext, idOrName: string, request: SecretExportRequest): Promise<Source> {
  if (request.version !== undefined) throw badRequest("the desired configuration has revisions, not versions");
  const { store } = context;
  const revision = await revisionOf(store, request);
  const isNow = request.revision === undefined && request.at === undefined;
  const desired = await desiredOf(context, idOrName, isNow ? {} : { revision });
  const { device, name } = desired;
  return { device, name, revision, tree: await treeOf(context, desired), scope: await deviceScope(store, device) };
}

async function runningSource(context: RequestContext, idOrName: string, request: SecretExportRequest): Promise<Source> {
  if (request.revision !== undefined) throw badRequest("the running configuration has versions, not revisions");
  const { store } = context;
  const device = await findRecorded(store, idOrName);
  const found = await findVersion(store, device, request);
  const { tree } = await versionTree(context, found);
  const scope = await readScopeReport(store, found.scopeReport);
  return { device: device.id, name: device.name, version: found.version, tree, scope };
}

async function revealedTree({ store }: RequestContext, device: string, tree: DataTree): Promise<DataTree> {
  const box = await openSecretBox(store.paths.secretKeys);
  const clear = new Map<string, string>();
  for (const root of tree.roots.values()) {
    for (const { sealed, path } of secretsBelow(root, []))
      clear.set(sealed.hmac, box.unseal(sealed, { device, path }, await store.sealedDocuments.get(sealed)));
  }
  return { ...tree, roots: revealChildren(tree.roots, [], { reveal: ({ hmac }) => clear.get(hmac) ?? "" }) };
}

function textOf(tree: DataTree): Pick<SecretExport, "format" | "text" | "omitted"> {
  const dialect = dialectOf(tree.schema);
  if (dialect === undefined) {
    const text = vendorText(tree);
    return { format: text === undefined ? "xml" : "cli", text: text ?? renderConfiguration(tree, "xml"), omitted: [] };
  }
  const incomplete = [...extraLines(dialect, tree)].filter(
    ([, line]) => hasSecret(line) && NOT_SHOWN.test(ownText(line)),
  );
  const roots = new Map(tree.roots);
  for (const [key] of incomplete) roots.delete(key);
  const omitted = incomplete.map(([, { text }]) => `${text} (the device does not show its passwords)`);
  return { format: "cli", text: loadableText(dialect, roots), omitted };
}
