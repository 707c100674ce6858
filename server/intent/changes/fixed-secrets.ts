/** The secrets of a new definition that compiling its instances would not find. */
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { type Diagnostic, sourceError } from "../../../model/diagnostic.ts";
import { localName } from "../../../model/path.ts";
import { isSecretName } from "../../../plan/device/secrets/possible-secrets.ts";
import type { PreparedInstance } from "../../../services/compile/prepare-instances.ts";
import type { DefinitionWrite } from "../../../services/desired-state.ts";
import type { DefinitionDocument } from "../../../services/documents/document-types.ts";
import { definitionsIn } from "../../../services/nested/parts.ts";
import { fixedSecrets } from "../../../services/review/document-secrets.ts";
import { UnknownProfileError } from "../../base/profile-of.ts";
import { type CompileContext, refusal } from "../../inventory/compile-context.ts";
import { secretTest } from "../services/secret-test.ts";

/** Nothing, or a key id or a length, as in `key 1`. */
const NO_SECRET = /^['"]?\d{0,3}['"]?$/u;

interface NewDefinitions {
  readonly definitions: readonly DefinitionDocument[];
  readonly writes: readonly DefinitionWrite[];
  readonly records: readonly DeviceRecord[];
}

export async function refuseFixedSecrets(
  context: CompileContext,
  { definitions, writes, records }: NewDefinitions,
  prepared: readonly PreparedInstance[],
): Promise<void> {
  const written = new Set(writes.map(({ name }) => name));
  const templates = definitions.filter(({ name, rules }) => written.has(name) && rules.length > 0);
  if (templates.length === 0) return;
  const devices = records.filter((each) => hasProfile(context, each));
  const isSecret = await secretTest(context, devices);
  const isKnown = await secretTest({ schemaOf: context.schemaOf, isSecret: () => true }, devices);
  // Without an instance, no dialect reads a line, and no device may have the module.
  const maybeSecret = (steps: readonly string[], text: string): boolean =>
    isKnown(steps) ? isSecret(steps) : isSecretName(steps.map(localName)) && !NO_SECRET.test(text);
  const compiled = new Set(prepared.flatMap((each) => definitionsIn(each).map(({ definition }) => definition.name)));
  const errors = templates.flatMap(({ name, json, position }) => {
    const { rules, defaults } = fixedSecrets(json, compiled.has(name) ? isSecret : maybeSecret);
    return [...(compiled.has(name) ? [] : rules), ...defaults].map(
      (field): Diagnostic => ({
        ...sourceError(
          "rule-secret-literal",
          `${field} of definition ${name} is a secret; a literal is refused`,
          position,
        ),
        expected: compiled.has(name)
          ? "{ secretRef: env:NAME }"
          : "{ secretRef: env:NAME }, or, if it is no secret, a service in the same put",
      }),
    );
  });
  if (errors.length > 0) throw refusal(errors);
}

/** A device whose profile is missing must not block the puts for others. */
function hasProfile(context: CompileContext, device: DeviceRecord): boolean {
  try {
    context.profileOf?.(device);
    return true;
  } catch (error) {
    if (error instanceof UnknownProfileError) return false;
    throw error;
  }
}
