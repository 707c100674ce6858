/** Members of a resource's `value` that its spec does not have, because no document sets them. */
import { z } from "zod";
import type { Found } from "../../resources/family.ts";
import type { BgpSpec, PeerSpec } from "../../resources/kinds/bgp.ts";
import type { Reading } from "../../resources/read-resources.ts";
import type { UnreadFields } from "./subject.ts";

interface Derived {
  readonly fields?: object;
  /** Derived fields, or those of the spec, that are not known for this resource. */
  readonly unread?: UnreadFields;
}

interface DerivedFields {
  readonly schema: z.ZodType;
  /** `read` gives the device's resources of another kind. */
  readonly of: (read: (kind: string) => Reading) => (found: Found) => Derived;
}

const peer: DerivedFields = {
  schema: z.object({ localAs: z.int().optional(), withoutPolicy: z.array(z.string()) }),
  of(read) {
    const processes = [...read("BGP").found.values()].map(({ spec }) => spec as BgpSpec);
    const asOf = (vrf: string | undefined): number | undefined => processes.find((each) => each.vrf === vrf)?.asn;
    return ({ spec, filters }) => ({
      fields: {
        localAs: asOf((spec as PeerSpec).vrf) ?? asOf(undefined),
        withoutPolicy: filters
          ?.filter(({ policies }) => policies.length === 0)
          .map(({ family, direction }) => `${family} ${direction}`),
      },
    });
  },
};

export const DERIVED_FIELDS: ReadonlyMap<string, DerivedFields> = new Map([["BGPPeer", peer]]);
