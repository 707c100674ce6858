/** A configuration for a recording that leaves the site. */
import { type Children, type DataNode, type DataTree, childrenOf, hasChildren } from "../../model/tree.ts";
import type { DataSchemaNode } from "../../model/schema.ts";
import type { Value } from "../../model/value.ts";
import { hasSecretName, hasSecretValue } from "../device/secrets/possible-secrets.ts";
import { dialectOf } from "../../codec/cli/dialect.ts";
import { type Pattern, UNMATCHED } from "../../codec/cli/pattern.ts";
import { secretStart } from "../../codec/cli/secret-words.ts";
import { type Statement, bodyOf, hasSecret, wholeText } from "../../codec/cli/statements.ts";

const ACCOUNT = /^(?:user|user-?name|local-user|authorized-keys?|(?:snmp-)?community|trap-group)$/u;
const ACCOUNT_LINE = /^(?:\S+ )?user(?:name)? /u;
const KEY = /(?:^|-)key$/u;
const URL_LOGIN = /:\/\/[^\s/]*@/u;

/** Without secrets, anything that looks like one, user accounts, and anydata, which cannot be inspected. */
export function withoutSecrets(tree: DataTree): DataTree {
  const dialect = dialectOf(tree.schema);
  const roots = dialect === undefined ? tree.roots : publicLines(dialect.root, tree.roots, []);
  return { ...tree, roots: cleaned(roots) };
}

function publicLines(parent: Pattern, children: Children, above: readonly Statement[]): Children {
  const kept = [...children.values()].flatMap((node): DataNode | [] => {
    const pattern = parent.children.get(node.schema.name);
    // The value of the parent's own line.
    if (pattern === undefined) return node;
    const line = { pattern, node };
    if (mayHoldSecret(line, above)) return [];
    return hasChildren(node) ? { ...node, children: publicLines(pattern, node.children, [...above, line]) } : node;
  });
  return childrenOf(kept);
}

/** Like anydata, a text block or a line without a pattern cannot be inspected. */
function mayHoldSecret(line: Statement, above: readonly Statement[]): boolean {
  if (line.pattern.name === UNMATCHED || bodyOf(line.node) !== undefined || hasSecret(line)) return true;
  const text = wholeText([...above, line]);
  return ACCOUNT_LINE.test(text) || secretStart(text) !== undefined;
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
