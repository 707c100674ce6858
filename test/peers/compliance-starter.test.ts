/** The starter rules on published modules. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readServiceFiles } from "../../client/cli/services/service-files.ts";
import { itemsOf } from "../../codec/items.ts";
import { withoutPauses } from "../../model/steps.ts";
import { evaluateRule, judgeDevice } from "../../analysis/compliance/evaluate-rule.ts";
import { readerOf, ruleAnswer, withoutAnswer } from "../../analysis/compliance/rule-answer.ts";
import { readSubmission } from "../../services/documents/documents.ts";
import { peerPath } from "../support/peer-folder.ts";
import { describePeer } from "../support/peer-suite.ts";
import { ResourceLab, resource } from "../support/resources/lab.ts";
import { RESOURCE_MODULES, compileSet } from "../support/resources/module-set.ts";
import { valueOf } from "../support/results.ts";

const missing = existsSync(peerPath("yang-sets", "pyang")) ? undefined : "run scripts/install-peers yang-sets";

/** The paths of the violations of each rule, or its result if it has none. */
async function results(lab: ResourceLab): Promise<Record<string, unknown>> {
  const { files } = await readServiceFiles([join(import.meta.dirname, "..", "..", "examples", "compliance")]);
  const rules = valueOf(readSubmission(files)).definitions.flatMap(({ compliance }) => compliance ?? []);
  const tree = lab.tree();
  const model = { schema: tree.schema };
  const items = itemsOf(tree).map((item) => ({ item, setBy: { kind: "import" }, since: 1, retained: false }) as const);
  return Object.fromEntries(
    rules.map((rule) => {
      const reader = readerOf(rule.subject, model);
      const answer =
        "read" in reader ? ruleAnswer(withoutPauses(reader.read({ items })), model) : withoutAnswer(reader);
      const [found] = evaluateRule(rule, [withoutPauses(judgeDevice(rule, { name: "r1" }, answer))], 0);
      return [rule.name, found?.result === "fail" ? found.violations.map(({ path }) => path) : found?.result];
    }),
  );
}

describePeer("the starter compliance rules", missing, () => {
  test.each([
    ["openconfig", "openconfig"],
    ["iosxe", "ios-xe"],
  ] as const)("fail and pass on %s", async (family, set) => {
    const paths = [set, "ietf"].map((name) => peerPath("yang-sets", name));
    const lab = new ResourceLab(await compileSet({ paths, implement: RESOURCE_MODULES[family] }));
    const peer = { address: "203.0.113.1", peerAs: 64510, importPolicy: "open" };
    await lab.put([
      resource("Interface", "a", { name: "GigabitEthernet1", ipv4: ["198.51.100.1/24"] }),
      resource("Interface", "b", { name: "GigabitEthernet2", ipv4: ["198.51.100.1/31"] }),
      resource("RoutingPolicy", "open", { name: "open", statements: [{ name: 10, action: "accept" }] }),
      resource("BGP", "bgp", { asn: 64500 }),
      resource("BGPPeer", "internal", { address: "198.51.100.9", peerAs: 64500 }),
      resource("BGPPeer", "external", peer),
    ]);
    expect(await results(lab)).toEqual({
      "ebgp-policies": ["BGPPeer 203.0.113.1"],
      ntp: ["NTP"],
      syslog: ["Syslog"],
      "unique-addresses": ["Interface GigabitEthernet1", "Interface GigabitEthernet2"],
    });
    await lab.put([
      resource("Interface", "b", { name: "GigabitEthernet2", ipv4: ["203.0.113.0/31"] }),
      resource("BGPPeer", "external", { ...peer, exportPolicy: "open" }),
      resource("NTP", "ntp", { servers: [{ address: "192.0.2.1" }, { address: "192.0.2.2" }] }),
      resource("Syslog", "log", { servers: [{ address: "192.0.2.14" }] }),
    ]);
    expect(Object.values(await results(lab))).toEqual(["pass", "pass", "pass", "pass"]);
  });
});
