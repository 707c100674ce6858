/** Secrets in offline commands. There is no stored key, so a fingerprint is valid for one run. */
import { createHmac, randomBytes } from "node:crypto";
import type { DataSchemaNode } from "../../../model/schema.ts";
import { type DataTree, walkTree } from "../../../model/tree.ts";
import type { PlainValue, SealedValue } from "../../../model/value.ts";
import { REDACTED } from "../../../model/redacted.ts";
import { sealSecrets } from "../../../plan/device/secrets/seal-secrets.ts";
import { type DeviceProfile, isSecretLeaf } from "../../../plan/device/device-profile.ts";
import { standardProfile } from "../../../plan/device/profile/standard-profile.ts";
import type { InstanceTarget } from "../../../services/compile/prepare-instances.ts";

const STANDARD = standardProfile("netconf");
const KEY = randomBytes(32);
const THIS_RUN = "this-run";

function fingerprint({ type, text }: PlainValue): SealedValue {
  return { kind: "sealed", type, keyId: THIS_RUN, hmac: createHmac("sha256", KEY).update(text).digest("hex") };
}

/** For output that must be the same in every run. */
export function withoutFingerprints(text: string): string {
  return text.replace(/this-run:[\da-f]+/gu, REDACTED);
}

/** For compiling services. References are not resolved. */
export function offlineSecrets(profile: DeviceProfile = STANDARD): Pick<InstanceTarget, "isSecret" | "secrets"> {
  return {
    isSecret: (node, text) => isSecretLeaf(profile, node, text),
    secrets: { seal: (value) => Promise.resolve(fingerprint(value)) },
  };
}

function isOfflineSecret(node: DataSchemaNode, profile: DeviceProfile | undefined, text: string | undefined): boolean {
  return isSecretLeaf(profile ?? STANDARD, node, text);
}

/**
 * Puts fingerprints in the place of secrets; equal texts get equal ones from one concealer. What is a fingerprint in one of the trees is a
 * secret in all of them: a profile may have said so.
 */
export function secretConcealer(trees: readonly DataTree[], profile?: DeviceProfile): (tree: DataTree) => DataTree {
  const sealed = new Set<DataSchemaNode>();
  for (const tree of trees)
    for (const { node } of walkTree(tree))
      if ("value" in node && node.value.kind === "sealed" && node.value.keyId !== THIS_RUN) sealed.add(node.schema);
  return (tree) =>
    sealSecrets(tree, {
      isSecret: (node, text) => sealed.has(node) || isOfflineSecret(node, profile, text),
      seal: fingerprint,
    });
}

/** How many secrets stand in clear in it. */
export function countSecrets(tree: DataTree, profile?: DeviceProfile): number {
  let count = 0;
  for (const { node } of walkTree(tree))
    if ("value" in node && node.value.kind === "plain" && isOfflineSecret(node.schema, profile, node.value.text))
      count += 1;
  return count;
}
