/** Policies, BGP groups, IS-IS and EVPN of each model family, on its module set for CI. */
import { describePeer } from "../support/peer-suite.ts";
import { CI_SETS, missingSet } from "../support/resources/ci-sets.ts";
import { fabricSuite } from "../support/resources/fabric-suite.ts";

for (const set of CI_SETS)
  describePeer(set.title, missingSet(set), () => {
    fabricSuite(set);
  });
