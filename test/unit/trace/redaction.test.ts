/** What a trace keeps of a message. */
import { expect, test } from "vitest";
import type { RawEvent } from "../../../model/trace.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { loadProfile } from "../../../client/cli/offline/profile-file.ts";
import { standardProfile } from "../../../plan/device/profile/standard-profile.ts";
import { readDialect } from "../../../codec/cli/dialect.ts";
import { linesOfRows } from "../../../plan/device-test/walk/walk-record.ts";
import { WalkRecorder } from "../../../plan/device-test/walk/walk-recorder.ts";
import { type RawSession, redactedEvents } from "../../../plan/trace/redact-session.ts";
import { valueOf } from "../../support/results.ts";

const MODULE = `module box { namespace "urn:box"; prefix b;
  container system { leaf contact { type string; } leaf phrase { type string; } leaf key { type uint8; } }
  container snmp { list community { key name; leaf name { type string; } } } }`;
const schema = valueOf(compileYang([{ name: "box", text: MODULE }], { implement: "all", features: "all" }));

const received = (text: string): RawEvent => ({ kind: "received", text });

function redacted(
  session: Pick<RawSession, "provider" | "profile">,
  events: readonly RawEvent[],
  secrets: string[] = [],
): string[] {
  const timed = events.map((event) => ({ ...event, ms: 0 }));
  return redactedEvents({ ...session, schema, secrets, events: timed }).map(({ text }) => text);
}

const shell = async (name: string) => ({ provider: "cli", profile: await loadProfile(name) });

function yang(provider: string): Pick<RawSession, "provider" | "profile"> {
  const profile = standardProfile(provider);
  const secrets = [{ path: "/box:system/box:phrase", returned: "stable" } as const, ...profile.quirks.secrets];
  return { provider, profile: { ...profile, quirks: { ...profile.quirks, secrets } } };
}

test("a configuration keeps its lines, with a pseudonym for each secret", async () => {
  const config = `hostname edge
enable secret 9 $9$planted1
snmp-server community planted2 RO
snmp-server host 192.0.2.1 version 2c planted2
example wpa-hexkey planted3
archive
 path ftp://anna:a/planted4@192.0.2.1/f
banner motd ^CKeep your keys safe^C
interface Vlan10
 description the key is planted5
 standby 1 authentication abc
 ip ospf message-digest-key 1 md5 planted5
end
edge#`;
  const [text] = redacted(await shell("cisco-ios-cli"), [received(config)]);
  expect(text).not.toMatch(/planted|abc/u);
  expect(text?.split("\n").map((row) => row.split(" ", 2).join(" "))).toEqual(
    config.split("\n").map((row) => row.split(" ", 2).join(" ")),
  );
  expect(text).toMatch(/community hidden\d\d RO\n[^]*Keep your keys safe/u);
});

test("a line without a pattern keeps only public words, in a read, a command, its echo and an error", async () => {
  const config = `hostname edge
door-code planted edge 192.0.2.1 30
macro name edge
door-code Planted-2
@
% Error opening nvram
end
edge#`;
  const events: RawEvent[] = [
    { kind: "sent", text: "show version" },
    received("Cisco IOS Software, Version 15.2\nedge#"),
    { kind: "sent", text: "show running-config" },
    received(config),
    { kind: "sent", text: "gate-code planted3", secrets: [] },
    { kind: "received", text: "% Invalid input: 'planted3'\nedge(config)#", secrets: [] },
    { kind: "note", text: 'edge refused "gate-code planted3"' },
  ];
  const texts = redacted(await shell("cisco-ios-cli"), events);
  expect(texts.map((text) => text.replace(/hidden\d\d/gu, "*"))).toEqual(
    events.map(({ text }) => text.replace(/planted[-\d]*/giu, "*")),
  );
});

test("a read-only device's configuration keeps its layout and its prompt", async () => {
  const config = 'config door\n    edit "planted1"\n        set code planted2\n    next\nend\nfw (root) #';
  const events: RawEvent[] = [{ kind: "sent", text: "show" }, received(config)];
  expect(redacted(await shell("fortinet-fortios-cli"), events)[1]?.replace(/hidden\d\d/gu, "*")).toBe(
    'config *\n    edit "*"\n        set * *\n    next\nend\nfw (root) #',
  );
});

test("an unknown word is hidden also at the start of a continued row", async () => {
  const events: RawEvent[] = [{ kind: "sent", text: "/export" }, received("/door\nadd code=\\\n    planted\n[a@r1] >")];
  expect(redacted(await shell("mikrotik-routeros-cli"), events)[1]).toMatch(
    /^\/door\nadd code=hidden\d\d\n\[a@r1\] >$/u,
  );
});

test("a walk's record hides the words of unknown lines, and keeps another spelling of a known line", async () => {
  const start = ["door-code planted1", "router ospf"];
  const recorder = new WalkRecorder(readDialect((await loadProfile("frr")).dialect ?? {}), linesOfRows(start));
  const type = (blocks: string[], command: string, rows: string[], output = ""): void =>
    recorder.add(
      { purpose: "type", blocks, command, secrets: undefined },
      { output, isRefused: false, lines: linesOfRows(rows) },
    );
  type([], "gate-code planted", start, "% planted is too short");
  type(["router ospf"], "ospf oldstyle", [...start, " compatible rfc1583"]);
  type([], "gate-code planted-2", [...start, " compatible rfc1583", "gate-code planted-2"]);
  const part = recorder.part();
  expect(JSON.stringify(part)).not.toContain("planted");
  expect(part.steps[1]?.command).toBe("ospf oldstyle");
  expect(part.steps[2]?.change?.added).toEqual([part.steps[2]?.command]);
});

test("a secret of several rows is replaced whole, also if the output is cut off", async () => {
  const key = "-----BEGIN RSA PRIVATE KEY-----\nplanted1\nplanted2";
  const texts = redacted(await shell("mikrotik-routeros-cli"), [
    received(`/user\nadd name=a password=\\\n    planted3 group=full\n${key}`),
    received("banner motd ^C\nusername a password planted4"),
  ]);
  expect(texts.join()).not.toContain("planted");
});

test("the echo of a password is replaced, whole or in part", async () => {
  const secrets = ["planted-long"];
  const events: RawEvent[] = [
    { kind: "sent", text: "planted-long", secrets },
    { kind: "received", text: "% Bad: 'planted-'\nplanted-longsw#", secrets },
    received("last input planted-long"),
  ];
  expect(redacted(await shell("cisco-ios-cli"), events)).toEqual([
    "hidden01",
    "% Bad: hidden01\nhidden01sw#",
    "last input hidden01",
  ]);
});

test("XML loses the leafs that the profile or a name marks, wherever their values recur", () => {
  const xml = (phrase: string, unknown: string) =>
    `<data><system xmlns="http://cisco.com/ns"><contact>noc</contact><phrase>${phrase}</phrase><key>1</key><x:psk>${unknown}</x:psk></system></data>`;
  const error = (value: string) => `<error-path>/system[phrase='${value}']</error-path>`;
  const events = [error("a&amp;b-1"), xml("a&amp;b-1", "<![CDATA[x]]>"), `<uri>http://cisco.com/ns</uri>`];
  expect(redacted(yang("netconf"), events.map(received), ["cisco"])).toEqual([
    error("hidden02"),
    xml("hidden02", "hidden03"),
    `<uri>http://cisco.com/ns</uri>`,
  ]);
});

test("RESTCONF loses the secrets of a URL, of a YANG Patch, and of a body that is cut off", () => {
  const events = [
    "DELETE /restconf/data/box:snmp/community=ab\n\n",
    'PATCH /restconf/data\n\n{"yang-patch":{"edit":[{"target":"/box:system/phrase","value":{"box:phrase":"planted1"}}]}}',
    "GET /restconf/data/box:system\n\n",
    '200\n\n{"box:system":{"contact":"noc","phrase":"planted2',
  ];
  const texts = redacted(yang("restconf"), events.map(received));
  expect(texts.join()).not.toMatch(/planted|=ab/u);
  expect(texts.at(-1)).toContain('"contact":"noc"');
});

test("gNMI loses the secrets of keys, scalars and JSON values", () => {
  const path = (...names: string[]) => ({ elem: names.map((name) => ({ name })) });
  const update = [
    { path: path("phrase"), val: { stringVal: "planted1" } },
    { path: path("contact"), val: { stringVal: "noc" } },
    { path: path(), val: { jsonIetfVal: '{"box:phrase":"planted2"}' } },
  ];
  const community = { elem: [{ name: "box:snmp" }, { name: "community", key: { name: "planted3" } }] };
  const message = { notification: [{ prefix: path("box:system"), update }, { delete: [community] }] };
  const [text] = redacted(yang("gnmi"), [received(JSON.stringify(message))]);
  expect(text?.replace(/hidden\d\d/gu, "planted")).toBe(JSON.stringify(message).replace(/planted\d/gu, "planted"));
});
