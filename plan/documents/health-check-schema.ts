/** The stored form of a health check. */
import * as z from "zod/mini";
import { count, described, marker, optional, text, texts } from "./fields.ts";
import { MONITORED_KINDS } from "./monitored-kinds.ts";

/** Everything of this kind that is up before the change must be up after it. */
export const stayUpCheck = z.strictObject({
  kind: z.literal("stay-up"),
  of: z.enum(MONITORED_KINDS),
  /** Ids, in which `*` is a wildcard. Includes those that the plan removes or disables. */
  except: texts,
});

export const statusCheck = z.strictObject({
  kind: z.literal("status"),
  of: z.enum(MONITORED_KINDS),
  /** An interface name, a peer address, or `ADDRESS vrf NAME`. */
  id: text,
  state: z.enum(["up", "down"]),
});

/** Sessions that are established before the change keep a share of their accepted prefixes. */
export const prefixCheck = z.strictObject({
  kind: z.literal("prefixes"),
  percent: count,
  /** One session, spelled as in a status check. Absent: all but those in `except`. */
  id: optional(text),
  except: texts,
});

/** At least one echo request from the device gets a reply. */
export const pingCheck = z.strictObject({
  kind: z.literal("ping"),
  address: text,
  vrf: optional(text),
  source: optional(text),
});

export const pathCheck = z.strictObject({
  kind: z.literal("path"),
  path: text,
  /** CEL. */
  condition: text,
});

export const checkTiming = z.strictObject({
  /** From the last write to the first read. */
  delaySeconds: count,
  /** From the first read until a failure is final. */
  settleSeconds: count,
  /** From the last write until a check that passed before it may end. Absent in plans of earlier versions. */
  holdSeconds: optional(count),
});

const common = { ...checkTiming.shape, service: optional(text) };

export const healthCheck = z.discriminatedUnion("kind", [
  z.extend(stayUpCheck, common),
  z.extend(statusCheck, common),
  z.extend(prefixCheck, common),
  z.extend(pingCheck, common),
  z.extend(pathCheck, common),
]);

/** For a routing table that is too large to list, or that a platform only counts. */
export const countTerms = {
  prefixes: optional(texts, "They must keep their route, even in a table that is too large to list."),
  tolerance: optional(count, "The percentage by which a count may fall. Default: 5."),
};

export const countsOnly = optional(marker, "The device reports counts of routes and prefixes, but not the prefixes.");

export const subjects = z.strictObject({ interfaces: texts, sessions: texts });

/** A name in these lists is that of a table, a session or a port, or `*`. */
export const reach = z.strictObject({
  ports: described(texts, "The ports that the change touches."),
  cuts: described(texts, "The sessions and adjacencies that it could cut without a sign before their timers end."),
  filters: described(texts, "The sessions whose routes it could reject, in a way that is not predicted."),
  policies: optional(texts, "The sessions whose inbound policy it changes."),
  severs: described(texts, "The sessions over the ports that it takes down."),
  announces: optional(texts, "The prefixes that it originates in BGP."),
  opens: optional(texts, "The sessions whose outbound policy it opens for ranges that the review lists."),
  removesVrfs: optional(texts, "The VRFs that it removes, with their routes."),
  movesOverlay: optional(marker, "It removes a member of a VPN or EVPN, so the counts of those routes may fall."),
  stubsArea: optional(
    marker,
    "It makes an OSPF area a stub or an NSSA, in which a default route replaces other routes.",
  ),
  movesRoutes: optional(marker, "Routes may change, so the tables need time to settle."),
  isInBand: optional(
    marker,
    "Tenure reaches the device through its routed ports, or the change touches management access.",
  ),
});

/** The comparison of a device's state tables before and after the change. */
export const stateTerms = z.strictObject({
  onLoss: z.enum(["undo", "report"]),
  isDefault: optional(
    marker,
    "Nobody asked for it by name, so a table that is unreadable before the write stops nothing.",
  ),
  noTables: optional(marker, "The device has no supported state model, so it is not checked."),
  reach: optional(
    reach,
    "What the change could harm. Absent for an inert change, and in plans of releases up to 0.30.",
  ),
  isDrain: optional(marker, "The change is a drain, which is meant to end the sessions over its ports."),
  fixedHold: optional(marker, "The request gives the hold time, so the check does not wait for evidence."),
  /** Tables and rows that may change. `*` is a wildcard. */
  except: texts,
  /** Further devices that are compared, and not written to. */
  witnesses: z.array(z.strictObject({ device: text, name: text, countsOnly })),
  countsOnly,
  ...countTerms,
  ...checkTiming.shape,
});
