/**
 * A new external peer needs an import and an export policy (RFC 8212), and must not be sent the whole routing table,
 * unless its document says that all routes pass.
 */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { grouped } from "../../model/grouped.ts";
import type { Found } from "../../resources/family.ts";
import {
  DIRECTIONS,
  OTHER_PROTOCOLS,
  PEER_KINDS,
  type RouteFilter,
  isExternalPeer,
} from "../../resources/kinds/bgp.ts";
import type { ConfigView } from "../../resources/mapping/mapping.ts";
import { isAddedPolicy } from "../../resources/mapping/policy-chain.ts";
import { type Reading, readResources, subjectKey, subjectOf } from "../../resources/read-resources.ts";
import type { StatusSubject } from "../../resources/status.ts";
import type { DesiredState } from "../desired-state.ts";
import { resourcesOn } from "../instance-details.ts";
import type { DeviceChange } from "../ownership/apply-changes.ts";
import type { DeviceDraft } from "../ownership/draft/device-draft.ts";
import { SubmissionView } from "./desired-view.ts";
import { draftView } from "./draft-view.ts";
import type { ResourceEdit } from "./resource-edit.ts";
import { resourceError } from "./resource-yields.ts";

export type PeerDiagnosticCode = "unfiltered-peer";

export const UNFILTERED_PEER: PeerDiagnosticCode = "unfiltered-peer";

/** An edit of these can make a peer external: by the local AS, the AS of its group, or its own AS or group. */
const BGP_KINDS: ReadonlySet<string> = new Set(["BGP", "BGPGroup", ...PEER_KINDS]);

interface Session extends Found {
  readonly subject: StatusSubject;
}

interface Peer {
  readonly subject: StatusSubject;
  /** Its filters that lack a policy. */
  readonly open: readonly RouteFilter<string>[];
  readonly allRoutes: boolean;
}

/** Needs a draft with the changes applied, because a policy may come from a group or from another document. */
export function unfilteredPeers(
  draft: DeviceDraft,
  changes: readonly DeviceChange[],
  services: DesiredState["services"],
  guarded: ReadonlySet<string> = new Set(),
): readonly Diagnostic[] {
  const edits = changes
    .flatMap((change) => (guarded.has(change.service) ? change.edits : []))
    .filter(({ resource }) => BGP_KINDS.has(resource.rule.kind));
  const [first] = edits;
  if (first === undefined) return [];
  const { schema, base } = draft;
  const read = (desired: ConfigView): ReadonlyMap<string, readonly Session[]> =>
    sessionsOf(readResources("BGPPeer", first.family, { schema, desired, bridgeIds: first.bridgeIds }));
  const unfiltered = [...read(draftView(draft))].filter(
    ([, sessions]) => openFilters(sessions).length > 0 || sessions.some(mayLeak),
  );
  if (unfiltered.length === 0) return [];
  const before = read(new SubmissionView(schema, base));
  const others = edits.filter((each) => !isPeerEdit(each));
  const byPeer = grouped(edits.filter(isPeerEdit), ({ resource }) => keyOf(resource.summary));
  const stated = new Set(peersWithAllRoutes(base.device, changes, services).map(keyOf));
  return unfiltered.flatMap(([key, sessions]) => {
    const own = byPeer.get(key) ?? [];
    const earlier = before.get(key);
    const isNew = earlier === undefined ? own.some(createsPeer) : !earlier.some(isExternalPeer);
    const subject = sessions[0]?.subject;
    const cause = own[0] ?? others.find(({ resource }) => resource.summary.vrf === subject?.vrf) ?? others[0];
    if (!isNew || subject === undefined || cause === undefined) return [];
    const allRoutes = stated.has(key);
    const leaks = !allRoutes && sessions.some((each) => mayLeak(each) && each.session?.exportsWholeTable?.() === true);
    return [
      ...refusalOf(cause, { subject, open: openFilters(sessions), allRoutes }),
      ...(leaks ? [leakRefusal(cause, subject)] : []),
    ];
  });
}

/** Only a peer without an export guard has foreign protocols. */
function mayLeak(peer: Session): boolean {
  const hasUnicast = (peer.filters ?? []).length > 0;
  return hasUnicast && isExternalPeer(peer) && peer.session?.foreignProtocols?.includes(OTHER_PROTOCOLS) === true;
}

function leakRefusal({ resource }: ResourceEdit, { name }: StatusSubject): Diagnostic {
  const message = `the export policy of the new external peer ${name} accepts the whole routing table, including ${OTHER_PROTOCOLS} routes`;
  const remedy = "limit the policy, for example to protocol: bgp, or add allRoutes: true to the peer's document";
  return {
    ...resourceError(resource, { reason: "InvalidArgument", field: "", message }),
    code: UNFILTERED_PEER,
    remedy,
  };
}

function peersWithAllRoutes(
  device: string,
  changes: readonly DeviceChange[],
  services: DesiredState["services"],
): readonly StatusSubject[] {
  const next = new Map(changes.map(({ service, resources }) => [service, resources.after]));
  const stored = [...services.values()].flatMap(({ name, details }) =>
    next.has(name) ? [] : resourcesOn(details, device),
  );
  return [...stored, ...[...next.values()].flat()].filter(({ allRoutes }) => allRoutes);
}

function isPeerEdit({ resource }: ResourceEdit): boolean {
  return PEER_KINDS.has(resource.rule.kind);
}

function createsPeer({ before, predecessors }: ResourceEdit): boolean {
  return before.spec === undefined && before.reason === undefined && predecessors.length === 0;
}

/** A dynamic peer may be named by an interface. */
function keyOf(subject: StatusSubject): string {
  return subjectKey("Interface", subject);
}

function sessionsOf({ found, unread }: Reading): ReadonlyMap<string, readonly Session[]> {
  const stated = [...found.values()].map((each) => ({ ...each, subject: subjectOf("BGPPeer", each.spec) }));
  return grouped<Session>([...stated, ...unread.flatMap((each) => each.sessions?.() ?? [])], ({ subject }) =>
    keyOf(subject),
  );
}

function openFilters(sessions: readonly Session[]): readonly RouteFilter<string>[] {
  return sessions
    .filter(isExternalPeer)
    .flatMap(({ filters = [], session }) => [...filters, ...(session?.otherFamilies ?? [])])
    .filter(lacksPolicy);
}

/** The policies that a mapping adds filter nothing. An `unknown` result comes from a filter of another form. */
function lacksPolicy({ policies, otherwise }: RouteFilter<string>): boolean {
  return policies.length === 0 ? otherwise !== "unknown" : policies.every(isAddedPolicy);
}

function refusalOf(cause: ResourceEdit, { subject, open, allRoutes }: Peer): readonly Diagnostic[] {
  const closed = open.filter(({ policies, otherwise }) => policies.length === 0 && otherwise === "reject");
  const missing = allRoutes ? closed : open;
  const fields = DIRECTIONS.filter((each) => missing.some(({ direction }) => direction === each))
    .map((direction) => `${direction}Policy`)
    .join(" and ");
  if (fields === "") return [];
  const problem = allRoutes
    ? `allRoutes cannot apply, because the device passes no routes without ${fields}`
    : `a new external peer needs ${fields} (RFC 8212)`;
  const message = isPeerEdit(cause) ? problem : `peer ${subject.name} becomes external; ${problem}`;
  const place = isPeerEdit(cause) ? "beside spec" : "to the peer's document";
  const alternative = closed.length > 0 ? "" : `, or add allRoutes: true ${place} if all routes are to pass`;
  const error = resourceError(cause.resource, { reason: "InvalidArgument", field: "", message });
  return [{ ...error, code: UNFILTERED_PEER, remedy: `give the peer or its group ${fields}${alternative}` }];
}
