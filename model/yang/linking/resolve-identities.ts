/** Identities of all linked modules with what derives from each (RFC 7950 section 7.18). */
import { getOrCreate } from "../../grouped.ts";
import type { Identity } from "../../schema.ts";
import type { FeatureSet } from "./feature-set.ts";
import { type Definition, type LinkedModule, findDefinition } from "./linked-module.ts";
import { argumentOf, findChildren } from "../statement.ts";
import type { YangReport } from "../yang-report.ts";

/** Each identity is recorded at all of its bases, so a chain costs the square of its length. */
const MAX_ANCESTORS = 200;

/** `module:name` of an identity definition. */
export function identityId(definition: Definition): string {
  return `${definition.scope.unit.module.name}:${argumentOf(definition.statement)}`;
}

/**
 * All identities by `module:name`, those of modules that are only imported included (their values are legal wherever
 * a base of them is). Left out: identities whose if-feature does not hold. Cycles are errors.
 */
export function resolveIdentities(
  modules: readonly LinkedModule[],
  features: FeatureSet,
  report: YangReport,
): ReadonlyMap<string, Identity> {
  const bases = new Map<Definition, readonly Definition[]>();
  for (const module of modules) {
    for (const definition of module.definitions.identity.values()) {
      if (!features.allows(definition.statement, definition.scope)) continue;
      bases.set(
        definition,
        findChildren(definition.statement, "base").flatMap(
          (base) => findDefinition("identity", argumentOf(base), definition.scope, base, report) ?? [],
        ),
      );
    }
  }
  const derived = new Map<string, Set<string>>();
  const order = new Map([...bases.keys()].map((definition, at) => [definition, at]));
  for (const definition of bases.keys()) {
    const id = identityId(definition);
    if (!derived.has(id)) derived.set(id, new Set());
    const ancestors = ancestorsOf(definition, bases);
    if (ancestors.size > MAX_ANCESTORS) {
      const message = `identity ${id} is derived from more than ${String(MAX_ANCESTORS)} identities`;
      report.error("schema-too-large", message, definition.statement.position);
      continue;
    }
    for (const ancestor of ancestors) {
      if (ancestor === definition) {
        reportCircle(definition, bases, order, report);
        continue;
      }
      const key = identityId(ancestor);
      getOrCreate(derived, key, () => new Set()).add(id);
    }
  }
  const identities = new Map<string, Identity>();
  for (const [definition, direct] of bases) {
    const id = identityId(definition);
    // Of several revisions of a module, the first of the modules decides.
    if (identities.has(id)) continue;
    identities.set(id, {
      module: definition.scope.unit.module.name,
      name: argumentOf(definition.statement),
      bases: direct.map(identityId),
      derived: derived.get(id) ?? new Set(),
    });
  }
  return identities;
}

/** Reports each cycle once, at its first identity, with the positions of all its members in definition order. */
function reportCircle(
  definition: Definition,
  bases: ReadonlyMap<Definition, readonly Definition[]>,
  order: ReadonlyMap<Definition, number>,
  report: YangReport,
): void {
  const cycle = [...ancestorsOf(definition, bases)]
    .filter((each) => ancestorsOf(each, bases).has(definition))
    .sort((a, b) => (order.get(a) ?? 0) - (order.get(b) ?? 0));
  if (cycle[0] !== definition) return;
  report.error(
    "circular-identity",
    `identity ${identityId(definition)} is derived from itself`,
    cycle.map((each) => each.statement.position),
  );
}

/** Every identity reached over bases, each once; the start is among them only when it is in a cycle. Stops beyond the limit. */
function ancestorsOf(
  start: Definition,
  bases: ReadonlyMap<Definition, readonly Definition[]>,
): ReadonlySet<Definition> {
  const found = new Set<Definition>();
  const open = [...(bases.get(start) ?? [])];
  for (let next = open.pop(); next !== undefined && found.size <= MAX_ANCESTORS; next = open.pop()) {
    if (found.has(next)) continue;
    found.add(next);
    open.push(...(bases.get(next) ?? []));
  }
  return found;
}
