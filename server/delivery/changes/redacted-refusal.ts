/** The error of an expression may quote a parameter or a literal. Temporal keeps a refusal, and every user can read it. */
import type { SubmissionDocument } from "../../../contract/documents.ts";
import { grouped } from "../../../model/grouped.ts";
import { literalSecrets, secretParameters } from "../../../services/review/document-secrets.ts";
import { hideSecrets, textRedactor } from "../../../services/review/parameter-secrets.ts";
import { secretTest } from "../../intent/services/secret-test.ts";
import type { RefusedError } from "../../base/refused-error.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { definitionTexts, withSecretTest } from "../../intent/services/hidden-literals.ts";
import { allWithoutProfile } from "../../intent/services/hidden-parameters.ts";
import { readFiles } from "../../base/stored/read-files.ts";
import { redactRefusal } from "./refusal-texts.ts";
import { isResource } from "../../../services/inputs/stored-text.ts";

export async function redactedRefusal(
  context: ServerContext,
  submission: SubmissionDocument,
  error: RefusedError,
): Promise<RefusedError> {
  return redactRefusal(error, textRedactor(await submittedSecrets(context, submission)));
}

/** Targets and versions may be what is wrong, so all devices and all versions count. */
async function submittedSecrets(context: ServerContext, { files, refresh }: SubmissionDocument): Promise<unknown> {
  const { store } = context;
  const read = await readFiles(context.caches, files);
  const { definitions = [], instances = [] } = read.kind === "ok" ? read.value : {};
  // A newer put may take the place of a file's document.
  const refreshed = new Set(refresh ?? instances.flatMap(({ name, renamedFrom }) => [name, renamedFrom?.name]));
  const stored = (await store.services())
    .filter((service) => refreshed.has(service.name) && (refresh !== undefined || !isResource(service)))
    .map(({ definition, parameters }) => ({ definition, parametersJson: JSON.parse(parameters) as unknown }));
  const given = instances.filter(({ ownDefinition }) => ownDefinition === undefined);
  const textsOf = await definitionTexts(store, definitions);
  const devices = await store.devices();
  const used = grouped([...given, ...stored], ({ definition }) => definition.name);
  const all = await textsOf([...used.keys(), ...definitions.map(({ name }) => name)]);
  if (all.length + used.size === 0) return [];
  const secrets: unknown[] = [await withSecretTest(context, (test) => literalSecrets(all, test))];
  for (const [name, users] of used) {
    const texts = await textsOf([name]);
    const names = await secretTest(context, devices)
      .then((test) => [...secretParameters(texts, test)])
      .catch(allWithoutProfile);
    secrets.push(users.map(({ parametersJson }) => hideSecrets(parametersJson, names).secrets));
  }
  return secrets;
}
