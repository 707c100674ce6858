import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { factsOfRead } from "../../../activities/device/reported-facts.ts";
import { configChange } from "../../../providers/netconf/watch-config.ts";
import { parseXml } from "../../../codec/xml/read-xml.ts";
import { reply, scopeSchema, tolerant } from "../../support/scope-model.ts";

const PROFILES = join(import.meta.dirname, "../../../profiles");
const factsOf = (file) => parse(readFileSync(join(PROFILES, `${file}.yaml`), "utf8")).facts;
const tree = { schema: scopeSchema, roots: new Map() };

test.for([
  [
    "cisco/cisco-ios-cli",
    "! Last configuration change at 10:00:00 UTC Mon Jan 7 2030 by carol\r\n!\nversion 17.9\nlicense udi pid C9300-24T sn X\nrouter rip\n version 2\n",
    { user: "carol", change: "10:00:00 UTC Mon Jan 7 2030", release: "17.9", model: "C9300-24T" },
  ],
  ["cisco/cisco-ios-cli", "! No configuration change since last restart\n", {}],
  [
    "cisco/cisco-iosxr-cli",
    "!! IOS XR Configuration 7.9.2\n!! Last configuration change at Mon Jan  7 10:00:00 2030 by dave\n",
    { user: "dave", change: "Mon Jan  7 10:00:00 2030", release: "7.9.2" },
  ],
  ["cisco/cisco-nxos-cli", "version 9.3(10) Bios:version 05.45\n", { release: "9.3(10)" }],
  ["arista/arista-eos-cli", "! device: sw1 (DCS-7050SX3, EOS-4.30.1F)\n", { model: "DCS-7050SX3", release: "4.30.1F" }],
  ["frr/frr", "frr version 8.4.4\nfrr defaults traditional\n", { release: "8.4.4" }],
])("%s finds the facts in a configuration", ([file, remarks, expected]) => {
  expect(factsOfRead({ ...tolerant, facts: factsOf(file) }, { tree, remarks })).toEqual(expected);
});

test("the last editor is found in top-level annotations, and the release in a leaf", () => {
  const facts = { ...factsOf("juniper/juniper-junos"), config: { release: ["/absent", "/sys/host"] } };
  const profile = { ...tolerant, ignoredAnnotations: ["commit-user"], facts };
  const read = reply('<sys xmlns="urn:t:box" commit-user="erin"><host commit-user="x">23.2R2</host></sys>')(
    scopeSchema,
    profile,
  );
  expect(factsOfRead(profile, { tree: read, remarks: read.remarks })).toEqual({ user: "erin", release: "23.2R2" });
});

test.for([
  ["<username>frank</username><session-id>3</session-id>", "frank"],
  ["<server/>", undefined],
])("a change notification with changed-by %s names its user", ([by, user]) => {
  const text = `<notification><netconf-config-change><changed-by>${by}</changed-by></netconf-config-change></notification>`;
  expect(configChange(parseXml(text).value)).toEqual({ kind: "changed", paths: [], user });
});
