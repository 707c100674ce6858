/** Filters the nodes of each device and collects them as rows or groups, within the limits. */
import { sortNaturally } from "../../model/natural-order.ts";
import type { Steps } from "../../model/steps.ts";
import type { StateValue } from "../../services/compile/condition.ts";
import { QueryLimitError, type QueryLimits } from "./limits.ts";
import type { Answer, Gap, QueryNode } from "./subject.ts";
import { unlessUnread, unreadFieldGaps } from "./unread-fields.ts";
import { valueKey, valueText } from "./value-text.ts";
import type { Where } from "./where.ts";

export interface NamedDevice {
  readonly id: string;
  readonly name: string;
}

export interface Match {
  readonly device: NamedDevice;
  readonly node: QueryNode;
}

export interface Group {
  readonly value: StateValue;
  readonly text: string;
  count: number;
  defaults: number;
  readonly devices: Set<NamedDevice>;
}

interface MatchOptions {
  readonly where: Where | undefined;
  readonly isGrouped: boolean;
  readonly limits: QueryLimits;
}

export class Matches {
  readonly rows: Match[] = [];
  /** Characters of the kept paths and values. */
  size = 0;
  /** The first node on which the condition failed, with its device and the reason. */
  failure: string | undefined;
  readonly #groups = new Map<string, Group>();
  readonly #options: MatchOptions;

  constructor(options: MatchOptions) {
    this.#options = options;
  }

  /** Largest first. */
  groups(): readonly Group[] {
    return sortNaturally(this.#groups.values(), ({ text }) => text).sort((a, b) => b.count - a.count);
  }

  /** Returns gaps for unread fields, and if the condition failed on a node. Throws `QueryLimitError`. */
  *add(device: NamedDevice, { nodes, unreadFields }: Answer): Steps<readonly Gap[]> {
    const { where, isGrouped, limits } = this.#options;
    const kept: QueryNode[] = [];
    const failures: string[] = [];
    const doubts: string[] = [];
    const test = where && { evaluate: where.test.bind(where), selection: where.selection };
    for (const node of nodes) {
      yield;
      const verdict =
        test === undefined ||
        unlessUnread(
          node.value,
          node.unreadFields ? { ...unreadFields, ...node.unreadFields } : unreadFields,
          test,
          (each) => typeof each === "string",
        );
      const isOpen = verdict === undefined || where === undefined;
      for (const { message } of isOpen ? unreadFieldGaps(node.unreadFields, where?.selection) : [])
        doubts.push(`${node.path}: ${message}`);
      if (verdict === undefined) continue;
      if (typeof verdict === "string") failures.push(`${node.path}: ${verdict}`);
      else if (verdict && isGrouped) this.#group(device, node);
      else if (verdict) {
        this.size += node.path.length + (node.defaults?.join().length ?? 0);
        this.#measured(device, node);
        if (this.rows.length + kept.push(node) > limits.rows)
          throw new QueryLimitError(`the query matches more than ${String(limits.rows)} rows`);
      }
    }
    for (const node of sortNaturally(kept, ({ path }) => path)) this.rows.push({ device, node });
    const [first] = failures;
    const more = doubts.length > 1 ? ` (and ${String(doubts.length - 1)} more)` : "";
    const unread = [
      ...unreadFieldGaps(unreadFields, where?.selection),
      ...doubts.slice(0, 1).map((doubt): Gap => ({ reason: "not-evaluated", message: doubt + more })),
    ];
    if (first === undefined) return unread;
    this.failure ??= `${device.name} ${first}`;
    const count = failures.length === 1 ? "1 node" : `${String(failures.length)} nodes, such as`;
    return [...unread, { reason: "not-evaluated", message: `the condition failed on ${count} ${first}` }];
  }

  #group(device: NamedDevice, node: QueryNode): void {
    const { value, isDefault } = node;
    const key = valueKey(value);
    let group = this.#groups.get(key);
    if (group === undefined) {
      group = { value, text: this.#measured(device, node), count: 0, defaults: 0, devices: new Set() };
      const { groups } = this.#options.limits;
      if (this.#groups.set(key, group).size > groups)
        throw new QueryLimitError(`the query finds more than ${String(groups)} distinct values`);
    }
    group.count += 1;
    if (isDefault) group.defaults += 1;
    group.devices.add(device);
  }

  #measured(device: NamedDevice, { path, value }: QueryNode): string {
    const { valueLength, resultLength } = this.#options.limits;
    const text = valueText(value);
    this.size += text.length;
    if (text.length > valueLength)
      throw new QueryLimitError(`the value of ${path} on ${device.name} exceeds ${String(valueLength)} characters`);
    if (this.size > resultLength) throw new QueryLimitError(`the result exceeds ${String(resultLength)} characters`);
    return text;
  }
}
