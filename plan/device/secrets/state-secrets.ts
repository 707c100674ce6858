import type { DataSchemaNode } from "../../../model/schema.ts";
import { type DeviceProfile, isSecretLeaf } from "../device-profile.ts";
import { hasSecretName } from "./possible-secrets.ts";
import { hasSecretRule, isStringOrBinary } from "./secret-rule.ts";

/**
 * Whether a read of operational state must hide the node. Secret rules are written for managed configuration,
 * so the copy of a secret and a leaf that is named like one count too. With `text`, so does a value that looks like one.
 */
export function isStateSecret(profile: DeviceProfile, node: DataSchemaNode, text?: string): boolean {
  if (node.kind !== "leaf" && node.kind !== "leaf-list") return false;
  const ruled = [node, configCounterpart(node)].find((each) => each && hasSecretRule(profile.quirks.secrets, each));
  if (ruled !== undefined) return isSecretLeaf(profile, ruled);
  return (isStringOrBinary(node) && hasSecretName(node)) || isSecretLeaf(profile, node, text);
}

/** OpenConfig repeats each leaf of a `config` container in the `state` container beside it. */
function configCounterpart({ id, parent }: DataSchemaNode): DataSchemaNode | undefined {
  const config = parent?.name === "state" ? parent.parent?.children.get(`${parent.module}:config`) : undefined;
  return config?.kind === "container" ? config.children.get(id) : undefined;
}
