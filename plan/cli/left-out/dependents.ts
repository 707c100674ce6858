/**
 * The edits that are unsafe without one that is left out. An edit gives topics and needs topics, and is left out with
 * any edit that gives one which it needs.
 *
 * If the key of `tacacs server T1` cannot be written:
 * 1. The key gives "whole tacacs server T1", which the server's other lines need.
 * 2. They give "server T1", which `server name T1` in the group ISE needs.
 * 3. That gives "group ISE", which `aaa authentication login default group ISE local` needs.
 * 4. That gives "login", which the removal of a local user needs.
 */
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { type Property, UNMATCHED, hasAnyRule, isBlock } from "../../../codec/cli/pattern.ts";
import { related } from "../../../codec/cli/predict/relations.ts";
import { lineAt, stateOf } from "../../../codec/cli/predict/state.ts";
import { keysIn } from "../../../codec/cli/statements.ts";
import { appendTo } from "../../../model/grouped.ts";
import { type InstancePath, formatInstancePath, subtreeRoots } from "../../../model/path.ts";
import { type DataTree, findNode } from "../../../model/tree.ts";
import type { Role, Roles } from "../../device/profile/cli-roles.ts";
import type { LineEdit } from "../line-edits.ts";
import { type PlacedLine, linesFrom, pathOf, quotedLine, shownLine } from "../placed-lines.ts";
import { peerKey } from "../policy/channels.ts";
import { PolicyReader, ownFilterId } from "../policy/policy-lines.ts";
import { RoleIndex } from "../roles/role-index.ts";

/** No edit at or below the path may be sent. */
export interface Barred {
  readonly path: InstancePath;
  readonly reason: string;
}

export interface LeftOut {
  readonly edit: LineEdit;
  /** Its own line if it is barred. Otherwise the entry that is left out with it. */
  readonly shown: PlacedLine;
  readonly isCause: boolean;
  readonly reason: string;
}

export interface LineChanges {
  readonly running: DataTree;
  readonly goal: DataTree;
  readonly edits: readonly LineEdit[];
  readonly roles: Roles;
  /** An entry of a device that is being restored gets all of its lines or none, even if it exists. */
  readonly isRestore: boolean;
}

/** A number is the name of a list only in such a line. */
const NAMES_LIST = /access-|list|acl/u;

export function withDependents(changes: LineChanges, barred: readonly Barred[]): readonly LeftOut[] {
  if (barred.length === 0) return [];
  const topics = new Topics(changes);
  const needing = new Map<string, LineEdit[]>();
  for (const edit of changes.edits) for (const topic of topics.neededBy(edit)) appendTo(needing, topic, edit);
  const found = new Map<LineEdit, LeftOut>();
  const leaveOut = (topic: string, describe: (edit: LineEdit) => LeftOut): void => {
    for (const edit of needing.get(topic) ?? []) if (!found.has(edit)) found.set(edit, describe(edit));
    needing.delete(topic);
  };
  for (const { path, reason } of barred) {
    const isCause = (edit: LineEdit): boolean => edit.path.length <= path.length;
    leaveOut(whole(path), (edit) => ({ edit, shown: edit, isCause: isCause(edit), reason }));
  }
  // The loop also visits the edits that it adds, so each of them names the first cause.
  const causes = new Map<LineEdit, string>();
  for (const { edit: missing } of found.values()) {
    const cause = causes.get(missing) ?? quotedLine(missing);
    for (const topic of topics.givenBy(missing))
      leaveOut(topic, (edit) => {
        causes.set(edit, cause);
        return { edit, shown: topics.unitOf(edit), isCause: false, reason: `that is unsafe without ${cause}` };
      });
  }
  return [...found.values()];
}

function whole(path: InstancePath): string {
  return `whole ${formatInstancePath(path)}`;
}

function outerPaths(path: InstancePath): readonly InstancePath[] {
  return path.map((_, at) => path.slice(0, at + 1));
}

class Topics {
  readonly #changes: LineChanges;
  readonly #roles: RoleIndex;
  readonly #policy: PolicyReader;

  constructor(changes: LineChanges) {
    this.#changes = changes;
    this.#roles = new RoleIndex(changes.roles, changes.goal);
    this.#policy = new PolicyReader(dialectOf(changes.goal.schema)?.policy);
  }

  givenBy(edit: LineEdit): readonly string[] {
    const { running } = this.#changes;
    const old = this.#oldLines(edit);
    return [
      whole(edit.path),
      whole(pathOf(this.unitOf(edit))),
      ...this.#sharedBy(edit),
      ...this.#definedBy(edit),
      ...(this.#roles.has(edit, "login") ? ["login"] : []),
      // A line that stays still uses its objects.
      ...old.flatMap((line) => this.#usedBy(running, line)).map((topic) => `keep ${topic}`),
    ];
  }

  neededBy(edit: LineEdit): readonly string[] {
    const { running, goal, isRestore } = this.#changes;
    const old = this.#oldLines(edit);
    const changesUser = old.some((line) => this.#roles.has(line, "user"));
    const isLogin = changesUser || (isRestore && this.#roles.has(edit, "login"));
    const own =
      edit.action === "set"
        ? [...this.#usedBy(goal, edit), ...relatedObjects(running, edit, "excludes")]
        : old.flatMap((line) => [whole(pathOf(line)), ...this.#definedBy(line).map((topic) => `keep ${topic}`)]);
    return [...outerPaths(edit.path).map(whole), ...this.#sharedBy(edit), ...own, ...(isLogin ? ["login"] : [])];
  }

  /** What is left out as a whole with the edit: its ordered list, or the port, neighbor or server that would lack the line. */
  unitOf(edit: LineEdit): PlacedLine {
    const { running, isRestore } = this.#changes;
    const chain = [...edit.above, edit].map((each, at) => ({ ...each, above: edit.above.slice(0, at) }));
    const parent = chain.at(-2);
    if (parent !== undefined && (edit.pattern.isOrdered || parent.pattern.has.ordered !== undefined)) return parent;
    if (edit.action === "remove") return edit;
    const isEntry = ({ pattern }: PlacedLine): boolean =>
      pattern.children.size > 0 && pattern.name !== UNMATCHED && (isBlock(pattern) || pattern.keys.length > 0);
    const entry = chain.filter(isEntry).at(-1) ?? edit;
    return isRestore || findNode(running, pathOf(entry)) === undefined ? entry : edit;
  }

  /** The sequence, filter, peer or bundle that the line is a part of. Their parts are written together. */
  #sharedBy(edit: LineEdit): readonly string[] {
    const policy = this.#policy.read(edit);
    const filter = policy && ownFilterId(policy);
    const top = { ...(edit.above[0] ?? edit), above: [] };
    const bundles = [...this.#roles.among([top], "bundle"), ...this.#roles.among([edit], "member")];
    return [
      ...(edit.pattern.isOrdered ? [`sequence ${whole(edit.path.slice(0, -1))} ${edit.pattern.name}`] : []),
      ...(filter === undefined ? [] : [`filter ${filter}`]),
      ...(policy === undefined || policy.scope.peer === "" ? [] : [`peer ${peerKey(policy.scope)}`]),
      ...(edit.action === "set" ? bundles.map(({ value }) => `bundle ${value}`) : []),
    ];
  }

  #definedBy(line: PlacedLine): readonly string[] {
    const policy = this.#policy.read(line);
    const filter = policy && ownFilterId(policy);
    return [
      ...subtreeRoots(formatInstancePath(pathOf(line))).map((id) => `object ${id}`),
      ...(filter === undefined ? [] : [`filter ${filter}`]),
      ...this.#named(line, "definition"),
      ...this.#newName(line),
    ];
  }

  /** No profile knows every use of an object. So the name of one that the device lacks counts wherever it occurs. */
  #newName(line: PlacedLine): readonly string[] {
    const { pattern, node } = line.above[0] ?? line;
    const isNew = findNode(this.#changes.running, pathOf(line).slice(0, 1)) === undefined;
    const isObject = pattern.children.size > 0 && pattern.name !== UNMATCHED;
    return isNew && isObject
      ? keysIn(node)
          .slice(-1)
          .map((name) => `word ${name}`)
      : [];
  }

  #usedBy(tree: DataTree, line: PlacedLine): readonly string[] {
    const policy = this.#policy.read(line);
    const groups = policy?.facts.filter(({ role }) => role === "member") ?? [];
    return [
      ...relatedObjects(tree, line, "refers"),
      ...relatedObjects(tree, line, "requires"),
      ...(policy?.uses ?? []).map(({ id }) => `filter ${id}`),
      ...groups.map(({ router, value }) => `peer ${peerKey({ router, peer: value })}`),
      ...this.#named(line, "reference"),
      ...possibleNames(line).map((word) => `word ${word}`),
    ];
  }

  /** Such as `acl NOC`. */
  #named(line: PlacedLine, role: Role): readonly string[] {
    return this.#roles.among([line], role).map(({ groups }) => `name ${Object.entries(groups).flat().join(" ")}`);
  }

  #oldLines(edit: LineEdit): readonly PlacedLine[] {
    if (edit.action === "remove") return linesFrom(edit);
    const old = lineAt(stateOf(this.#changes.running), edit.path);
    return old === undefined ? [] : [old];
  }
}

function relatedObjects(tree: DataTree, line: PlacedLine, property: Property): readonly string[] {
  const relations = hasAnyRule(line.pattern, property) ? related(stateOf(tree), pathOf(line), property) : [];
  return relations.flatMap(({ lines }) => lines).map(({ path }) => `object ${formatInstancePath(path)}`);
}

function possibleNames(line: PlacedLine): readonly string[] {
  if (line.pattern.value?.type === "note") return [];
  const text = shownLine(line);
  const takesNumbers = line.pattern.name === UNMATCHED || NAMES_LIST.test(text);
  const keywords = new Set(line.pattern.tokens);
  return text.split(" ").filter((word) => !keywords.has(word) && (takesNumbers || /\D/u.test(word)));
}
