/** The seeded property of the pull on each model family. */
import { describePeer } from "../support/peer-suite.ts";
import { familyPullLaw } from "../support/pull/pull-law.ts";
import { CI_SETS, missingSet } from "../support/resources/ci-sets.ts";

for (const set of CI_SETS) describePeer(set.title, missingSet(set), () => familyPullLaw(set));
