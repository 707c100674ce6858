/** Effects and management access on the public module sets. */
import { existsSync } from "node:fs";
import { peerPath } from "../support/peer-folder.ts";
import { describePeer } from "../support/peer-suite.ts";
import { effectSuite } from "../support/resources/effect-suite.ts";
import { RESOURCE_MODULES } from "../support/resources/module-set.ts";

const missing = existsSync(peerPath("yang-sets", "pyang")) ? undefined : "run scripts/install-peers yang-sets";

for (const [family, set] of [
  ["openconfig", "openconfig"],
  ["iosxe", "ios-xe"],
] as const) {
  describePeer(`effects on ${family}`, missing, () => {
    const paths = [set, "ietf"].map((name) => peerPath("yang-sets", name));
    effectSuite({ family, paths, implement: RESOURCE_MODULES[family] });
  });
}
