/** Ways to break compare, each with what it would do to a network. The laws and stories have to notice every one. */

/** Compare and what it stands on. */
export const MUTATED_FILES = [
  "plan/compare/compare.ts",
  "plan/compare/level.ts",
  "plan/compare/result-cases.ts",
  "plan/compare/set-content.ts",
  "plan/compare/schema-defaults.ts",
  "plan/compare/special-lists.ts",
  "plan/compare/user-order.ts",
  "model/longest-increasing.ts",
] as const;

export interface Mutation {
  readonly file: (typeof MUTATED_FILES)[number];
  /** Stands in the file exactly once. */
  readonly source: string;
  readonly instead: string;
  readonly harm: string;
}

export const mutations: readonly Mutation[] = [
  {
    file: "plan/compare/compare.ts",
    source: "if ((other !== undefined && isSet(other)) || settled.has(node.schema)) continue;",
    instead: "if (other !== undefined || settled.has(node.schema)) continue;",
    harm: "a value that desired state no longer sets stays on the device where a default stands in its place",
  },
  {
    file: "plan/compare/compare.ts",
    source: "if (choice === undefined) this.#undesired(level, node);",
    instead: "if (choice === undefined) continue;",
    harm: "nothing is ever removed: old users, routes and filters stay",
  },
  {
    file: "plan/compare/compare.ts",
    source: "else if (replaced.get(choice)?.push(node) === undefined) replaced.set(choice, [node]);",
    instead: "",
    harm: "a device loses a whole case, and the plan does not show it",
  },
  {
    file: "plan/compare/compare.ts",
    source: "if (!isSet(node) || settled.has(node.schema)) continue;",
    instead: "if (settled.has(node.schema)) continue;",
    harm: "reported defaults and state are written to the device as configuration",
  },
  {
    file: "plan/compare/compare.ts",
    source: "if (other !== undefined || !isUserOrdered(node.schema)) this.#desired(level, node, other);",
    instead: "if (!isUserOrdered(node.schema)) this.#desired(level, node, other);",
    harm: "the content of a filter rule is never changed",
  },
  {
    file: "plan/compare/compare.ts",
    source: "for (const schema of userOrdered) if (!settled.has(schema)) this.#order(level, schema, observed);",
    instead: "",
    harm: "rules of a filter stand in the wrong order: what was to be dropped passes",
  },
  {
    file: "plan/compare/compare.ts",
    source: "for (const [choice, nodes] of replaced) this.#replaceCase(level, { choice, nodes, start });",
    instead: "for (const nodes of replaced.values()) for (const node of nodes) this.#delete(level, node);",
    harm: "the old case is deleted by operations that the device has nothing left for",
  },
  {
    file: "plan/compare/compare.ts",
    source: 'else if (node.kind !== "container" || node.schema.presence) this.#delete(level, node);',
    instead: 'else if (node.kind !== "container") this.#delete(level, node);',
    harm: "a protocol that a presence container turns on stays on",
  },
  {
    file: "plan/compare/compare.ts",
    source: 'if (!equalsDefault(node) || this.#isDifference(level, "observed", schema))',
    instead: "if (!equalsDefault(node))",
    harm: "a default that alone selects a case keeps the device in that case",
  },
  {
    file: "plan/compare/compare.ts",
    source: "this.#delete(level, node, inUse === undefined ? {} : { defaultAfter: inUse });",
    instead: "this.#delete(level, node);",
    harm: "nobody sees that a port goes back to its default MTU",
  },
  {
    file: "plan/compare/compare.ts",
    source: 'if (other === undefined && (node.kind === "entry" || node.schema.presence)) this.#create(level, node);',
    instead: 'if (other === undefined && node.kind === "entry") this.#create(level, node);',
    harm: "a presence container without children is never made: the protocol stays off",
  },
  {
    file: "plan/compare/compare.ts",
    source: 'if (!isSurelyWritten(other) && this.#isDifference(level, "desired", node.schema))',
    instead: "if (!isSurelyWritten(other) && false)",
    harm: "a reported default counts as written, though the node goes that it depends on",
  },
  {
    file: "plan/compare/compare.ts",
    source:
      '} else if (other !== undefined || !equalsDefault(node) || this.#isDifference(level, "desired", node.schema)) {',
    instead: "} else if (other !== undefined || !equalsDefault(node)) {",
    harm: "a default is not sent although another case is selected on the device",
  },
  {
    file: "plan/compare/compare.ts",
    source: "if (sameText(desired, observed)) return true;",
    instead: 'if (sameText(desired, observed) || desired.kind === "sealed") return true;',
    harm: "a changed password never reaches the device",
  },
  {
    file: "plan/compare/compare.ts",
    source: 'desired.kind === "sealed" && observed.kind === "sealed" && desired.keyId !== observed.keyId',
    instead: 'desired.kind === "sealed" && observed.kind === "sealed" && desired.keyId === ""',
    harm: "after a change of keys every secret is written anew",
  },
  {
    file: "plan/compare/compare.ts",
    source: "isSameInstant(node.schema.type, desired, observed)",
    instead: "false",
    harm: "a time zone makes drift that comes back for ever",
  },
  {
    file: "plan/compare/compare.ts",
    source: "} else if (node.content !== other.content) {",
    instead: "} else if (node.content.length !== other.content.length) {",
    harm: "opaque content of the same length is taken for the same",
  },
  {
    file: "plan/compare/compare.ts",
    source: 'level.isDefaultInUse("result", schema) &&',
    instead: "",
    harm: "the case that a written default selects is lost with the last other node of it",
  },
  {
    file: "plan/compare/compare.ts",
    source: '(defaultsMode === "trim" || level.isDefaultInUse("observed", schema));',
    instead: '(defaultsMode === "trim" || level.isDefaultInUse("observed", schema) || true);',
    harm: "a default is taken for in use on a device that is in another case",
  },
  {
    file: "plan/compare/compare.ts",
    source: 'return explicitness === "pin";',
    instead: "return true;",
    harm: "written defaults are deleted and made again with every plan",
  },
  {
    file: "plan/compare/compare.ts",
    source: 'if (side === "observed" || defaultsMode !== "trim") return true;',
    instead: "return true;",
    harm: "a device that trims gets the same operation for ever",
  },
  {
    file: "plan/compare/compare.ts",
    source: 'if (this.#options.defaultsMode !== "report-all" || !equalsDefaults(level.observed, schema)) return false;',
    instead: "return false;",
    harm: "one more port for SSH closes the port that was open by default",
  },
  {
    file: "plan/compare/compare.ts",
    source: "if (equalsDefaults(level[side], schema)) return !this.#isDifference(level, side, schema);",
    instead: "if (equalsDefaults(level[side], schema)) return true;",
    harm: "a case that default values of a leaf-list select is never reached",
  },
  {
    file: "plan/compare/compare.ts",
    source: 'behind === undefined ? { where: "first" } : { where: "after", anchor: level.pathTo(behind) };',
    instead: 'behind === undefined ? { where: "last" } : { where: "after", anchor: level.pathTo(behind) };',
    harm: "a rule that has to be first comes last: everything is let through before it",
  },
  {
    file: "plan/compare/compare.ts",
    source: 'if (create?.op !== "create" || !level.isInChoice(create.path, choice)) continue;',
    instead: 'if (create?.op !== "create") continue;',
    harm: "what goes is shown at an operation that has nothing to do with it",
  },
  {
    file: "plan/compare/compare.ts",
    source: 'this.operations[at] = { ...create, implied: [...create.implied, ...implied], impact: "delete" };',
    instead: 'this.operations[at] = { ...create, implied, impact: "delete" };',
    harm: "of two cases that end, one below the other, the plan shows one",
  },
  {
    file: "plan/compare/compare.ts",
    source: "for (const node of nodes) this.#undesired(level, node);",
    instead: "",
    harm: "a device with two cases of one choice keeps both",
  },
  {
    file: "plan/compare/level.ts",
    source: 'if (parent?.node.kind !== "container" || parent.node.schema.presence) return true;',
    instead: "return true;",
    harm: "defaults below a container count as in use although its case is not selected",
  },
  {
    file: "plan/compare/level.ts",
    source:
      "if (schema.cases.length > 0 && !isInEffect(schema, this.#casesOf(side), this.schema.choices)) return false;",
    instead: "",
    harm: "defaults of all cases count as in use at once",
  },
  {
    file: "plan/compare/result-cases.ts",
    source: "if (choices.length > 0 && goes(node, sides)) for (const choice of choices) result.delete(choice);",
    instead: "",
    harm: "a case counts as selected although its last node goes",
  },
  {
    file: "plan/compare/result-cases.ts",
    source: 'return !equalsDefault(node) || (other?.kind === "leaf" && isSurelyWritten(other));',
    instead: "return true;",
    harm: "a default that is not sent counts as a node that selects its case",
  },
  {
    file: "plan/compare/set-content.ts",
    source: 'return node.origin !== "default";',
    instead: "return true;",
    harm: "a default that the device reports counts as written and is removed",
  },
  {
    file: "plan/compare/set-content.ts",
    source: "if (!node.schema.config) return false;",
    instead: "",
    harm: "counters are written back to the device",
  },
  {
    file: "plan/compare/set-content.ts",
    source: "return (active.get(id) ?? choice?.defaultCase) === own;",
    instead: "return (active.get(id) ?? own) === own;",
    harm: "defaults of a case that is not the default one count as in use",
  },
  {
    file: "plan/compare/schema-defaults.ts",
    source: 'schema.orderedBy === "user" ? text === defaults[index] : text !== undefined && defaults.includes(text),',
    instead: "text !== undefined && defaults.includes(text),",
    harm: "ciphers stand in another order than wanted: the weak one is preferred",
  },
  {
    file: "plan/compare/schema-defaults.ts",
    source: "texts.length === defaults.length &&",
    instead: "",
    harm: "a leaf-list with some of its default values counts as one with all",
  },
  {
    file: "plan/compare/special-lists.ts",
    source: 'if (schema.orderedBy === "user") userOrdered.push(schema);',
    instead: 'if (schema.orderedBy === "user" && schema.kind === "list") userOrdered.push(schema);',
    harm: "new values of ordered leaf-lists are never sent",
  },
  {
    file: "plan/compare/user-order.ts",
    source: "behind: all[at - 1]",
    instead: "behind: all[at + 1]",
    harm: "a rule is put behind the one that it has to stand before",
  },
  {
    file: "plan/compare/user-order.ts",
    source: "const staying = new Set(longestIncreasing(kept));",
    instead: "const staying = new Set(kept.slice(0, 1));",
    harm: "one rule that moves makes all others move: traffic passes an unfinished filter",
  },
  {
    file: "model/longest-increasing.ts",
    source: "const length = countBefore(ends, (end) => end < value);",
    instead: "const length = countBefore(ends, (end) => end > value);",
    harm: "entries are left in an order that is not the desired one",
  },
];
