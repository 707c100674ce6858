/** Hides the secrets that are stored in clear text. An agent's replies go to a model, so they omit more. */
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import { REDACTED } from "../../../model/redacted.ts";
import { documentsOf } from "../../../services/instance-details.ts";
import type { InstanceContent } from "../../../services/ownership/instance-differences.ts";
import { withoutSecrets } from "../../../services/review/clear-secrets.ts";
import { hideNamed, hideSecrets, mapScalars } from "../../../services/review/parameter-secrets.ts";
import { member } from "../../../services/review/stored-json.ts";
import { entriesOf } from "../../../services/discovery/document-text.ts";
import type { CacheKind } from "../../base/caches.ts";
import { readHeader, readSection } from "../../base/stored/plan-document.ts";
import { revisionBody, unlessPruned } from "../../base/stored/stored-plan.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { storedSecretsIn, suspectedSecretsIn } from "../../intent/services/hidden-literals.ts";
import { hadClearSecrets } from "../../inventory/secrets/exposed-secrets.ts";
import {
  type HiddenParameters,
  hiddenParameters,
  redactedParameters,
} from "../../intent/services/hidden-parameters.ts";

/** The parameters of the route. */
export interface Subject {
  /** Its pattern. */
  readonly route?: string | undefined;
  readonly plan?: string;
  readonly service?: string;
}

const PLAN_SECRETS: CacheKind<readonly string[]> = {
  name: "plan-secrets",
  bytes: (secrets) => 200 + 2 * secrets.join().length,
};

export async function shownReply(
  context: ServerContext,
  isAgent: boolean,
  reply: unknown,
  subject: Subject,
): Promise<unknown> {
  if (isAgent) return redactedReply(context, reply, subject);
  return (await hadClearSecrets(context)) ? withoutStoredSecrets(context, reply, subject) : reply;
}

/** Titles, rows and warnings are sentences, so their secrets are looked up in the plan or service that they describe. */
export async function redactedReply(context: ServerContext, reply: unknown, subject: Subject): Promise<unknown> {
  const { store, caches } = context;
  const secrets = [await suspectedSecretsIn(context, reply)];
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

/** Their replies quote the values of data nodes, from any revision. */
const QUOTING_ROUTES = /^\/v1\/(?:diff$|services|plans\/:plan|devices\/:device\/(?:blame|history|tree|impact)$)/u;

/** Without the values that were stored before a secret rule covered them. Any reply may have the title of a plan. */
async function withoutStoredSecrets(context: ServerContext, reply: unknown, subject: Subject): Promise<unknown> {
  const ofPlan = async (id: string, sections: number): Promise<readonly string[]> => {
    const plan = (await context.store.plan(id))?.plan;
    const read =
      plan &&
      context.caches.load(PLAN_SECRETS, `${id}/${sections}/stored`, () => planSecrets(context, plan, sections, STORED));
    return (read && (await unlessPruned(read))) ?? [];
  };
  const inTitles: (readonly string[])[] = [];
  for (const id of new Set(planIds(reply))) inTitles.push(await ofPlan(id, 1));
  const titled = withoutSecrets(reply, inTitles.flat(), (name) => name === "title" || name === "why");
  if (!QUOTING_ROUTES.test(subject.route ?? "")) return titled;
  const own = subject.plan === undefined ? [] : await ofPlan(subject.plan, Infinity);
  return withoutSecrets(titled, [...(await storedSecretsIn(context, reply)), ...own]);
}

function planIds(json: unknown): readonly string[] {
  return entriesOf(json).flatMap(([name, each]) =>
    name === "plan" && typeof each === "string" ? each : planIds(each),
  );
}

/** How secrets are found in data nodes and in parameters. */
interface Finders {
  readonly inNodes: typeof suspectedSecretsIn;
  readonly inParameters: (context: ServerContext, uses: readonly Use[]) => Promise<readonly string[]>;
}

const SUSPECTED: Finders = { inNodes: suspectedSecretsIn, inParameters: parameterSecrets };
const STORED: Finders = {
  inNodes: storedSecretsIn,
  inParameters: async (context, uses) => literalsOf(await redactedParameters(context, true), hideNamed, uses),
};

async function planSecrets(
  context: ServerContext,
  plan: PlanRecord,
  sections: number,
  { inNodes, inParameters } = SUSPECTED,
): Promise<readonly string[]> {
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
  return [...(await inNodes(context, documents)), ...(await inParameters(context, uses))];
}

type Use = readonly [instance: InstanceContent, parameters: unknown];

async function parameterSecrets(context: ServerContext, uses: readonly Use[]): Promise<readonly string[]> {
  return literalsOf(await hiddenParameters(context), hideSecrets, uses);
}

async function literalsOf(
  hidden: HiddenParameters,
  hide: typeof hideSecrets,
  uses: readonly Use[],
): Promise<readonly string[]> {
  const found: string[] = [];
  for (const [instance, parameters] of uses) {
    const { secrets } = hide(parameters, await hidden(documentsOf(instance), instance.targets));
    mapScalars(secrets, (value) => isDistinct(value) && found.push(String(value)));
  }
  return found;
}

/** A small number is too common a word to hide wherever it occurs, and `(redacted)` hides one already. */
function isDistinct(value: unknown): boolean {
  return typeof value === "number" ? value >= 100_000 : typeof value === "string" && value !== REDACTED;
}
