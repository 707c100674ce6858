/** The settings that a change writes or deletes, as words. Those that are known to be inert are left out. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { stateOf } from "../../codec/cli/predict/state.ts";
import type { InstancePath, PathSegment } from "../../model/path.ts";
import { NO_CHILDREN } from "../../model/tree.ts";
import { lineEdits } from "../../plan/cli/line-edits.ts";
import { type PlacedLine, linesFrom, nestedText } from "../../plan/cli/placed-lines.ts";
import { RoleIndex, isPrinted } from "../../plan/cli/roles/role-index.ts";
import type { Operation } from "../../plan/operation.ts";
import { trafficPaths } from "../../services/resources/uncomputed-effects.ts";
import type { PlannedChange } from "./plan-checks.ts";

export interface Setting {
  /** Such as `router bgp 64500 > neighbor 192.0.2.1 shutdown`, or the names and keys of a YANG path. */
  readonly words: string;
  /** The port that it configures. */
  readonly port?: string | undefined;
  /** The line of a CLI device, if the change writes it. */
  readonly written?: PlacedLine | undefined;
  readonly isDeleted?: boolean;
}

/** Matches the settings that begin with one of these words. */
export const firstOf = (words: string): RegExp =>
  new RegExp(`^(?:native |configuration )?(?:no )?(?:ip |ipv6 |bgp )?(?:${words})(?: |$)`, "u");

/** Names, logins and the clock carry no traffic. Tenure's own login is verified after every write. */
const INERT = firstOf(
  "system(?! (?:control-plane|mtu|internet-options|arp|lacp|network-instance|mpls|authentication keychain|dhcp[\\w-]*))|hostname|username|aaa|tacacs\\S*|radius\\S*|line|enable|name-server|domain\\S*|dns|ssh|http|clock|login|archive",
);

export function changedSettings(change: PlannedChange, operations: readonly Operation[]): readonly Setting[] {
  const settings = dialectOf(change.schema) === undefined ? changedNodes(operations) : changedLines(change);
  return settings.filter(({ words }) => !INERT.test(words));
}

function changedNodes(operations: readonly Operation[]): readonly Setting[] {
  return operations.flatMap((operation) =>
    trafficPaths(operation).map((path) => ({
      words: path.map(wordsOf).join(" "),
      port: portOf(path),
      isDeleted: operation.op === "delete",
    })),
  );
}

function changedLines({ profile, before, after }: PlannedChange): readonly Setting[] {
  const cosmetic = profile.roles?.cosmetic ?? profile.shell?.access?.harmless ?? [];
  const roles = new RoleIndex({ cosmetic }, { ...before, roots: NO_CHILDREN });
  const edits = lineEdits({
    above: [],
    pattern: stateOf(before).top.pattern,
    before: before.roots,
    after: after.roots,
  });
  return edits.flatMap((edit) => {
    const lines = linesFrom(edit).filter(isPrinted);
    // A port often has a block only while it has a setting.
    const isHolder = (words: string): boolean => lines.length > 1 && /^interface [^>]+$/u.test(words);
    return lines.flatMap((line) => {
      const words = nestedText(line);
      if (roles.has(line, "cosmetic") || isHolder(words)) return [];
      const port = /^interface (\S+)/u.exec(words)?.[1];
      return edit.action === "set" ? { words, port, written: line } : { words, port, isDeleted: true };
    });
  });
}

function keysOf(segment: PathSegment): readonly string[] {
  return segment.kind === "entry" ? segment.keys.map(({ value }) => value) : [];
}

function wordsOf(segment: PathSegment): string {
  return [segment.name, ...keysOf(segment)].join(" ");
}

/** IOS-XE has a list for each type of port, as in `interface/GigabitEthernet[name=1]`. */
function portOf(path: InstancePath): string | undefined {
  const at = path.findIndex(({ name }) => name === "interface");
  const [own, next] = at < 0 ? [] : path.slice(at);
  if (own?.kind === "entry") return keysOf(own)[0];
  return next?.kind === "entry" ? next.name + keysOf(next).join("") : undefined;
}
