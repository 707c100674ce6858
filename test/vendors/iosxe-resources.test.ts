import { existsSync } from "node:fs";
import { describe, test } from "vitest";
import { iosxeSuite } from "../support/resources/iosxe-suite.ts";
import { vendorPath } from "./recordings.ts";

for (const [release, folder] of [
  ["16.12", "16121"],
  ["17.15", "17151"],
] as const) {
  const path = vendorPath(`YangModels/yang/vendor/cisco/xe/${folder}`);
  describe(`existing configuration on IOS-XE ${release}`, () => {
    if (existsSync(path)) iosxeSuite(release, [path]);
    else test.skip("its modules are not in TENURE_VENDOR_DIR (see docs/simulator.md)", () => undefined);
  });
}
