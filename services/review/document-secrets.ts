/** Finds the places of a stored document that hold or feed a secret, and hides their literals. */
import { hasSecretValue, isSecretName } from "../../plan/device/secrets/possible-secrets.ts";
import { type SecretSource, secretNames } from "../compile/secret-parameters.ts";
import { entriesOf, isCollection } from "../discovery/document-text.ts";
import { LOOP } from "../documents/document-schema.ts";
import { items, member } from "./stored-json.ts";
import { secretStart } from "../../codec/cli/secret-words.ts";
import type { SecretTest } from "../../plan/device/secrets/secret-walk.ts";

type Scalar = string | number;
/** Gives the replacement for a scalar, from the names that lead to it. */
type Visitor = (value: Scalar, steps: readonly string[]) => Scalar;

const PATH_PART = /\[\s*([^=\]\s]*)\s*=((?:'[^']*'|"[^"]*"|[^\]'"])*)\]|[^/[\]]+/gu;
/** Expressions without a string in them. */
const ONLY_REFERENCES = /^['"]?(?:\$\{[^'"{}]*\})+['"]?$/u;
const ONE_PARAMETER = /^\$\{\s*params\.(\w+)\s*\}$/u;
const LIST_LITERAL = /(?:\bin|[^\w\])\s])\s*\[/u;
const MAP_LITERAL = /(?<!\$)\{/u;
/** A member of a map in an expression, with a string as its value. */
const LITERAL_MEMBER = /(["']([\w:-]+)["']\s*:\s*)("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')/gu;
const QUOTED = /"[^"]*"|'[^']*'/gu;
/** The words between a keyword and its secret, as in `password 7 SECRET` or `snmp-server host H version 2c SECRET`. */
const QUALIFIERS =
  /^(?:(?:vrf \S+|\d{1,3}c?|\d+(?= (?:type|md5|[hc]mac|sha))|md5|(?:[hc]mac|sha|aes)[\w-]{0,12}|type|value|hashed|3?des|(?:irreversible-)?cipher|simple|clear|plain|encrypted|ascii|hex(?:adecimal)?|(?:ascii-|plain|cipher)?text|(?:no)?auth|priv|version|traps|informs|level|local|remote|key(?:-string)?|password|secret)\s+)*/iu;
/** In the place of a secret, these begin the name of a key or a rule for passwords. */
const SETTING = /^(?:key-?chain|(?:min|max)(?:imum)?-[a-z-]+|change-type|format|generate)\s+\S/u;
const SCHEMA_LITERALS: ReadonlySet<string> = new Set(["default", "const", "enum", "examples"]);

function mapScalars(value: unknown, visit: Visitor, steps: readonly string[] = []): unknown {
  if (typeof value === "string" || typeof value === "number") return visit(value, steps);
  if (Array.isArray(value)) return value.map((each) => mapScalars(each, visit, steps));
  return mapMembers(value, (key, each) => (key === "secretRef" ? each : mapScalars(each, visit, [...steps, key])));
}

function mapMembers(value: unknown, map: (key: string, member: unknown) => unknown): unknown {
  return isCollection(value) ? Object.fromEntries(entriesOf(value).map(([key, each]) => [key, map(key, each)])) : value;
}

/** Visits the key values in a rule's path and the scalars of its value, each with the path of its node. */
function mapRule(rule: unknown, visit: Visitor): unknown {
  const steps: string[] = [];
  const written = member(rule, "path");
  const path = (typeof written === "string" ? written : "").replace(PATH_PART, (part, key?: string, value?: string) => {
    if (key === undefined || value === undefined) {
      steps.push(part);
      return part;
    }
    const shown = visit(value, key === "." ? steps : [...steps, key]);
    return shown === value ? part : `[${key}=${String(shown)}]`;
  });
  return mapMembers(rule, (key, each) =>
    key === "lines"
      ? mapLines(String(each), visit)
      : key === "path"
        ? path
        : key === "value"
          ? mapScalars(each, visit, steps)
          : each,
  );
}

/** Visits the part of each configuration line that looks like a secret. */
function mapLines(lines: string, visit: Visitor): string {
  return lines.replace(/\S.*/gu, (line) => {
    const start = secretStart(line);
    return start === undefined ? line : line.slice(0, start) + String(visit(line.slice(start), ["secret"]));
  });
}

function sourcesOf(entry: unknown, walk: (visit: Visitor) => unknown, isSecret: SecretTest): readonly SecretSource[] {
  const loops = items(member(entry, "for")).flatMap((each) => {
    const [, variable, expression] = LOOP.exec(String(each)) ?? [];
    return variable === undefined || expression === undefined ? [] : [{ variable, expression }];
  });
  const sources: SecretSource[] = [];
  walk((value, steps) => {
    if (isSecret(steps)) sources.push({ template: String(value), for: loops });
    return value;
  });
  return sources;
}

/** Parameters given as one expression may hold any of the names. */
function isAmong(names: ReadonlySet<string>): SecretTest {
  return (steps) =>
    names.has("params") || (steps.length === 0 ? names.size > 0 : steps.some((each) => names.has(each)));
}

/** The names of the parameters from which these definitions compute secrets, also by passing them to a nested one. */
export function secretParameters(documents: readonly unknown[], isSecret: SecretTest): ReadonlySet<string> {
  const entries = (field: string): readonly unknown[] => documents.flatMap((each) => items(member(each, field)));
  const direct = entries("rules").flatMap((rule) => sourcesOf(rule, (visit) => mapRule(rule, visit), isSecret));
  // A map that an expression builds may give any parameter a secret's name.
  const built = entries("definitions").flatMap((nested) => {
    const all = sourcesOf(
      nested,
      (visit) => mapScalars(member(nested, "parameters"), visit),
      () => true,
    );
    const loops = all[0]?.for ?? [];
    const lists = loops.map(({ expression }) => ({ template: `\${${expression}}`, for: loops }));
    return [...all, ...lists].filter(({ template }) => MAP_LITERAL.test(template));
  });
  for (let names = secretNames(direct); ;) {
    const passed = entries("definitions").flatMap((nested) =>
      sourcesOf(nested, (visit) => mapScalars(member(nested, "parameters"), visit), isAmong(names)),
    );
    const more = new Set([...names, ...secretNames([...passed, ...(names.size === 0 ? [] : built)])]);
    if (more.size === names.size) return names;
    names = more;
  }
}

/**
 * Replaces each literal secret with `(secret N)`. Equal secrets get the same number, so a changed one shows in a diff.
 * `related` holds the definitions that the documents nest. No device may know a document yet, so names and values that
 * look like secrets are hidden too.
 */
export function hideSecrets(
  documents: readonly unknown[],
  related: readonly unknown[],
  isKnownSecret: SecretTest,
): readonly unknown[] {
  return separateSecrets(documents, related, isKnownSecret).hidden;
}

/** The fields of a definition that certainly hold a secret, whatever its instances are. */
export function fixedSecrets(
  document: unknown,
  isSecret: (steps: readonly string[], text: string) => boolean,
): { readonly rules: readonly string[]; readonly defaults: readonly string[] } {
  const rules = new Set<string>();
  const defaults = new Set<string>();
  const properties = member(member(document, "parameters"), "properties");
  const hasSecretForm = (value: unknown): boolean =>
    typeof value === "string" && !value.includes("${") && value.split(" ").concat(value).some(hasSecretValue);
  for (const [index, rule] of items(member(document, "rules")).entries())
    mapRule(rule, (value, steps) => {
      const name = ONE_PARAMETER.exec(String(value))?.[1];
      const text = member(rule, "lines") === undefined ? String(value) : literalStart(String(value));
      const isLiteral = text !== undefined && !text.includes("${");
      if (isLiteral && (isSecret(steps, text) || hasSecretForm(text))) rules.add(`rules[${String(index)}]`);
      const fallback = name === undefined ? undefined : member(member(properties, name), "default");
      if (typeof fallback === "string" && fallback !== "" && (isSecret(steps, fallback) || hasSecretForm(fallback)))
        defaults.add(`parameters.properties.${name ?? ""}.default`);
      return value;
    });
  return { rules: [...rules], defaults: [...defaults] };
}

/**
 * Of a line from its secret on: the whole words before the first expression, unless the expression gives the secret.
 * Undefined if the line has no secret after all.
 */
function literalStart(rest: string): string | undefined {
  const unqualified = rest.replace(QUALIFIERS, "");
  if (SETTING.test(unqualified) && secretStart(unqualified) === undefined) return undefined;
  const [start = "", expression] = unqualified.split("${");
  const words = start.split(/\s+/u).slice(0, -1);
  return expression === undefined || words.length === 0 ? rest : words.join(" ");
}

/** The literals that `hideSecrets` hides, and the strings within those that are expressions. */
export function literalSecrets(documents: readonly unknown[], isKnownSecret: SecretTest): readonly Scalar[] {
  return separateSecrets(documents, [], isKnownSecret).literals.flatMap((literal) => [
    literal,
    ...(String(literal).match(QUOTED) ?? []).map((quoted) => quoted.slice(1, -1)),
  ]);
}

function separateSecrets(
  documents: readonly unknown[],
  related: readonly unknown[],
  isKnownSecret: SecretTest,
): { readonly hidden: readonly unknown[]; readonly literals: readonly Scalar[] } {
  const known = new Set([...documents, ...related].map((each) => member(each, "name")));
  const looksSecret: SecretTest = (steps) => isSecretName(steps.map((each) => each.slice(each.indexOf(":") + 1)));
  const isSecret: SecretTest = (steps) => looksSecret(steps) || isKnownSecret(steps);
  const names = secretParameters([...documents, ...related], isSecret);
  const isParameter: SecretTest = (steps) => looksSecret(steps) || isAmong(names)(steps);
  const numbers = new Map<Scalar, number>();
  const hidden = (value: Scalar): string => {
    if (!numbers.has(value)) numbers.set(value, numbers.size + 1);
    return `(secret ${String(numbers.get(value))})`;
  };
  const hideMembers = (value: Scalar): Scalar =>
    typeof value === "string"
      ? value.replace(LITERAL_MEMBER, (all, key: string, name: string, text: string) =>
          isParameter([name]) ? key + hidden(text) : all,
        )
      : value;
  const hideIf =
    (test: SecretTest): Visitor =>
    (value, steps) =>
      hasSecretValue(String(value)) || (test(steps) && !ONLY_REFERENCES.test(String(value)))
        ? hidden(value)
        : hideMembers(value);
  const isSchemaLiteral: SecretTest = (steps) => {
    const at = steps.findIndex((each, index) => SCHEMA_LITERALS.has(each) && steps[index - 1] !== "properties");
    return at >= 0 && isParameter(steps.filter((each, index) => index !== at && each !== "items"));
  };
  /** A loop over a written list holds the secrets that its entry sets. */
  const hideEntry = (entry: unknown, map: (visit: Visitor) => unknown, test: SecretTest): unknown => {
    const setsSecret = sourcesOf(entry, map, test).length > 0;
    const hideList: Visitor = (loop) =>
      LIST_LITERAL.test(String(loop)) ? String(loop).replace(/(?<=\sin\s).*/su, hidden) : loop;
    return mapMembers(map(hideIf(test)), (key, each) =>
      key === "for" ? mapScalars(each, setsSecret ? hideList : hideMembers) : each,
    );
  };
  const hideField = (field: string, value: unknown): unknown => {
    if (field === "parameters") return mapScalars(value, hideIf(isSchemaLiteral));
    if (field === "rules")
      return items(value).map((rule) => hideEntry(rule, (visit) => mapRule(rule, visit), isSecret));
    if (field !== "definitions") return mapScalars(value, hideIf(looksSecret));
    return items(value).map((nested) =>
      hideEntry(
        nested,
        (visit) =>
          mapMembers(nested, (key, each) =>
            key === "parameters" || key === "parametersAsTyped" ? mapScalars(each, visit) : each,
          ),
        // Without the nested definition, any of its parameters may be a secret.
        known.has(member(nested, "definition")) ? isParameter : () => true,
      ),
    );
  };
  return { hidden: documents.map((document) => mapMembers(document, hideField)), literals: [...numbers.keys()] };
}
