/** What a plan means for the credentials with which Tenure logs in. */
import { type Values, coded } from "../../model/coded-text.ts";
import type { InstancePath } from "../../model/path.ts";
import { type DataNode, type DataTree, findNode, hasChildren, pathText } from "../../model/tree.ts";
import { hasSecretName } from "../device/secrets/possible-secrets.ts";
import type { CodedEffect } from "../documents/plan-document.ts";
import type { CredentialsSwitch } from "../documents/section-write.ts";
import { userEntries } from "../management-path.ts";
import { CLI_MODULE } from "../../codec/cli/pattern.ts";

/** The login of a session, without its secrets. Never logged, never stored. */
export interface OwnLogin {
  readonly user: string;
  readonly hasPassword: boolean;
  readonly hasEnable: boolean;
}

const ENABLE_PATHS = ["enable-secret", "enable-password"].map(
  (name): InstancePath => [{ kind: "node", module: CLI_MODULE, name }],
);

export function switchEffect({ before, after }: CredentialsSwitch): CodedEffect {
  return loginEffect(
    "switched-credentials",
    [before, after],
    `Tenure verifies the change with the credentials ${after}, and then uses them instead of ${before}`,
  );
}

export function unswitchedEffect({ after }: CredentialsSwitch): CodedEffect {
  return loginEffect(
    "unswitched-credentials",
    [after],
    `nothing is written, so the credentials are not switched. To switch them, run: tenure device set DEVICE --credentials ${after}`,
  );
}

/** The warning for a plan that changes a password of Tenure's login and names no next credentials. */
export function lockOutEffects(
  { user, hasPassword, hasEnable }: OwnLogin,
  userLeafs: readonly string[],
  before: DataTree,
  after: DataTree,
): readonly CodedEffect[] {
  const isChanged = (path: InstancePath): boolean => secretsAt(before, path) !== secretsAt(after, path);
  const entries = [before, after].flatMap((tree) => userEntries(tree, userLeafs, user));
  const changed = [
    ...(hasPassword && entries.some(isChanged) ? ["login password"] : []),
    ...(hasEnable && ENABLE_PATHS.some(isChanged) ? ["enable password"] : []),
  ];
  if (changed.length === 0) return [];
  return [
    loginEffect(
      "changed-own-password",
      [changed],
      `the plan changes Tenure's own ${changed.join(" and ")}, but verifies with the present credentials. Plan again with --next-credentials REF, a new reference to the new credentials`,
    ),
  ];
}

function loginEffect(code: string, values: Values, message: string): CodedEffect {
  return { kind: "login", ...coded(code, values, message), operations: [] };
}

/** A text that changes with any secret at or below the path. */
function secretsAt(tree: DataTree, path: InstancePath): string {
  const node = findNode(tree, path);
  return node === undefined ? "" : secretsIn(node).sort().join("\n");
}

function secretsIn(node: DataNode): string[] {
  if (hasChildren(node)) return [...node.children.values()].flatMap(secretsIn);
  if (node.kind !== "leaf") return [];
  if (node.value.kind === "sealed") return [node.value.hmac];
  return hasSecretName(node.schema) ? [pathText(node.value)] : [];
}
