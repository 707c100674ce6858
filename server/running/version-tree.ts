/** The data tree of a version, as the same read would give it today. */
import { itemsOf, treeFromItems } from "../../codec/items.ts";
import { cachedTree, treeOfContent } from "../../graph/documents/content-trees.ts";
import { must } from "../../graph/documents/typed-documents.ts";
import type { StoredVersion } from "../../graph/running/segment.ts";
import type { DataTree } from "../../model/tree.ts";
import { openSecretBox } from "../../runtime/secrets/secrets.ts";
import { moveBetween, translateTree } from "../dialects/translate.ts";
import { sealTree } from "../secrets/encrypt-tree.ts";
import { rekeyedAt } from "../secrets/last-rotation.ts";
import { Rekeyer } from "../secrets/rekeyer.ts";
import type { ServerContext } from "../server-context.ts";

export interface VersionTree {
  /** Secrets are fingerprints of the current key, as in an observation, and their ciphertexts are stored. */
  readonly tree: DataTree;
  /** The modules of `tree`: the present dialect of a CLI device, and otherwise those that the version was read with. */
  readonly moduleSet: string;
}

export async function versionTree(context: ServerContext, version: StoredVersion): Promise<VersionTree> {
  const record = await context.device(version.device);
  const stored = await storedTree(context, version);
  const move = await moveBetween(context, version, record.moduleSet ?? version.moduleSet);
  const translated = move === undefined ? stored : (await translateTree(context, move, stored)).tree;
  const { sealedDocuments, paths } = context.store;
  const box = await openSecretBox(paths.secretKeys);
  const isRotated = (await rekeyedAt(context.store, record.id)) !== undefined;
  const rekeyed = isRotated ? await rekeyTree(new Rekeyer(box, sealedDocuments), record.id, translated) : translated;
  // The profile may have got a secret rule since.
  const tree = await sealTree(rekeyed, {
    device: record.id,
    isSecret: (node) => context.isSecret(record, node),
    box,
    owner: { putCiphertext: (name, bytes) => sealedDocuments.put({ ...name, kind: "sealed", type: "string" }, bytes) },
  });
  return { tree, moduleSet: move?.moduleSet ?? version.moduleSet };
}

async function storedTree({ store, schemas }: ServerContext, version: StoredVersion): Promise<DataTree> {
  const { moduleSet, content: digest } = version;
  const schema = await schemas.get(moduleSet);
  return cachedTree(schema, digest) ?? treeOfContent(schema, await store.running.versions.content(version), { digest });
}

async function rekeyTree(rekeyer: Rekeyer, device: string, tree: DataTree): Promise<DataTree> {
  const items = [];
  for (const item of itemsOf(tree)) items.push(await rekeyer.item(device, item));
  return must("a version", treeFromItems(tree.schema, items));
}
