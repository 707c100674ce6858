import { existsSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { dataFromXmlText } from "../../codec/xml/data-from-xml-text.ts";
import { expectAdoption, iosxeSuite } from "../support/resources/iosxe-suite.ts";
import { ResourceLab } from "../support/resources/lab.ts";
import { RESOURCE_MODULES, compileSet } from "../support/resources/module-set.ts";
import { valueOf } from "../support/results.ts";
import { readConfiguration, vendorPath } from "./recordings.ts";

for (const [release, folder] of [
  ["16.12", "16121"],
  ["17.15", "17151"],
] as const) {
  const path = vendorPath(`YangModels/yang/vendor/cisco/xe/${folder}`);
  describe(`existing configuration on IOS-XE ${release}`, () => {
    if (existsSync(path)) iosxeSuite(release, [path]);
    else test.skip("its modules are not in TENURE_VENDOR_DIR (see docs/development/simulator.md)", () => undefined);
  });
}

const modules = vendorPath("YangModels/yang/vendor/cisco/xe/16121");
const reply =
  "scrapli/scrapligo@v1.3.3/driver/netconf/test-fixtures/golden/functional-getconfig-simple-cisco_iosxe-standard-out.txt";

test.skipIf(![modules, vendorPath(reply)].every((path) => existsSync(path)))(
  "putting what was read from a recorded IOS-XE 16.12 changes nothing",
  async () => {
    const schema = await compileSet({ paths: [modules], implement: RESOURCE_MODULES.iosxe });
    const xml = /<native.*<\/native>/su.exec(readConfiguration(reply))![0];
    const options = { source: "reply", unknown: "warn", nodes: "config", defaultsMode: "explicit" } as const;
    const lab = new ResourceLab(schema);
    lab.load(valueOf(dataFromXmlText(schema, xml, options)));
    // Ten interfaces, two users and LLDP.
    expect(await expectAdoption(lab)).toBe(13);
    expect(lab.read("ACL").unread).toMatchObject([{ name: "meraki-fqdn-dns", reason: "it has no entries" }]);
  },
);
