/** Finds who approved each waiver. A later change to another part of its rule does not approve it again. */
import type { RuleView } from "../../../contract/api/compliance/views.ts";
import { RULE_PREFIX, type Waiver } from "../../../services/documents/rules/rule-types.ts";
import type { CacheContext } from "../../base/caches.ts";
import { revisionFacts } from "../history/revision-facts.ts";
import { type StoredRule, rulesAmong } from "./stored-rules.ts";

type WaiverView = RuleView["waivers"][number];

export function waiverTerms({ devices, path, reason, expires }: Waiver): WaiverView {
  return { devices, path, reason, expires };
}

/** `rule` is in force at `revision`. */
export async function waiverViewer(
  context: CacheContext,
  rule: StoredRule,
  revision: number,
): Promise<(waiver: Waiver) => WaiverView> {
  const { store } = context;
  const keyOf = (waiver: Waiver): string => JSON.stringify(waiverTerms(waiver));
  const versionAt = async (at: number) =>
    (await store.definitions({ revision: at })).find(({ name }) => name === RULE_PREFIX + rule.name);
  const oldest = (await store.prunedAt())?.revision ?? 0;
  const open = new Set(rule.waivers.map(keyOf));
  const granted = new Map<string, Pick<WaiverView, "revision" | "approvers">>();
  let version = await versionAt(revision);
  while (open.size > 0 && version !== undefined && version.revision > oldest) {
    const earlier = await versionAt(version.revision - 1);
    const [before] = await rulesAmong(context, earlier === undefined ? [] : [earlier]);
    const kept = new Set(before?.waivers.map(keyOf));
    const { plan, approvers } = await revisionFacts(store, version.revision);
    for (const key of open) {
      if (kept.has(key)) continue;
      granted.set(key, { revision: version.revision, approvers: plan === undefined ? [] : approvers });
      open.delete(key);
    }
    version = earlier;
  }
  return (waiver) => ({ ...waiverTerms(waiver), ...granted.get(keyOf(waiver)) });
}
