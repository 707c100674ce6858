/** An agent's replies go to a model, so they also omit the secrets that are stored in clear text. */
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { localName } from "../../../model/path.ts";
import { isSecretName } from "../../../plan/device/secrets/possible-secrets.ts";
import { documentsOf } from "../../../services/instance-details.ts";
import type { InstanceContent } from "../../../services/ownership/instance-differences.ts";
import { clearSecrets, withoutSecrets } from "../../../services/review/clear-secrets.ts";
import type { SecretTest } from "../../../plan/device/secrets/secret-walk.ts";
import { hideSecrets, mapScalars } from "../../../services/review/parameter-secrets.ts";
import { member } from "../../../services/review/stored-json.ts";
import { entriesOf } from "../../../services/discovery/document-text.ts";
import type { CacheKind } from "../../base/caches.ts";
import { readHeader, readSection } from "../../base/stored/plan-document.ts";
import { revisionBody, unlessPruned } from "../../base/stored/stored-plan.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { withSecretTest } from "../../intent/services/hidden-literals.ts";
import { hiddenParameters } from "../../intent/services/hidden-parameters.ts";

/** The parameters of the route. */
export interface Subject {
  readonly plan?: string;
  readonly service?: string;
}

const PLAN_SECRETS: CacheKind<readonly string[]> = {
  name: "plan-secrets",
  bytes: (secrets) => 200 + 2 * secrets.join().length,
};

/** Titles, rows and warnings are sentences, so their secrets are looked up in the plan or service that they describe. */
export async function redactedReply(context: ServerContext, reply: unknown, subject: Subject): Promise<unknown> {
  const { store, caches } = context;
  const secrets = [await secretsIn(context, reply)];
  const shown = subject.plan ?? member(member(reply, "plan"), "plan");
  for (const id of new Set(planIds([subject, reply]))) {
    const plan = (await store.plan(id))?.plan;
    if (plan === undefined) continue;
    // A title quotes at most the first section.
    const sections = id === shown ? Infinity : 1;
    const read = caches.load(PLAN_SECRETS, `${id}/${sections}`, () => planSecrets(context, plan, sections));
    secrets.push((await unlessPruned(read)) ?? []);
  }
  const service = subject.service === undefined ? undefined : await store.service(subject.service);
  if (service !== undefined) secrets.push(await parameterSecrets(context, [[service, JSON.parse(service.parameters)]]));
  return withoutSecrets(reply, secrets.flat());
}

function planIds(json: unknown): readonly string[] {
  return entriesOf(json).flatMap(([name, each]) =>
    name === "plan" && typeof each === "string" ? each : planIds(each),
  );
}

function secretsIn(context: ServerContext, json: unknown): Promise<readonly string[]> {
  return withSecretTest(context, (hasRule) => {
    const known = new Map<string, boolean>();
    const isSecret: SecretTest = (steps) =>
      getOrCreate(known, steps.join("/"), () => isSecretName(steps.map(localName)) || hasRule(steps));
    return clearSecrets(json, isSecret);
  });
}

async function planSecrets(context: ServerContext, plan: PlanRecord, sections: number): Promise<readonly string[]> {
  const { store } = context;
  const header = await readHeader(store, plan.digest);
  const documents: unknown[] = [header];
  for (const digest of Object.values(header.sections).slice(0, sections))
    documents.push(await readSection(store, digest));
  const instances = new Map(header.instances?.map((each) => [each.service, each]));
  const writes = instances.size === 0 ? [] : ((await unlessPruned(revisionBody(store, plan.body)))?.services ?? []);
  const uses: Use[] = [];
  for (const write of writes) {
    const { before, after } = instances.get(write.name) ?? {};
    const renamedFrom = write.kind === "put" ? write.renamedFrom : undefined;
    const stored = before && (await store.service(renamedFrom ?? write.name));
    if (stored !== undefined) uses.push([stored, before?.parameters]);
    if (write.kind === "put") uses.push([write, [before?.parameters, after?.parameters]]);
  }
  return [...(await secretsIn(context, documents)), ...(await parameterSecrets(context, uses))];
}

type Use = readonly [instance: InstanceContent, parameters: unknown];

async function parameterSecrets(context: ServerContext, uses: readonly Use[]): Promise<readonly string[]> {
  const hidden = await hiddenParameters(context);
  const found: string[] = [];
  for (const [instance, parameters] of uses) {
    const { secrets } = hideSecrets(parameters, await hidden(documentsOf(instance), instance.targets));
    mapScalars(secrets, (value) => typeof value === "string" && found.push(value));
  }
  return found;
}
