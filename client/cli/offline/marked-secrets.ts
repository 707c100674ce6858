/** Secrets in offline commands. There is no stored key, so a fingerprint is valid for one run. */
import { createHmac, randomBytes } from "node:crypto";
import type { DataSchemaNode } from "../../../model/schema.ts";
import { type DataTree, walkTree } from "../../../model/tree.ts";
import type { PlainValue, SealedValue } from "../../../model/value.ts";
import { acceptsLiteral } from "../../../plan/device/secrets/secret-rule.ts";
import { sealSecrets } from "../../../plan/device/secrets/seal-secrets.ts";
import { type DeviceProfile, isSecretLeaf } from "../../../plan/device/device-profile.ts";
import { standardProfile } from "../../../plan/device/profile/standard-profile.ts";
import type { InstanceTarget } from "../../../services/compile/prepare-instances.ts";

const STANDARD = standardProfile("netconf");
const KEY = randomBytes(32);

function fingerprint({ type, text }: PlainValue): SealedValue {
  return { kind: "sealed", type, keyId: "this-run", hmac: createHmac("sha256", KEY).update(text).digest("hex") };
}

/** For output that must be the same in every run. */
export function withoutFingerprints(text: string): string {
  return text.replace(/this-run:[\da-f]+/gu, "(redacted)");
}

/** For compiling services. References are not resolved. */
export function offlineSecrets(
  profile: DeviceProfile = STANDARD,
): Pick<InstanceTarget, "isSecret" | "acceptsLiteral" | "secrets"> {
  return {
    isSecret: (node) => isSecretLeaf(profile, node),
    acceptsLiteral: (node) => acceptsLiteral(profile.quirks.secrets, node),
    secrets: { seal: (value) => Promise.resolve(fingerprint(value)) },
  };
}

function isOfflineSecret(node: DataSchemaNode, profile: DeviceProfile | undefined): boolean {
  return isSecretLeaf(profile ?? STANDARD, node);
}

/**
 * Puts fingerprints in the place of secrets; equal texts get equal ones from one concealer. What is a fingerprint in one of the trees is a
 * secret in all of them: a profile may have said so.
 */
export function secretConcealer(trees: readonly DataTree[], profile?: DeviceProfile): (tree: DataTree) => DataTree {
  const sealed = new Set<DataSchemaNode>();
  for (const tree of trees)
    for (const { node } of walkTree(tree)) if ("value" in node && node.value.kind === "sealed") sealed.add(node.schema);
  return (tree) =>
    sealSecrets(tree, {
      isSecret: (node) => sealed.has(node) || isOfflineSecret(node, profile),
      seal: fingerprint,
    });
}

/** How many secrets stand in clear in it. */
export function countSecrets(tree: DataTree, profile?: DeviceProfile): number {
  let count = 0;
  for (const { node } of walkTree(tree))
    if ("value" in node && isOfflineSecret(node.schema, profile) && node.value.kind === "plain") count += 1;
  return count;
}
