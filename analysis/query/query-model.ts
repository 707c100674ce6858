import type { DataSchemaNode } from "../../model/schema.ts";
import { managedRoots } from "../../plan/device/scope/managed-scope.ts";
import { hasSecretName } from "../../plan/device/secrets/possible-secrets.ts";
import { MARKED_SECRETS, hasSecretRule, isStringOrBinary } from "../../plan/device/secrets/secret-rule.ts";
import { isStateSecret } from "../../plan/device/secrets/state-secrets.ts";
import { getOrCreate } from "../../model/grouped.ts";
import { isHidden } from "../../services/compile/condition.ts";
import type { QueryModel } from "./subject.ts";

export type HiddenTest = (node: DataSchemaNode) => boolean;

const WITHOUT_PROFILE = [MARKED_SECRETS];

/** Hides what health checks hide: secrets, lists with a secret key, and anydata. */
export function hiddenTest({ profile }: QueryModel): HiddenTest {
  const isSecret = (node: DataSchemaNode): boolean =>
    profile === undefined
      ? hasSecretRule(WITHOUT_PROFILE, node) || ("type" in node && isStringOrBinary(node) && hasSecretName(node))
      : isStateSecret(profile, node);
  const known = new Map<DataSchemaNode, boolean>();
  return (node) => getOrCreate(known, node, () => isHidden(node, isSecret));
}

export function rootsOf({ schema, profile }: QueryModel): readonly DataSchemaNode[] {
  return managedRoots(schema, profile ?? {});
}
