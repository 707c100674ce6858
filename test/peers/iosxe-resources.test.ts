import { existsSync } from "node:fs";
import { peerPath } from "../support/peer-folder.ts";
import { describePeer } from "../support/peer-suite.ts";
import { iosxeSuite } from "../support/resources/iosxe-suite.ts";

const paths = ["ios-xe", "ietf"].map((name) => peerPath("yang-sets", name));
const missing = paths.every((path) => existsSync(path)) ? undefined : "run scripts/install-peers yang-sets";

describePeer("existing configuration on IOS-XE 16.9", missing, () => {
  iosxeSuite("16.9", paths);
});
