/** Checks and prepares the namespace. A workflow that sets an unregistered search attribute hangs without an error. */
import { status } from "@grpc/grpc-js";
import { type Client, isGrpcServiceError } from "@temporalio/client";
import proto from "@temporalio/proto";
import { SEARCH_ATTRIBUTES } from "../../contract/temporal/task-queue.ts";
import { TemporalServerError } from "./temporal-server-error.ts";

/** IndexedValueType of Temporal's API. */
const VALUE_TYPES = { Keyword: 2, KeywordList: 7 } as const;
const RETENTION_SECONDS = 30 * 86_400;

type Attribute = readonly [name: string, type: keyof typeof VALUE_TYPES];

export async function checkNamespace(client: Client): Promise<void> {
  const { namespace } = client.options;
  if (!(await namespaceExists(client))) {
    throw new TemporalServerError(
      "namespace-missing",
      `Temporal namespace ${namespace} does not exist. Correct TEMPORAL_NAMESPACE, or run: tenure temporal setup`,
    );
  }
  const missing = await missingAttributes(client);
  if (missing.length === 0) return;
  const flags = missing.map(([name, type]) => `--name ${name} --type ${type}`).join(" ");
  throw new TemporalServerError(
    "search-attributes-missing",
    `Temporal namespace ${namespace} lacks search attributes. Register them with one of:\n  tenure temporal setup\n` +
      `  temporal operator search-attribute create --namespace ${namespace} ${flags}`,
  );
}

/** Returns false if it existed. */
export async function createNamespace(client: Client): Promise<boolean> {
  if (await namespaceExists(client)) return false;
  await client.workflowService.registerNamespace({
    namespace: client.options.namespace,
    workflowExecutionRetentionPeriod: proto.google.protobuf.Duration.fromObject({ seconds: RETENTION_SECONDS }),
  });
  return true;
}

/** Returns the names of those that were missing. */
export async function registerAttributes(client: Client): Promise<readonly string[]> {
  const missing = await missingAttributes(client);
  if (missing.length === 0) return [];
  await client.connection.operatorService.addSearchAttributes({
    namespace: client.options.namespace,
    searchAttributes: Object.fromEntries(missing.map(([name, type]) => [name, VALUE_TYPES[type]])),
  });
  return missing.map(([name]) => name);
}

/** Asks by a query, which also waits out the server's cache and needs no operator permission. */
export async function unusableAttributes(client: Client): Promise<readonly Attribute[]> {
  const { namespace } = client.options;
  const unusable: Attribute[] = [];
  for (const [name, type] of Object.entries(SEARCH_ATTRIBUTES)) {
    const query = client.workflowService.countWorkflowExecutions({ namespace, query: `${name} = "none"` });
    if ((await unless([status.INVALID_ARGUMENT], query)) === undefined) unusable.push([name, type]);
  }
  return unusable;
}

async function namespaceExists({ workflowService, options: { namespace } }: Client): Promise<boolean> {
  return (await unless([status.NOT_FOUND], workflowService.describeNamespace({ namespace }))) !== undefined;
}

async function missingAttributes(client: Client): Promise<readonly Attribute[]> {
  const { namespace } = client.options;
  const listed = await unless(
    [status.PERMISSION_DENIED, status.UNIMPLEMENTED],
    client.connection.operatorService.listSearchAttributes({ namespace }),
  );
  if (listed === undefined) return unusableAttributes(client);
  return Object.entries(SEARCH_ATTRIBUTES).filter(([name, type]) => {
    const found: number | undefined = listed.customAttributes[name];
    if (found === undefined || found === VALUE_TYPES[type]) return found === undefined;
    throw new TemporalServerError(
      "search-attribute-type",
      `Search attribute ${name} of namespace ${namespace} must have type ${type}. Remove it, then run: tenure temporal setup`,
    );
  });
}

/** Undefined if the call fails with one of the codes. */
async function unless<T>(codes: readonly status[], call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    if (isGrpcServiceError(error) && codes.includes(error.code)) return undefined;
    throw error;
  }
}
