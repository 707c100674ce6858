/** Hides the literal secrets of a stored definition, as a plan's diff does. */
import type { GraphStore } from "../../../graph/store.ts";
import { getOrCreate, grouped } from "../../../model/grouped.ts";
import { localName } from "../../../model/path.ts";
import { isSecretName } from "../../../plan/device/secrets/possible-secrets.ts";
import type { DefinitionDocument } from "../../../services/documents/document-types.ts";
import { documentsOf } from "../../../services/instance-details.ts";
import type { SecretTest } from "../../../plan/device/secrets/secret-walk.ts";
import { clearSecrets } from "../../../services/review/clear-secrets.ts";
import { hideSecrets } from "../../../services/review/document-secrets.ts";
import { nestedNames } from "../../../services/review/stored-json.ts";
import { UnknownProfileError } from "../../base/profile-of.ts";
import { fleetSecretTest } from "./secret-test.ts";
import { unlessPruned } from "../../base/stored/stored-plan.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { storedJson } from "./lifecycle/stored-instance.ts";

export async function withoutLiterals(context: ServerContext, document: unknown): Promise<unknown> {
  const nested = await (await definitionTexts(context.store))(nestedNames(document));
  return withSecretTest(context, (test) => hideSecrets([document], nested, test)[0]);
}

/** The values of data nodes in a reply or a document that are secrets, and in clear text. */
export function storedSecretsIn(context: ServerContext, json: unknown): Promise<readonly string[]> {
  // The values that the rules of a missing profile name were encrypted when they were stored.
  return withSecretTest(context, (hasRule) => secretsBy(hasRule, json), isNamedLikeSecret);
}

/** Also the values of nodes that are only named like a secret. */
export function suspectedSecretsIn(context: ServerContext, json: unknown): Promise<readonly string[]> {
  return withSecretTest(context, (hasRule) => secretsBy((steps) => isNamedLikeSecret(steps) || hasRule(steps), json));
}

function isNamedLikeSecret(steps: readonly string[]): boolean {
  return isSecretName(steps.map(localName));
}

function secretsBy(isSecret: SecretTest, json: unknown): readonly string[] {
  const known = new Map<string, boolean>();
  return clearSecrets(json, (steps) => getOrCreate(known, steps.join("/"), () => isSecret(steps)));
}

/** With the secrets of all present and former devices. If a profile is missing, by default every node counts as one. */
export async function withSecretTest<T>(
  context: ServerContext,
  use: (test: SecretTest) => T,
  withoutProfile: SecretTest = () => true,
): Promise<T> {
  try {
    return use(await fleetSecretTest(context));
  } catch (error) {
    if (error instanceof UnknownProfileError) return use(withoutProfile);
    throw error;
  }
}

/** Finds the JSON of the named definitions and of all that they nest: given, newest or in use. */
export async function definitionTexts(
  store: GraphStore,
  given: readonly DefinitionDocument[] = [],
): Promise<(names: readonly string[]) => Promise<readonly unknown[]>> {
  const stored = grouped(
    [...(await store.definitions()), ...(await store.services()).flatMap(documentsOf)],
    ({ name }) => name,
  );
  return async (first) => {
    const names = new Set(first);
    const found: unknown[] = [];
    for (const name of names) {
      const texts = given.filter((each) => each.name === name).map(({ json }) => json);
      for (const digest of new Set(stored.get(name)?.map(({ document }) => document)))
        texts.push(await unlessPruned(storedJson(store.documents, digest)));
      for (const inner of texts.flatMap(nestedNames)) names.add(inner);
      found.push(...texts);
    }
    return found;
  };
}
