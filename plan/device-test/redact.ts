/** A configuration for a recording that leaves the site. */
import { type Children, type DataNode, type DataTree, childrenOf } from "../../model/tree.ts";
import type { DataSchemaNode } from "../../model/schema.ts";
import type { Value } from "../../model/value.ts";
import { hasSecretName, hasSecretValue } from "../device/secrets/possible-secrets.ts";

const ACCOUNT = /^(?:user|user-?name|local-user|authorized-keys?|(?:snmp-)?community|trap-group)$/u;
const KEY = /(?:^|-)key$/u;
const URL_LOGIN = /:\/\/[^\s/]*@/u;

/** Without secrets, anything that looks like one, user accounts, and anydata, which cannot be inspected. */
export function withoutSecrets(tree: DataTree): DataTree {
  return { ...tree, roots: cleaned(tree.roots) };
}

function cleaned(children: Children): Children {
  return childrenOf([...children.values()].flatMap((node) => cleanedNode(node) ?? []));
}

function cleanedNode(node: DataNode): DataNode | undefined {
  if (node.kind === "anydata" || ACCOUNT.test(node.schema.name)) return undefined;
  if (node.kind === "leaf" || node.kind === "leaf-list-entry")
    return isSecret(node.schema, node.value) ? undefined : node;
  const hasSecretKey = node.kind === "entry" && node.schema.keys.some((key, index) => isSecret(key, node.keys[index]));
  return hasSecretKey ? undefined : { ...node, children: cleaned(node.children) };
}

function isSecret(schema: DataSchemaNode, value: Value | undefined): boolean {
  if (value?.kind !== "plain" || value.type === "binary" || hasSecretName(schema)) return true;
  return value.type === "string" && (KEY.test(schema.name) || hasSecretValue(value.text) || URL_LOGIN.test(value.text));
}
