/** The stored documents that have a secret as a literal, which releases before 0.31 accepted. */
import { fixedSecrets } from "../../../services/review/document-secrets.ts";
import { unlessPruned } from "../../base/stored/stored-plan.ts";
import { withSecretTest } from "../../intent/services/hidden-literals.ts";
import { redactedParameters, shownParameters } from "../../intent/services/hidden-parameters.ts";
import { storedJson } from "../../intent/services/lifecycle/stored-instance.ts";
import { SECRET_VALUE_MARK } from "../../../plan/device/secrets/possible-secrets.ts";
import type { ServerContext } from "../../inventory/server-context.ts";

/** As `definition NAME` and `service NAME`. With `among`, only those are examined. */
export async function literalDocuments(
  context: ServerContext,
  among?: ReadonlySet<string>,
): Promise<readonly string[]> {
  const { store } = context;
  const found: string[] = [];
  const definitions = new Map<string, unknown>();
  for (const { name, document } of await store.definitions()) {
    const label = `definition ${name}`;
    if (among?.has(label) !== false) definitions.set(label, await unlessPruned(storedJson(store.documents, document)));
  }
  if (definitions.size > 0)
    await withSecretTest(context, (isSecret) => {
      for (const [label, json] of definitions) {
        const { rules, defaults } = fixedSecrets(json, isSecret);
        if (rules.length + defaults.length > 0) found.push(label);
      }
    });
  const hidden = await redactedParameters(context, true);
  for (const service of await store.services()) {
    const label = `service ${service.name}`;
    if (among?.has(label) === false) continue;
    const hasLiteral =
      SECRET_VALUE_MARK.test(service.parameters) ||
      (await shownParameters(hidden, service)).secrets.some((each) => typeof each !== "object");
    if (hasLiteral) found.push(label);
  }
  return found;
}
