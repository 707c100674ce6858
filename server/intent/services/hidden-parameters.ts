/** The secret parameters of services. Each finder is for one request. */
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { localName } from "../../../model/path.ts";
import { isSecretName } from "../../../plan/device/secrets/possible-secrets.ts";
import type { SecretTest } from "../../../plan/device/secrets/secret-walk.ts";
import { secretParameters } from "../../../services/review/document-secrets.ts";
import { UnknownProfileError } from "../../base/profile-of.ts";
import { formerSecretTest, secretTest, secretsKey } from "./secret-test.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { storedJson } from "./lifecycle/stored-instance.ts";
import { type HiddenSecrets, hideNamed } from "../../../services/review/parameter-secrets.ts";
import { documentsOf } from "../../../services/instance-details.ts";
import type { InstanceContent } from "../../../services/ownership/instance-differences.ts";

/** From the definitions that an instance uses, and the ids of its devices. */
export type HiddenParameters = (
  documents: readonly { readonly document: string }[],
  targets: readonly string[],
) => Promise<readonly string[]>;

/**
 * For replies that programs read: the parameters that a plan redacts, and those that their schema marks. If a profile is
 * missing, as after restoring an old backup, a reader who may export all services gets every parameter, and others none.
 */
export function redactedParameters(context: ServerContext, mayExport = false): Promise<HiddenParameters> {
  return parameterFinder(context, () => false, mayExport);
}

/** For the screen: also those that set a leaf which is only named like a secret. */
export function hiddenParameters(context: ServerContext): Promise<HiddenParameters> {
  return parameterFinder(context, (steps) => isSecretName(steps.map(localName)));
}

async function parameterFinder(
  context: ServerContext,
  isSuspect: SecretTest,
  mayExport = false,
): Promise<HiddenParameters> {
  const { store } = context;
  const devices = new Map((await store.devices()).map((device) => [device.id, device]));
  const wasKnown = await formerSecretTest(context);
  const find = async (digests: readonly string[], targets: readonly DeviceRecord[]): Promise<readonly string[]> => {
    // A diff still works without a definition's document, but any parameter may then be a secret.
    if ((await Promise.all(digests.map((digest) => store.documents.has(digest)))).includes(false)) return ["params"];
    const contents = await Promise.all(digests.map((digest) => storedJson(store.documents, digest)));
    // A service keeps its parameters when its selector no longer matches a device.
    const isKnown = await secretTest(context, targets.length > 0 ? targets : [...devices.values()]);
    const derived = secretParameters(contents, (steps) => isSuspect(steps) || isKnown(steps) || wasKnown(steps));
    return [...new Set([...derived, ...contents.flatMap(({ parameters }) => markedSecrets(parameters))])].sort();
  };
  const withoutProfile = (error: unknown): readonly string[] => allWithoutProfile(error).filter(() => !mayExport);
  const known = new Map<string, readonly string[]>();
  return async (documents, ids) => {
    const digests = [...new Set(documents.map(({ document }) => document))];
    const targets = ids.flatMap((id) => devices.get(id) ?? []);
    const key = JSON.stringify([digests, [...new Set(targets.map(secretsKey))]]);
    const names = known.get(key) ?? (await find(digests, targets).catch(withoutProfile));
    known.set(key, names);
    return names;
  };
}

export async function shownParameters(hidden: HiddenParameters, service: InstanceContent): Promise<HiddenSecrets> {
  return hideNamed(JSON.parse(service.parameters), await hidden(documentsOf(service), service.targets));
}

/** History stays readable without a device's profile, which says what its secrets are. */
export function allWithoutProfile(error: unknown): readonly string[] {
  if (error instanceof UnknownProfileError) return ["params"];
  throw error;
}

/** The properties that a schema marks with `writeOnly` or `format: password`. */
function markedSecrets(schema: unknown, name = "params"): readonly string[] {
  if (typeof schema !== "object" || schema === null) return [];
  return Object.entries(schema).flatMap(([keyword, value]: [string, unknown]) => {
    if ((keyword === "writeOnly" && value === true) || (keyword === "format" && value === "password")) return [name];
    if (!["properties", "$defs"].includes(keyword) || typeof value !== "object" || value === null)
      return markedSecrets(value, name);
    return Object.entries(value).flatMap(([property, each]) => markedSecrets(each, property));
  });
}
