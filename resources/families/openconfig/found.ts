/** What `read` gives for an object, and the leafs that `ensure` writes only where they are needed. */
import type { Found, Unread } from "../../family.ts";
import type { Kind } from "../../kinds/kind.ts";
import { plainAddress } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import type { Scalar } from "../../mapping/location.ts";
import type { StatusSubject } from "../../status.ts";
import { withUnread } from "../../mapping/unread-fields.ts";

/** An optional field whose value the kind does not allow is unread. Devices report an unset one as empty or 0. */
export function foundAs<Spec>(
  kind: Kind<Spec>,
  subject: StatusSubject,
  fields: Readonly<Record<string, unknown>>,
  nodes: readonly ConfigNode[],
): Found<Spec> | Unread {
  const given = Object.entries(fields).filter(([, value]) => value !== undefined);
  const whole = kind.schema.safeParse(Object.fromEntries(given));
  if (whole.success) return { spec: whole.data, nodes };
  const { issues } = whole.error;
  const isKept = (field: string): boolean => field === "vrf" || issues.every(({ path }) => path[0] !== field);
  const rest = kind.schema.safeParse(Object.fromEntries(given.filter(([field]) => isKept(field))));
  const invalid = given.filter(
    ([field, value]) => !isKept(field) && value !== "" && !(typeof value === "number" && value <= 0),
  );
  const reasons = Object.fromEntries(invalid.map(([field]) => [field, "the kind does not allow its value"]));
  if (rest.success) return withUnread({ spec: rest.data, nodes }, reasons);
  const fatal = issues.filter(({ path }) => rest.error.issues.some((each) => each.path[0] === path[0]));
  const shown = fatal.length > 0 ? fatal : issues;
  return { ...subject, nodes, reason: shown.map(({ path, message }) => `${path.join(".")}: ${message}`).join("; ") };
}

export function flag(text: string | undefined): boolean | undefined {
  return text === undefined ? undefined : text === "true";
}

/** The values of a leaf-list, or that of a leaf. */
export function valuesAt(node: ConfigNode, path: string): string[] {
  const value = node.value(path);
  return value === undefined ? node.entries(path).map(({ key }) => key) : [value];
}

export function withoutModule(identity: string): string {
  return identity.replace(/^.*:/u, "");
}

/** The key under which a list has this address. OpenConfig's address types have no canonical form. */
export function addressKey(parent: ConfigNode, list: string, address: string): string {
  const isPlain = !address.includes(":") || parent.at(list, address).exists();
  return isPlain ? address : parent.spelledKey(list, address, plainAddress);
}

/** The leaf or leaf-list has this value. */
export function holds(node: ConfigNode, path: string, value: Scalar): boolean {
  const isSame = (text: string): boolean => text === String(value) || text.endsWith(`:${String(value)}`);
  return node.number(path) === value || valuesAt(node, path).some(isSame);
}

/** A leaf that the user did not ask for. It is skipped if the modules lack it, or if nothing needs it. */
export function helper(node: ConfigNode, path: string, value: Scalar, isNeeded: boolean): void {
  if (node.supports(path) && (isNeeded || holds(node, path, value))) node.share(path, value);
}
