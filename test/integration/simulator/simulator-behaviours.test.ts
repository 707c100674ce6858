import { describe, expect, onTestFinished, test } from "vitest";
import type { Fault } from "../../../simulator/faults/faults.ts";
import { generateTlsIdentity } from "../../../simulator/protocols/certificates.ts";
import { type Simulator, type SimulatorOptions, startSimulator } from "../../../simulator/simulator.ts";
import { CLOSED, type RawSession, openRawSession } from "../../support/raw-netconf.ts";

const text = `module lab { namespace "urn:lab"; prefix l;
  container sys {
    leaf mtu { type uint16 { range "64..9216"; } must ". != 666"; }
    leaf mtu-view { type uint32; }
    leaf note { type string; }
    leaf jumbo { when "../mtu > 1500"; type empty; }
    choice address { leaf dhcp { type empty; } leaf fixed { type string; } }
    list rule { key name; ordered-by user; leaf name { type string; } leaf action { type string; } }
  } }`;
const sys = (inside: string): string => `<sys xmlns="urn:lab">${inside}</sys>`;
const edit = (inside: string, target = "candidate"): string =>
  `<edit-config><target><${target}/></target><config>${sys(inside)}</config></edit-config>`;
const lock = (target: string): string => `<lock><target><${target}/></target></lock>`;
const read = "<get-config><source><running/></source></get-config>";
const copy = "<copy-config><target><startup/></target><source><running/></source></copy-config>";
const confirmed = "<commit><confirmed/></commit>";
const jumbo = edit("<mtu>9000</mtu>");
const fault = (operation: string, action: Fault["action"], more: Partial<Fault> = {}): Fault => ({
  id: operation,
  operation,
  occurrence: "every",
  action,
  ...more,
});
const kinds = (device: Simulator): readonly string[] => device.events().map(({ kind }) => kind);

interface Lab extends RawSession {
  readonly device: Simulator;
  /** Sends operations one by one; returns `ok`, the error tag or `closed` for each. */
  readonly run: (...operations: readonly string[]) => Promise<string>;
}

async function lab(options: Partial<SimulatorOptions> = {}): Promise<Lab> {
  const device = await startSimulator({
    name: "lab",
    modules: [{ name: "lab.yang", text }],
    users: [{ name: "ops" }],
    netconfTls: {},
    initialConfigXml: sys("<mtu>1500</mtu><fixed>a</fixed><rule><name>a</name><action>deny</action></rule>"),
    ...options,
  });
  onTestFinished(device.stop);
  const session = await openRawSession(device);
  const run: Lab["run"] = async (...operations) => {
    const replies: string[] = [];
    for (const operation of operations) replies.push(await session.rpc(operation));
    return replies
      .map((reply) => (reply === CLOSED ? reply : (/error-tag>([^<]+)/u.exec(reply)?.[1] ?? "ok")))
      .join(" ");
  };
  return { device, run, ...session };
}

test("NETCONF over TLS needs a client certificate of the device's CA", async () => {
  const { device } = await lab();
  expect((await openRawSession(device, {})).hello).toBe(CLOSED);
  expect((await openRawSession(device, generateTlsIdentity("ops").client)).hello).toBe(CLOSED);
  expect(device.sessions().map(({ user }) => user)).toEqual(["ops"]);
});

describe("faults", () => {
  test("a configured value blocks new logins until it is rolled back", async () => {
    const lockOut = fault(
      "login",
      { kind: "drop-session", when: "before" },
      { while: { path: "/lab:sys/mtu", value: "9000" } },
    );
    const { device, run } = await lab({ faults: [lockOut] });
    expect(await run(jumbo, confirmed, read)).toBe("ok ok ok");
    expect((await openRawSession(device)).hello).toBe(CLOSED);
    device.fireTimer();
    expect((await openRawSession(device)).hello).toContain("session-id");
    expect(kinds(device)).toEqual(["confirmed-commit", "timeout"]);
    expect(device.edits()).toEqual([
      { datastore: "candidate", operation: "merge", path: "/lab:sys/mtu", value: "9000" },
    ]);
  });

  test("a request whose reply is lost takes effect, and the session continues", async () => {
    const { rpc } = await lab({ faults: [fault("write", { kind: "lose-reply" })] });
    await rpc(jumbo);
    expect(await rpc("<commit/>", read)).toContain("<mtu>9000</mtu>");
  });

  test("a reboot before the confirming commit loses the change", async () => {
    const { device, run } = await lab({ faults: [fault("confirm", { kind: "reboot", when: "before" })] });
    expect(await run(jumbo, confirmed, "<commit/>")).toBe("ok ok closed");
    expect(kinds(device)).toEqual(["confirmed-commit", "reboot"]);
    expect(device.configXml("running")).toContain("1500");
  });

  test("case 125: a foreign edit lands in the candidate right before its lock", async () => {
    const action = { kind: "edit", when: "before", datastore: "candidate", config: sys("<note>x</note>") } as const;
    const { device, run } = await lab({
      family: "netopeer2",
      faults: [fault("lock", action, { datastore: "candidate" })],
    });
    expect(await run(lock("running"))).toBe("ok");
    expect(device.state().candidateModified).toBe(false);
    expect(await run(lock("candidate"))).toBe("operation-failed");
    expect(device.state()).toMatchObject({ candidateModified: true, locks: { running: 1 } });
  });
});

describe("families", () => {
  test.each([
    ["nokia-sros", "grants one lock (case 138)", [lock("candidate"), lock("running")], "ok lock-denied"],
    ["nokia-sros", "has startup for copies only", [copy, lock("startup")], "ok unknown-element"],
    ["juniper-junos", "has no cancel-commit", [confirmed, "<cancel-commit/>"], "ok operation-not-supported"],
    ["cisco-iosxe", "has neither candidate nor startup", [jumbo, copy], "unknown-element unknown-element"],
    ["arista-eos", "has no confirmed commit", [confirmed, "<commit/>"], "unknown-element ok"],
    ["netopeer2", "keeps the old case (case 121)", [edit("<dhcp/>"), "<commit/>"], "ok bad-element"],
    [
      "clixon",
      "fails on two cases in one edit (case 121)",
      [edit('<fixed nc:operation="remove"/><dhcp/>')],
      "operation-failed",
    ],
    ["clixon", "accepts any persist-id (case 120)", ["<commit><persist-id>x</persist-id></commit>"], "ok"],
    [
      "clixon",
      "leaves a cancelled edit (case 123)",
      [jumbo, confirmed, "<cancel-commit/>", lock("candidate")],
      "ok ok ok lock-denied",
    ],
  ] as const)("%s %s", async (family, _, operations, replies) => {
    expect(await (await lab({ family })).run(...operations)).toBe(replies);
  });

  test("case 311: cisco-iosxe refuses equal filter entries, also in passing", async () => {
    const filters = `module Cisco-IOS-XE-native { namespace "urn:xe"; prefix x;
      container native { container ip {
        container access-list { list extended { key name; leaf name { type string; }
          list access-list-seq-rule { key sequence; leaf sequence { type uint32; } leaf remark { type string; }
            container ace-rule { leaf host { type string; } } } } }
        container prefix-lists { list prefixes { key "name no";
          leaf name { type string; } leaf no { type uint32; } leaf ip { type string; } } } } } }`;
    const ip = (inside: string): string => `<native xmlns="urn:xe"><ip>${inside}</ip></native>`;
    const write = (xml: string): string =>
      `<edit-config><target><running/></target><config>${xml}</config></edit-config>`;
    const acl = (rules: Record<number, string>): string => {
      const entries = Object.entries(rules).map(([sequence, host]) => {
        const [operation, rule] =
          host === "" ? [' nc:operation="delete"', ""] : ["", `<ace-rule><host>${host}</host></ace-rule>`];
        return `<access-list-seq-rule${operation}><sequence>${sequence}</sequence>${rule}</access-list-seq-rule>`;
      });
      return ip(`<access-list><extended><name>a</name>${entries.join("")}</extended></access-list>`);
    };
    const prefix = (name: string, no: number): string =>
      write(ip(`<prefix-lists><prefixes><name>${name}</name><no>${no}</no><ip>p</ip></prefixes></prefix-lists>`));
    const { run } = await lab({
      family: "cisco-iosxe",
      modules: [{ name: "Cisco-IOS-XE-native.yang", text: filters }],
      initialConfigXml: acl({ 10: "a", 20: "b", 30: "c" }),
    });
    expect(await run(write(acl({ 40: "a" })), write(acl({ 10: "b", 20: "c", 30: "" })))).toBe(
      "invalid-value invalid-value",
    );
    expect(await run(write(acl({ 5: "c", 30: "" })), write(acl({ 20: "x", 25: "b" })))).toBe("ok ok");
    expect(await run(prefix("a", 5), prefix("b", 5), prefix("a", 10))).toBe("ok ok invalid-value");
  });

  test("case 122: clixon empties an entry that is moved by its key", async () => {
    const { device, run } = await lab({ family: "clixon" });
    await run(edit('<rule yang:insert="first"><name>a</name></rule>'));
    expect(device.configXml("candidate")).toContain("<rule><name>a</name></rule>");
  });

  test.each([
    ["cisco-iosxe", '<save-config xmlns="http://cisco.com/yang/cisco-ia"/>'],
    [
      "cisco-nxos",
      '<copy_running_config_src xmlns="http://cisco.com/ns/yang/cisco-nx-os-device"><startup-config/></copy_running_config_src>',
    ],
    ["arista-eos", copy],
  ] as const)("%s keeps only saved changes, without advertising :startup", async (family, save) => {
    const { device, run, hello } = await lab({ family });
    expect(hello).not.toContain(":startup");
    expect(await run(edit("<mtu>2000</mtu>", "running"), save, edit("<mtu>3000</mtu>", "running"))).toBe("ok ok ok");
    expect(device.state().saved).toBe(false);
    device.reboot();
    expect(device.configXml("running")).toContain("<mtu>2000</mtu>");
  });

  test.each([
    ["juniper-junos", ["confirmed-commit"]],
    ["nokia-sros", ["confirmed-commit", "session-end"]],
  ] as const)("%s: a session that ends with a pending commit leaves %j", async (family, events) => {
    const { device, run } = await lab({ family });
    await run(jumbo, confirmed, "<close-session/>");
    expect(kinds(device)).toEqual(events);
  });

  test("case 108: Junos by default uses its own namespace and nests commit errors", async () => {
    const { rpc, hello } = await lab({ family: "juniper-junos-default" });
    expect(hello).not.toContain("module=lab");
    expect(await rpc(read)).toMatch(/<sys xmlns="http:\/\/xml.juniper.net\/xnm\/1.1\/xnm"[^>]* junos:commit-seconds=/u);
    await rpc(edit("<mtu>666</mtu>").replace("urn:lab", ""));
    expect(await rpc("<commit/>")).toContain("<commit-results><rpc-error>");
  });

  test("case 142: mirrored leafs are set and removed together", async () => {
    const { device, run } = await lab({ mirrors: [["/lab:sys/mtu", "/lab:sys/mtu-view"]] });
    await run(jumbo);
    expect(device.configXml("candidate")).toContain("<mtu-view>9000</mtu-view>");
    await run(edit('<mtu-view nc:operation="remove"/>'));
    expect(device.configXml("candidate")).not.toContain("mtu");
  });
});

describe("a recorded configuration", () => {
  const rule = '<rule inactive="inactive"><name>a</name><hidden>1</hidden></rule>';
  const odd = `<mtu>0</mtu><mtu-view>007</mtu-view><jumbo/><extra/>${rule}`;
  const recorded = { recorded: true, initialConfigXml: sys(odd) };

  test("is served unchanged around an edit (case 136, case 143)", async () => {
    const { rpc, run } = await lab(recorded);
    expect(await rpc(read)).toContain(sys(odd));
    expect(await run(edit("<note>x</note>"), "<commit/>")).toBe("ok ok");
    expect(await rpc(read)).toContain(sys(`${odd}<note>x</note>`));
  });

  test("loses an invalid value that is overwritten and the unknown nodes of a deleted entry", async () => {
    const { rpc, run } = await lab(recorded);
    await run(jumbo, edit('<rule nc:operation="delete"><name>a</name></rule>'), "<commit/>");
    expect(await rpc(read)).toContain(sys("<mtu>9000</mtu><mtu-view>007</mtu-view><jumbo/><extra/>"));
  });

  test("still refuses a new violation", async () => {
    expect(await (await lab(recorded)).run(edit("<mtu>666</mtu>"))).toBe("operation-failed");
  });
});
