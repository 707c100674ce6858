/** A device's configuration as loadable text, with its secrets in clear text. The caller must audit it. */
import type { SecretExport, SecretExportRequest } from "../../../contract/api/history/secret-export.ts";
import type { StoredVersion } from "../../../graph/running/segment.ts";
import { isLostDocument } from "../../../graph/store-error.ts";
import type { DataTree } from "../../../model/tree.ts";
import type { UnmanagedNode } from "../../../model/unmanaged.ts";
import { secretsBelow } from "../../../plan/device/secrets/written-secrets.ts";
import { revealChildren } from "../../../plan/render/reveal.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import { SecretError, openSecretBox } from "../../../runtime/secrets/secrets.ts";
import { deviceScope, readScopeReport } from "../devices/import/device-scope.ts";
import { desiredOf, treeOf } from "../history/desired-configuration.ts";
import { revisionOf } from "../history/revision-query.ts";
import type { RequestContext } from "../request-context.ts";
import { badRequest, conflict } from "../../base/request-error.ts";
import { unmanagedTexts } from "../running/unmanaged-texts.ts";
import { deactivatedTree, versionTree } from "../running/version-tree.ts";
import { findRecorded, findVersion } from "../running/versions.ts";
import { type ClearConfiguration, secretText } from "./secret-text.ts";
import { withSecretKeys } from "./secret-keys.ts";

export async function exportSecrets(
  context: RequestContext,
  idOrName: string,
  request: SecretExportRequest,
): Promise<SecretExport> {
  const exportOf = request.source === "running" ? exportRunning : exportDesired;
  return exportOf(context, idOrName, request).catch((error: unknown) => {
    if (!(error instanceof SecretError)) throw error;
    throw unreadableSecret(error);
  });
}

async function exportDesired(
  context: RequestContext,
  idOrName: string,
  request: SecretExportRequest,
): Promise<SecretExport> {
  if (request.version !== undefined) throw badRequest("the desired configuration has revisions, not versions");
  const { store } = context;
  const revision = await revisionOf(store, request);
  const isNow = request.revision === undefined && request.at === undefined;
  const desired = await desiredOf(context, idOrName, isNow ? {} : { revision });
  const { device, name } = desired;
  const tree = await revealedTree(context, device, await treeOf(context, desired));
  const { unmanaged = [] } = (await deviceScope(store, device)) ?? {};
  return { device, name, revision, ...secretText({ tree, unmanaged, texts: [] }) };
}

async function exportRunning(
  context: RequestContext,
  idOrName: string,
  request: SecretExportRequest,
): Promise<SecretExport> {
  if (request.revision !== undefined) throw badRequest("the running configuration has versions, not revisions");
  const device = await findRecorded(context.store, idOrName);
  const found = await findVersion(context.store, device, request);
  const text = secretText(await clearVersion(context, found));
  return { device: device.id, name: device.name, version: found.version, ...text };
}

async function clearVersion(context: RequestContext, version: StoredVersion): Promise<ClearConfiguration> {
  const { store } = context;
  const { device } = version;
  const profile = context.profileOf(await context.device(device));
  const texts = await unmanagedTexts(store, await openSecretBox(store.paths.secretKeys), version);
  let tree = await revealedTree(context, device, (await versionTree(context, version)).tree);
  const unmanaged: UnmanagedNode[] = [];
  for (const node of (await readScopeReport(store, version.scopeReport))?.unmanaged ?? []) {
    const whole = node.reason === "secret-key" ? withSecretKeys(tree, profile, node.path, texts) : undefined;
    if (whole === undefined) unmanaged.push(node);
    tree = whole ?? tree;
  }
  const deactivated = await deactivatedTree(context, version);
  return { tree, unmanaged, texts, deactivated: deactivated && (await revealedTree(context, device, deactivated)) };
}

async function revealedTree({ store }: RequestContext, device: string, tree: DataTree): Promise<DataTree> {
  const box = await openSecretBox(store.paths.secretKeys);
  const clear = new Map<string, string>();
  for (const root of tree.roots.values()) {
    for (const { sealed, path } of secretsBelow(root, [])) {
      const ciphertext = await store.sealedDocuments.get(sealed).catch((error: unknown) => {
        throw isLostDocument(error) ? unreadableSecret(error) : error;
      });
      clear.set(sealed.hmac, box.unseal(sealed, { device, path }, ciphertext));
    }
  }
  return { ...tree, roots: revealChildren(tree.roots, [], { reveal: ({ hmac }) => clear.get(hmac) ?? "" }) };
}

function unreadableSecret(error: unknown): Error {
  const message = `cannot decrypt a secret: ${errorMessage(error)}`;
  return conflict("secret-unreadable", message, "check the secrets key: tenure admin check");
}
