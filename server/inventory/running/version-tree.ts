/** The data tree of a version, as the same read would give it today. */
import { itemsOf, treeFromItems } from "../../../codec/items.ts";
import { cachedTree, contentText, loadTree, treeOfContent } from "../../../graph/documents/content-trees.ts";
import { must } from "../../../graph/documents/typed-documents.ts";
import type { StoredConfiguration } from "../../../graph/running/segment.ts";
import type { Item } from "../../../model/item.ts";
import type { DataTree } from "../../../model/tree.ts";
import { withoutReserved } from "../../../plan/device/without-nodes.ts";
import { openSecretBox } from "../../../runtime/secrets/secrets.ts";
import { guessedOrders } from "../../../services/dialects/translate-device.ts";
import { moveBetween, translateTree } from "../dialects/translate.ts";
import { sealTree } from "../secrets/encrypt-tree.ts";
import { Rekeyer } from "../secrets/rekeyer.ts";
import type { ServerContext } from "../server-context.ts";
import { isSecretLeaf } from "../../../plan/device/device-profile.ts";

export interface VersionTree {
  /** Secrets are fingerprints of the current key, as in an observation, and their ciphertexts are stored. */
  readonly tree: DataTree;
  /** The modules of `tree`: the present dialect of a CLI device, and otherwise those that the version was read with. */
  readonly moduleSet: string;
  /** The dialect that it was read with did not record the order of some lines. */
  readonly hasGuessedOrder: boolean;
}

export async function versionTree(context: ServerContext, version: StoredConfiguration): Promise<VersionTree> {
  const { device, moduleSet, content: digest } = version;
  const schema = await context.schemas.get(moduleSet);
  const stored =
    cachedTree(schema, digest) ??
    treeOfContent(schema, await context.store.running.versions.content(version), { digest });
  const move = await moveBetween(context, version, (await context.device(device)).moduleSet ?? moduleSet);
  const translation = move && (await translateTree(context, move, stored));
  return {
    tree: await asReadToday(context, version, translation?.tree ?? stored),
    moduleSet: move?.moduleSet ?? moduleSet,
    hasGuessedOrder: translation !== undefined && guessedOrders(translation).length > 0,
  };
}

/** The deactivated nodes with their ancestors, if there are any. */
export async function deactivatedTree(
  context: ServerContext,
  version: StoredConfiguration,
): Promise<DataTree | undefined> {
  if (version.deactivated === undefined) return undefined;
  const schema = await context.schemas.get(version.moduleSet);
  return asReadToday(context, version, await loadTree(context.read, schema, version.deactivated));
}

/** The key may have been rotated since. */
async function asReadToday(context: ServerContext, version: StoredConfiguration, tree: DataTree): Promise<DataTree> {
  const { store } = context;
  const { device } = version;
  const box = await openSecretBox(store.paths.secretKeys);
  const isOldKey = version.keyId !== box.keyId;
  const rekeyed = isOldKey ? await rekeyTree(new Rekeyer(box, store.sealedDocuments), device, tree) : tree;
  return withPresentRules(context, device, rekeyed);
}

/** The profile may have got more secrets and reserved nodes since the tree was stored. */
export async function withPresentRules(context: ServerContext, device: string, tree: DataTree): Promise<DataTree> {
  const { store } = context;
  const profile = context.profileOf(await context.device(device));
  const box = await openSecretBox(store.paths.secretKeys);
  return sealTree(withoutReserved(tree, profile.quirks), {
    device,
    isSecret: (node, text) => isSecretLeaf(profile, node, text),
    box,
    owner: {
      putCiphertext: (name, bytes) => store.sealedDocuments.put({ ...name, kind: "sealed", type: "string" }, bytes),
    },
  });
}

async function rekeyTree(rekeyer: Rekeyer, device: string, tree: DataTree): Promise<DataTree> {
  const items: Item[] = [];
  for (const item of itemsOf(tree)) items.push(await rekeyer.item(device, item));
  return inContentOrder(must("a version", treeFromItems(tree.schema, items)));
}

/** Siblings in the order of a stored version, so that the texts of both compare line by line. */
export function inContentOrder(tree: DataTree): DataTree {
  return treeOfContent(tree.schema, contentText(tree));
}
