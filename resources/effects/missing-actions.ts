/** The entries of an ACL or policy that a change leaves without a final action. They are found in unread filters too. */
import { type CodedText, coded } from "../../model/coded-text.ts";
import type { InstancePath } from "../../model/path.ts";
import type { ConfigNode } from "../mapping/config-node.ts";
import type { ConfigChange, DeviceObject, KindName } from "./config-change.ts";
import { labelOf } from "./wording.ts";

interface Filter {
  readonly before: DeviceObject | undefined;
  readonly after: DeviceObject | undefined;
  /** Otherwise no operation is disruptive. */
  readonly isInUse: boolean;
}

export function missingActionEffects(
  change: ConfigChange,
  kind: KindName,
  { before, after, isInUse }: Filter,
): (CodedText & { paths: readonly InstancePath[] })[] {
  if (after === undefined) return [];
  const label = labelOf(kind, after);
  const risk = `matching ${kind === "ACL" ? "packets" : "routes"} may be accepted`;
  return withoutAction(change, kind, before, after).map(({ name, key, text, path }) => {
    const subject = after.entries.some((filter) => filter.text === text) ? label : `${name} ${key} of ${label}`;
    const message = `${subject} will have no final action, so ${risk}`;
    return { ...coded("no-final-action", [label, key], message), paths: isInUse ? [path] : [] };
  });
}

/** The paths of those entries, in all ACLs and policies. */
export function missingActionPaths(change: ConfigChange): readonly string[] {
  return (["ACL", "RoutingPolicy"] as const).flatMap((kind) => {
    const { before, after } = change.of(kind);
    const entries = [...after].flatMap(([key, filter]) => withoutAction(change, kind, before.get(key), filter));
    return entries.map(({ text }) => text);
  });
}

function withoutAction(
  change: ConfigChange,
  kind: KindName,
  before: DeviceObject | undefined,
  after: DeviceObject,
): readonly ConfigNode[] {
  const { family, roots } = change;
  const capability = family.kinds[kind];
  if (capability?.missingActions === undefined) return [];
  // An unread filter may have its actions from elsewhere, and lose them without a change of its own.
  const isRead = before?.spec !== undefined && after.spec !== undefined;
  const entries = after.entries.filter(({ path }) => !isRead || change.changesAt(path));
  return entries.flatMap((entry) => capability.missingActions?.({ filter: entry.sameIn(roots.after), roots }) ?? []);
}
