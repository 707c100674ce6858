/** Decides to which services the refusals of `guardedPut`, the default removal and `auth.secretRefs` apply, and records that with each. */
import type { KnownDefinition } from "../compile/prepare-instances.ts";
import type { ServiceState } from "../desired-state.ts";
import { hasLimitedText } from "../documents/limited-texts.ts";
import { type UsedDocument, documentsOf } from "../instance-details.ts";
import type { PutInstance } from "../ownership/propose.ts";
import { POOL_PREFIX } from "../pools/extent.ts";
import type { PutContext } from "./put-context.ts";

export function withMarks(context: PutContext, next: PutInstance): PutInstance {
  return withLimitMark(context, withGuardMark(context, withRemovalMark(context, next)));
}

/** The services of a put to which `auth.secretRefs` applies, because a browser wrote them or one of their templates. */
export function limitTest(context: PutContext): (service: string) => boolean {
  const { request, previous, nextInputs } = context;
  const submitted = new Map(request.instances.map(({ prepared }) => [prepared.instance.name, prepared]));
  return (service) => {
    const prepared = submitted.get(service);
    const stored = previous.get(service);
    const used = prepared === undefined ? stored && documentsOf(stored) : templatesOf(prepared);
    return isStillLimited(context, service) || hasLimitedText(used ?? [], nextInputs.definitions);
  };
}

/** The same for the service as it was last put. */
export function wasLimited({ nextInputs }: PutContext, service: ServiceState): boolean {
  return service.details?.limitsSecretRefs === true || hasLimitedText(documentsOf(service), nextInputs.definitions);
}

function templatesOf(top: KnownDefinition): readonly Pick<UsedDocument, "name" | "document">[] {
  const all = new Set([top]);
  for (const { nested = [] } of all) for (const each of nested) all.add(each);
  return [...all].map(({ definition, document }) => ({ name: definition.name, document }));
}

/** A browser wrote the stored service, and no trusted user's file replaces it in this put. */
function isStillLimited({ request, previous }: PutContext, service: string): boolean {
  if (previous.get(service)?.details?.limitsSecretRefs !== true) return false;
  const { refresh, isUnfiled } = request.submission;
  const hasTrustedFiles = request.limitsSecretRefs !== true && refresh === undefined && isUnfiled !== true;
  return !hasTrustedFiles || request.instances.every(({ written }) => written.name !== service);
}

function withLimitMark(context: PutContext, next: PutInstance): PutInstance {
  const { request, previous } = context;
  const stored = previous.get(next.name);
  const { refresh, isGuarded } = request.submission;
  const isBrowsers = request.limitsSecretRefs === true && isGuarded === true && refresh === undefined;
  const isWritten = isBrowsers && (stored === undefined || documentsText(next) !== documentsText(stored));
  const isLimited = isWritten || isStillLimited(context, next.name);
  return isLimited ? { ...next, details: { ...next.details, limitsSecretRefs: true } } : next;
}

/** No edit changes it, because the edit that takes a target away is a removal itself. A split copy has its original's. */
function withRemovalMark({ request, previous }: PutContext, next: PutInstance): PutInstance {
  const original = request.submission.unfiled?.find(({ name }) => name === next.name)?.splitFrom;
  const stored = previous.get(next.name) ?? previous.get(original ?? next.name);
  const keepsExisting = stored === undefined ? request.submission.isGuarded : stored.details?.keepsExisting;
  return keepsExisting ? { ...next, details: { ...next.details, keepsExisting } } : next;
}

/** The services that an earlier release stored keep their behaviour until their documents change. */
function withGuardMark({ request, previous }: PutContext, next: PutInstance): PutInstance {
  const stored = previous.get(next.name);
  const isUnchanged = stored !== undefined && documentsText(next) === documentsText(stored);
  const isGuarded = stored?.details?.isGuarded ?? (request.submission.isGuarded === true && !isUnchanged);
  return isGuarded ? { ...next, details: { ...next.details, isGuarded } } : next;
}

function documentsText({ definition, parameters, details }: PutInstance | ServiceState): string {
  const used = (details?.documents ?? []).flatMap(({ name, document }) =>
    name.startsWith(POOL_PREFIX) ? [] : document,
  );
  return JSON.stringify([definition.document, parameters, details?.inputs?.targets, used]);
}
