/** Members of a resource's `value` that its spec does not have, because no document sets them. */
import { z } from "zod";
import type { Found, ModelFamily, UnstatedSession } from "../../resources/family.ts";
import {
  type BgpSpec,
  DIFFERENT_POLICIES,
  NESTED_TEMPLATES,
  type PeerDocument,
  type RouteFilter,
  isExternalPeer,
} from "../../resources/kinds/bgp.ts";
import { type Reading, subjectOf } from "../../resources/read-resources.ts";
import type { UnreadFields } from "./subject.ts";
import { type InterfaceSpec, anycastAddresses } from "../../resources/kinds/interface.ts";
import { valuesAt } from "../../resources/lists.ts";
import { allOf } from "../../resources/kinds/fields.ts";
import { isSameSpec } from "../../resources/mapping/whole-objects.ts";

interface Derived {
  readonly fields?: object;
  /** Derived fields, or those of the spec, that are not known for this resource. */
  readonly unread?: UnreadFields;
}

interface DerivedFields {
  readonly schema: z.ZodType;
  /** `read` gives the device's resources of another kind. */
  readonly of: (read: (kind: string) => Reading, family: ModelFamily) => (found: Found) => Derived;
}

function withoutPolicy(filters: readonly RouteFilter<string>[]): RouteFilter<string>[] {
  return filters.filter(({ policies }) => policies.length === 0);
}

function filterName({ family, direction }: RouteFilter<string>): string {
  return `${family} ${direction}`;
}

function peerFields(found: Found | UnstatedSession): Derived {
  const { filters = [], session } = found;
  const localAs = session?.localAs;
  const fields = {
    localAs,
    external: isExternalPeer(found),
    dynamic: "isDynamic" in found && found.isDynamic,
    withoutPolicy: withoutPolicy([...filters, ...(session?.otherFamilies ?? [])]).map(filterName),
  };
  const noAs = "its BGP process has no AS number";
  return {
    fields,
    unread: { ...(localAs === undefined && { localAs: noAs, external: noAs }), ...unreadPolicies(found) },
  };
}

function unreadPolicies({ spec, filters = [], allFilters = [], session }: Found): UnreadFields {
  const unread: Record<string, string> = {};
  const others = session?.otherFamilies ?? [];
  const missing = withoutPolicy([...filters, ...others]);
  // A direction that lacks a policy anyway is a known violation.
  const possible = withoutPolicy(session?.possibleFamilies ?? []).find(({ direction }) =>
    missing.every((each) => each.direction !== direction),
  );
  if (possible !== undefined)
    unread["withoutPolicy"] = `${filterName(possible)} has no policy, and the family may be active`;
  for (const { direction, policies, hasExpression, mayInherit } of [...allFilters, ...others]) {
    const field = `${direction}Policy` as const;
    if (mayInherit) Object.assign(unread, { [field]: NESTED_TEMPLATES, withoutPolicy: NESTED_TEMPLATES });
    else if (hasExpression) unread[field] = "the peer has a policy expression";
    else if (!isSameSpec(policies, allOf((spec as PeerDocument)[field]))) unread[field] = DIFFERENT_POLICIES;
  }
  return unread;
}

const peer: DerivedFields = {
  schema: z.object({
    localAs: z.int().optional(),
    external: z.boolean(),
    dynamic: z.boolean(),
    withoutPolicy: z.array(z.string()),
  }),
  of: () => peerFields,
};

/** Where export policies see the whole routing table, they can redistribute too. */
const bgp: DerivedFields = {
  schema: z.object({}),
  of(read, { exportsRoutingTable }) {
    if (exportsRoutingTable !== true) return () => ({});
    const { found: known, unread } = read("BGPPeer");
    const leaking = [...known.values()].filter(({ session }) => session?.foreignProtocols?.[0]);
    const peers = [...leaking.map(({ spec }) => subjectOf("BGPPeer", spec)), ...unread];
    return ({ spec }) => {
      const found = peers.find(({ vrf }) => vrf === (spec as BgpSpec).vrf);
      return found ? { unread: { redistribute: `the export policy of ${found.name} may redistribute too` } } : {};
    };
  },
};

/** Empty where the family reads no anycast gateway, so that a rule on duplicate addresses works on every device. */
const port: DerivedFields = {
  schema: z.object({ anycastAddresses: z.array(z.string()) }),
  of:
    () =>
    ({ spec }) => ({ fields: { anycastAddresses: anycastAddresses(spec as InterfaceSpec) } }),
};

/** A rule must not take the absence of these fields for the default. */
const route: DerivedFields = {
  schema: z.object({}),
  of:
    () =>
    ({ spec }) => ({
      fields: {},
      unread: valuesAt(spec, "nextHops.preference").length > 0 ? { preference: "a next hop has its own" } : {},
    }),
};

const acl: DerivedFields = {
  schema: z.object({}),
  of:
    () =>
    ({ spec }) => {
      const listed = ["entries.source", "entries.destination"].filter(
        (field) => valuesAt(spec, `${field}PrefixList`).length > 0,
      );
      return {
        fields: {},
        unread: Object.fromEntries(listed.map((field) => [field, "an entry matches a prefix list"])),
      };
    },
};

export const DERIVED_FIELDS: ReadonlyMap<string, DerivedFields> = new Map([
  ["Interface", port],
  ["ACL", acl],
  ["StaticRoute", route],
  ["BGP", bgp],
  ["BGPPeer", peer],
]);
