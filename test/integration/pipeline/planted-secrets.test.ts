/** With default settings, no secret of any kind can be read in what Tenure stores, logs, sends or shows a viewer. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ShellSession } from "../../../simulator/shell/shell-session.ts";
import { ShellSimulator } from "../../../simulator/shell/shell-simulator.ts";
import { readModules } from "../../../simulator/simulator-config.ts";
import { commandLine, linesService } from "../../support/cli/lab.ts";
import { startReceiver } from "../../support/identity/webhook-receiver.ts";
import { startSite } from "../../support/pipeline-site.ts";
import { ciSet } from "../../support/resources/ci-sets.ts";
import { PLANTED, leaks, placesWith, readPlaces } from "../../support/secret-search.ts";

const LOGIN = { name: "admin", password: "planted-login" };
const MODULE = `module box { yang-version 1.1; namespace "urn:box"; prefix b; container box {
  list user { key name; leaf name { type string; } leaf password { type string; } leaf note { type string; } }
  container radius { leaf shared-secret { type string; } } container psk { leaf value { type string; } }
  container snmp { list community { key name; leaf name { type string; } } }
  list mirror { key url; leaf url { type string; } leaf rank { type uint8; } }
  leaf archive-url { type string; } leaf identity { type string; } leaf-list api-token { type string; }
  leaf-list feed { type string; } leaf place { type string; } } }`;
const box = (age: string) => `<box xmlns="urn:box">
  <user><name>ops</name><password>planted-password-${age}</password><note>$6$planted-hash-${age}</note></user>
  <radius><shared-secret>planted-radius-${age}</shared-secret></radius><psk><value>planted-psk-${age}</value></psk>
  <snmp><community><name>planted-community-${age}</name></community></snmp>
  <mirror><url>ftp://ops:planted-key-${age}@example.net</url><rank>1</rank></mirror>
  <archive-url>scp://ops:planted-url-${age}@example.net</archive-url><api-token>planted-token-${age}</api-token>
  <identity>-----BEGIN PRIVATE KEY-----planted-pem-${age}</identity>
  <feed>https://ops:planted-feed-${age}@example.net</feed><place>${age}</place></box>`;
const JUNOS = `set system root-authentication encrypted-password "$6$planted-root"
set snmp community planted-junos-community`;
const IOS = `hostname edge
username guest password 0 planted-guest
snmp-server community planted-ro RO
tacacs-server key planted-tacacs
ip ftp password planted-ftp
archive
 path ftp://ops:planted-archive@example.net/edge
interface GigabitEthernet0/1
 description see ftp://ops:planted-description@example.net
`;

test("planted secrets are imported, compared, written and backed up, and can be read nowhere", async () => {
  const outside = mkdtempSync(join(tmpdir(), "tenure-secrets-"));
  const receiver = await startReceiver();
  const site = await startSite({
    engine: "temporal",
    temporalStorage: "file",
    keepsLog: true,
    config: { webhooks: [receiver.settings] },
  });
  site.atEnd(receiver.stop);
  onTestFinished(() => site.stop().finally(() => rmSync(outside, { recursive: true })));
  const cli = commandLine(site);
  const file = (name: string, text: string): string => {
    writeFileSync(join(outside, name), text, { mode: 0o600 });
    return join(outside, name);
  };

  const [r1] = await site.imported(["r1"], {
    modules: [{ name: "box.yang", text: MODULE }],
    initialConfigXml: box("old"),
  });
  const [yang] = ciSet("junos").paths;
  const initialConfigXml = await cli.ok(`convert --yang ${yang} --to xml --envelope data ${file("j1.cfg", JUNOS)}`);
  await site.imported(["j1"], {
    modules: await readModules([yang]),
    initialConfigXml,
    family: "juniper-junos",
    recorded: true,
  });
  const edge = await ShellSimulator.start({ platform: "ios", config: IOS, user: LOGIN });
  site.atEnd(() => edge.stop());
  const login = file("login", JSON.stringify({ username: LOGIN.name, password: LOGIN.password }));
  const options = "--provider cli --provider-option writeUntested=true --accept-new-host-key";
  await cli.ok(`device add edge --address 127.0.0.1:${edge.port} --credentials file:${login} ${options}`);
  const shown = [await cli.ok("import edge")];

  r1.edit(box("new"));
  const session = new ShellSession(edge.device, "other", undefined);
  for (const line of [
    "configure terminal",
    "snmp-server community planted-rw RW",
    "interface GigabitEthernet0/1",
    "description none",
    "end",
  ])
    session.run(line);
  shown.push((await cli.tenure("drift --all")).text);
  const enforced = await site.apply(await site.createPlan({ devices: ["r1", "edge"], direction: "enforce" }));
  const rules = [
    { path: "/box/radius/shared-secret", value: { secretRef: `file:${file("radius", "planted-reference")}` } },
    { path: "/box/archive-url", value: { secretRef: `file:${file("url", "ftp://ops:planted-url@example.net")}` } },
  ];
  const put = await site.apply(await site.put(linesService("logins", "r1", rules)));
  const edited = await site.apply(await cli.plan("set r1 /box/identity ftp://ops:planted-edit@example.net"));
  expect([enforced, put, edited].map(({ state }) => state)).toEqual(["applied", "applied", "applied"]);
  expect(r1.configXml("running").match(/planted-[\w-]*/gu)).toEqual(
    expect.arrayContaining([
      "planted-password-old",
      "planted-hash-old",
      "planted-reference",
      "planted-url",
      "planted-edit",
    ]),
  );
  expect(edge.device.text()).toContain("description see ftp://ops:planted-description@example.net");
  // No plan corrects the two lists of r1 whose keys are secrets.
  expect(await site.drift(["r1", "j1", "edge"])).toMatchObject([
    { kind: "drift", operations: 0, undecided: 2, unmanaged: 2 },
    { kind: "in-sync" },
    { kind: "in-sync" },
  ]);

  const stored = await readPlaces({ dataFolder: site.folder, receiver, log: () => site.worker().errors() });
  const places = new Map([...stored, ["commands", Buffer.from(shown.join("\n"))]]);
  expect(leaks(places, [PLANTED])).toEqual([]);

  // The search finds what is no secret. Running history is always compressed.
  const kindsWith = (text: string) => placesWith(places, text).map((place) => place.split("/", 2).join("/"));
  expect(kindsWith("GigabitEthernet0/1")).toEqual(
    expect.arrayContaining(["data/documents", "backup/documents", "reply/v1"]),
  );
  expect(kindsWith((await site.show("edge")).id)).toEqual(expect.arrayContaining(["data/running", "backup/running"]));
  expect(kindsWith(enforced.plan).join()).toMatch(/temporal\/.*webhook\//u);
  expect(kindsWith('"msg"')).toContain("log");
});
