/** Reads the compliance rules. */
import { compareText } from "../../../model/compare-text.ts";
import { type ComplianceRule, RULE_PREFIX } from "../../../services/documents/rules/rule-types.ts";
import type { DefinitionWrite } from "../../../services/desired-state.ts";
import { storedDefinition } from "../services/definitions.ts";
import type { CacheContext, CacheKind } from "../../base/caches.ts";
import { notFound } from "../../base/request-error.ts";
import { namesText } from "../../../plan/text/value-text.ts";

export interface StoredRule extends ComplianceRule {
  /** The digest of its document. */
  readonly document: string;
}

/** By digest. Compiled expressions and paths are cached by the rule object, so they last as long as it does. */
const RULES: CacheKind<StoredRule> = { name: "rules", bytes: () => 20_000 };

/** The rules at a revision, or the current ones, by name. */
export async function storedRules(context: CacheContext, revision?: number): Promise<readonly StoredRule[]> {
  return rulesAmong(context, await context.store.definitions(revision === undefined ? undefined : { revision }));
}

/** Error: 404 `unknown-rule`. */
export async function namedRule(context: CacheContext, name: string, revision: number): Promise<StoredRule> {
  const rules = await storedRules(context, revision);
  const named = rules.find((rule) => rule.name === name);
  if (named !== undefined) return named;
  const known = rules.length === 0 ? undefined : `one of: ${namesText(rules.map((rule) => rule.name))}`;
  throw notFound("unknown-rule", `there is no compliance rule ${name} at revision ${String(revision)}`, known);
}

export async function rulesAmong(
  { store, caches }: CacheContext,
  definitions: Iterable<DefinitionWrite>,
): Promise<readonly StoredRule[]> {
  const rules: StoredRule[] = [];
  for (const { name, document } of definitions) {
    if (!name.startsWith(RULE_PREFIX)) continue;
    let rule = caches.get(RULES, document);
    if (rule === undefined) {
      const { compliance } = storedDefinition(await store.documents.getText(document), name);
      if (compliance === undefined) throw new RangeError(`${name} is not a compliance rule`);
      rule = { ...compliance, document };
      caches.set(RULES, document, rule);
    }
    rules.push(rule);
  }
  return rules.sort((a, b) => compareText(a.name, b.name));
}
