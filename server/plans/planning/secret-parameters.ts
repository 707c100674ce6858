import { parseShortPath } from "../../../codec/path/short-path.ts";
import { secretNames } from "../../../services/compile/secret-parameters.ts";
import type { Rule } from "../../../services/documents/document-types.ts";
import { withRecordedNested } from "../../../services/nested/used-definitions.ts";
import type { InstanceContent } from "../../../services/ownership/instance-differences.ts";
import { orRefuse } from "../../changes/compile-context.ts";
import { definitionReader } from "../../changes/put-definitions.ts";
import type { ServerContext } from "../../server-context.ts";

/** Finds the names of the parameters of an instance that set a secret on any of its targets. */
export function secretParameters(
  context: ServerContext,
): (instance: InstanceContent | undefined) => Promise<ReadonlySet<string>> {
  const read = definitionReader(context.store);
  const known = new Map<string, ReadonlySet<string>>();
  const onDevice = async ({ definition, details }: InstanceContent, id: string): Promise<ReadonlySet<string>> => {
    const device = await context.store.device(id);
    if (device?.moduleSet === undefined) return new Set();
    const { document, name } = definition;
    const documents = details?.documents ?? [];
    const key = JSON.stringify([document, documents, device.moduleSet, device.chosenProfile ?? device.profile]);
    const cached = known.get(key);
    if (cached !== undefined) return cached;
    const schema = await context.schemaOf(device.moduleSet);
    const setsSecret = ({ path }: Rule): boolean => {
      const parsed = parseShortPath(schema, path, { keys: "as-written" });
      return parsed.kind === "ok" && parsed.value.schema !== undefined && context.isSecret(device, parsed.value.schema);
    };
    const root = await withRecordedNested({ definition: await read(document, name), document }, documents, read);
    const names = secretNames(orRefuse(root), setsSecret);
    known.set(key, names);
    return names;
  };
  return async (instance) => {
    const names = new Set<string>();
    if (instance === undefined) return names;
    for (const id of instance.targets) for (const name of await onDevice(instance, id)) names.add(name);
    return names;
  };
}
