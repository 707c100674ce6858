/** The lock keys of thousands of services do not fit into a Temporal payload, so one key stands for them there. */
import type { ListStore } from "../../graph/documents/stored-list.ts";
import { readFormat } from "../../graph/documents/typed-documents.ts";
import type { RevisionBody } from "../../services/desired-state.ts";

const MAX_NAMED = 400;
const BODY_KEY = "services-of/";

/** `moreKeys` stand for all services of the revision body with this digest. */
export function namedServices(
  names: readonly string[],
  body: string,
): { readonly services: readonly string[]; readonly moreKeys?: readonly string[] } {
  return { services: names.slice(0, MAX_NAMED), ...(names.length > MAX_NAMED && { moreKeys: [BODY_KEY + body] }) };
}

export async function expandedKeys({ documents }: ListStore, keys: readonly string[]): Promise<readonly string[]> {
  const key = keys.find((each) => each.startsWith(BODY_KEY));
  if (key === undefined) return keys;
  const read = (digest: string): Promise<string> => documents.getText(digest);
  const { services, basis } = await readFormat<RevisionBody>(read, key.slice(BODY_KEY.length), "tenure-revision/1");
  const instances = [...services, ...basis.services].map(({ name }) => `instance/${name}`);
  return [...new Set([...keys.filter((each) => each !== key), ...instances])];
}
