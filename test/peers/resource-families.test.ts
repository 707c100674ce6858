/** Each model family on its module set for CI. */
import { describePeer } from "../support/peer-suite.ts";
import { CI_SETS, missingSet } from "../support/resources/ci-sets.ts";
import { editSuite } from "../support/resources/edits/edit-suite.ts";
import { familySuite } from "../support/resources/family-suite.ts";
import { policyLaws } from "../support/resources/laws/policy-laws.ts";
import { routeLaws } from "../support/resources/laws/route-laws.ts";
import { referenceLaws } from "../support/resources/laws/reference-laws.ts";
import { junosSuite } from "../support/resources/junos-suite.ts";
import { bgpLaws } from "../support/resources/laws/bgp-laws.ts";
import { aclLaws } from "../support/resources/laws/acl-laws.ts";
import { systemLaws } from "../support/resources/laws/system-laws.ts";
import { portLaws } from "../support/resources/laws/port-laws.ts";
import { srlinuxSuite } from "../support/resources/srlinux-suite.ts";

for (const set of CI_SETS) {
  describePeer(set.title, missingSet(set), () => {
    familySuite(set);
    policyLaws(set);
    routeLaws(set);
    referenceLaws(set);
    aclLaws(set);
    editSuite(set);
    bgpLaws(set);
    systemLaws(set);
    portLaws(set);
    if (set.family === "junos") junosSuite(set);
    if (set.family === "srlinux") srlinuxSuite(set);
  });
}
