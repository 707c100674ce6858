/** The hosts and groups of an Ansible inventory, as its files declare them. */
import { compareText } from "../../../model/compare-text.ts";
import { MAX_HOSTS, invalidInventory } from "../host.ts";
import type { Vars } from "../../../model/inventory/variables.ts";
import { expandPattern } from "./host-pattern.ts";
import { ValueBudget, valuesIn } from "../value-budget.ts";

export interface Member {
  readonly name: string;
  readonly source: string;
  readonly parents: Set<string>;
  readonly vars: Record<string, Vars[string]>;
}

const MAX_DEPTH = 100;

export class AnsibleGroups {
  readonly hosts = new Map<string, Member>();
  readonly budget = new ValueBudget();
  readonly #groups = new Map<string, Member>();
  readonly #depths = new Map<string, number>([["all", 0]]);

  addGroup(name: string, source: string, vars: Vars = {}, parent = "all"): void {
    this.budget.spend(source, valuesIn(vars));
    add(this.#groups, { name, source, vars }, parent);
  }

  addHosts(pattern: string, source: string, vars: Vars, group: string): void {
    const { names, port } = expandPattern(pattern, source);
    this.budget.spend(source, names.length * valuesIn(vars, pattern.length));
    for (const name of names)
      add(this.hosts, { name, source, vars: port === undefined ? vars : { ansible_port: port, ...vars } }, group);
    if (this.hosts.size > MAX_HOSTS) throw invalidInventory(source, `more than ${String(MAX_HOSTS)} hosts`);
  }

  /** All groups of a host, weakest first: by depth, priority and name. Call it after the last addition. */
  groupsOf(host: Member): readonly Member[] {
    const names = new Set(["all", ...host.parents]);
    names.delete("ungrouped");
    if (names.size === 1) names.add("ungrouped");
    for (const name of names) {
      const { parents } = this.#group(name);
      this.budget.spend(host.source, parents.size);
      for (const parent of parents) names.add(parent);
    }
    const priority = ({ vars }: Member): number => Number(vars["ansible_group_priority"] ?? 1);
    return [...names]
      .map((name) => this.#group(name))
      .sort(
        (a, b) =>
          this.#depth(a.name, 0) - this.#depth(b.name, 0) || priority(a) - priority(b) || compareText(a.name, b.name),
      );
  }

  #group(name: string): Member {
    return this.#groups.get(name) ?? { name, source: "", parents: new Set(), vars: {} };
  }

  #depth(name: string, steps: number): number {
    const { source, parents } = this.#group(name);
    if (steps > MAX_DEPTH) throw invalidInventory(source, `group ${name} contains itself`);
    const depth =
      this.#depths.get(name) ??
      1 + [...parents].reduce((most, parent) => Math.max(most, this.#depth(parent, steps + 1)), 0);
    this.#depths.set(name, depth);
    return depth;
  }
}

/** Without a prototype, so that `__proto__` is a name like any other. */
function emptyVars(): Member["vars"] {
  return Object.create(null) as Member["vars"];
}

function add(
  members: Map<string, Member>,
  given: Pick<Member, "name" | "source"> & { readonly vars: Vars },
  parent: string,
): void {
  const member = members.get(given.name) ?? { ...given, parents: new Set<string>(), vars: emptyVars() };
  Object.assign(member.vars, given.vars);
  member.parents.add(parent);
  members.set(given.name, member);
}
