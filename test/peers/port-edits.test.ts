/** The edit of ports on the published modules of OpenConfig and IOS-XE. */
import { describePeer } from "../support/peer-suite.ts";
import { portEditSuite } from "../support/ports/edit-suite.ts";
import { ciSet, missingSet } from "../support/resources/ci-sets.ts";
import { ResourceLab } from "../support/resources/lab.ts";
import { compileSet } from "../support/resources/module-set.ts";

for (const family of ["openconfig", "iosxe"] as const) {
  const set = ciSet(family);
  describePeer(set.title, missingSet(set), () =>
    portEditSuite(family, async () => new ResourceLab(await compileSet(set))),
  );
}
