/** Hides the service parameters from which a definition computes secrets. */
import type { PlainJson } from "../../plan/documents/plain-json.ts";
import { isSecretReference } from "./secret-reference.ts";
import type { Rule } from "../documents/document-types.ts";
import type { PositionedValue } from "../../codec/yaml/positioned-value.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { KnownDefinition } from "./prepare-instances.ts";

/** The last name of each selection: `password` in `user.password`, `user['password']` and `user.password.trim()`. */
const LAST_NAME = /\[\s*['"]([^'"]+)['"]\s*\]|\b([A-Za-z_]\w*)\b(?!\s*\(|\.\w+\b(?!\s*\()|\[\s*['"])/g;

function lastNames(expression: string): readonly string[] {
  return [...expression.matchAll(LAST_NAME)].map(([, quoted, plain = ""]) => quoted ?? plain);
}

/** The names of the members that feed a secret, in the definition or in one that it nests. */
export function secretNames(root: KnownDefinition, setsSecret: (rule: Rule) => boolean): ReadonlySet<string> {
  const known = new Map<string, ReadonlySet<string>>();
  const namesOf = ({ definition, document, nested = [] }: KnownDefinition): ReadonlySet<string> =>
    getOrCreate(known, document, () => {
      const names = new Set<string>();
      for (const rule of definition.rules.filter(setsSecret))
        addSources(names, [rule.value?.template ?? /\[\s*\.\s*=.*$/.exec(rule.path)?.[0] ?? ""], rule);
      for (const [index, rule] of (definition.nested ?? []).entries()) {
        const inner = nested[index] && namesOf(nested[index]);
        if (inner === undefined || inner.size === 0 || rule.parameters === undefined) continue;
        // A map that is passed on keeps the names of its members. One that an expression builds may rename any.
        for (const name of inner) if (name !== "params") names.add(name);
        const built = rule.for.filter(({ expression }) => expression.includes("{"));
        const templates = feeding(rule.parameters, inner, inner.has("params"));
        addSources(names, [...templates, ...built.map(({ expression }) => `\${${expression}}`)], rule);
      }
      return names;
    });
  return namesOf(root);
}

function addSources(names: Set<string>, templates: readonly string[], rule: Pick<Rule, "for">): void {
  for (const template of templates)
    if (template.includes("${")) for (const name of lastNames(template)) names.add(name);
  for (const { variable, expression } of [...rule.for].reverse()) {
    if (names.has(variable)) for (const name of lastNames(expression)) names.add(name);
  }
}

/** The templates below a member with one of the names, and those that build a map. */
function feeding(data: PositionedValue, names: ReadonlySet<string>, isBelow: boolean): readonly string[] {
  if (data.kind === "scalar") return isBelow || /(?<!\$)\{/u.test(String(data.value)) ? [String(data.value)] : [];
  if (data.kind === "sequence") return data.items.flatMap((item) => feeding(item, names, isBelow));
  return data.entries.flatMap(({ key, value }) =>
    key === "secretRef" ? [] : feeding(value, names, isBelow || names.has(key)),
  );
}

/** Members are matched by name at any depth, which may hide more than needed. */
export function redactParameters(parameters: PlainJson, names: ReadonlySet<string>): PlainJson {
  if (names.size === 0) return parameters;
  const redact = (name: string, value: unknown): unknown =>
    name !== "" && (names.has(name) || names.has("params")) && !isSecretReference(value) ? "(redacted)" : value;
  return JSON.parse(JSON.stringify(parameters, redact)) as PlainJson;
}
