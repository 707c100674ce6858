import { readFileSync, writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { checkOptions } from "../../../../client/cli/plans/check-flags.ts";
import { type Result, formatDiagnostic } from "../../../../model/diagnostic.ts";
import { compileYang } from "../../../../model/yang/compile-yang.ts";
import { standardProfile } from "../../../../plan/device/profile/standard-profile.ts";
import type { CheckSubject } from "../../../../plan/documents/health-check.ts";
import { peerStatus } from "../../../../resources/families/iosxe/status.ts";
import { stateFromJson } from "../../../../providers/read-state.ts";
import { readSubmission } from "../../../../services/documents/documents.ts";
import { checkFileSchema, readCheckFile } from "../../../../services/documents/checks/check-file.ts";
import type { CheckSpec } from "../../../../services/documents/checks/check-spec.ts";
import { instanceChecks } from "../../../../services/compile/compile-checks.ts";
import { checkRead } from "../../../../activities/device/health/state-of.ts";
import type { CheckRead } from "../../../../analysis/health/check-read.ts";
import { devicePath } from "../../../../analysis/health/device-state.ts";
import { planChecks } from "../../../../analysis/health/plan-checks.ts";
import { checkFailures, holdSecondsOf, readBaseline } from "../../../../analysis/health/run-checks.ts";
import { BGP, ROUTER_MODULES } from "../../../support/health/routers.ts";
import { jsonTree } from "../../../support/json-tree.ts";
import { valueOf } from "../../../support/results.ts";
import { withoutPauses } from "../../../../model/steps.ts";

const schema = valueOf(compileYang(ROUTER_MODULES, { implement: "all", features: "all" }));
const model = { schema, profile: standardProfile("netconf") };
const STATE = "/interfaces/interface/state";
const errors = (result: Result<unknown>): string =>
  result.kind === "ok" ? "" : result.diagnostics.map(formatDiagnostic).join("\n");

type Ports = Readonly<Record<string, object>>;
const ports = (states: Ports): object => ({
  "openconfig-interfaces:interfaces": { interface: Object.entries(states).map(([name, state]) => ({ name, state })) },
});
const device = (data: object, of = model): CheckRead =>
  checkRead({ readState: async () => stateFromJson(of.schema, JSON.stringify(data), { ...of, target: "r1" }) }, of);

async function failures(check: CheckSubject, before: Ports, after: Ports): Promise<readonly string[]> {
  const baseline = await readBaseline(check, device(ports(before)), jsonTree(schema, ports({ a: {} })));
  return checkFailures(check, device(ports(after)), baseline);
}

describe("status checks", () => {
  const [up, down] = [{ "oper-status": "UP" }, { "oper-status": "DOWN" }];
  const stayUp = { kind: "stay-up", of: "Interface", except: ["x*", "y"] } as const;

  it("report what was up and is down or missing, unless excepted", async () => {
    expect(
      await failures(stayUp, { a: up, b: up, c: down, d: up, x1: up, "y.5": up }, { a: down, c: down, d: up }),
    ).toEqual(["interface a: up -> down", "interface b: up -> absent"]);
  });

  it("work on a device that reports a status which its modules lack", async () => {
    const odd = { "oper-status": "FLAPPING" };
    await expect(device(ports({ a: up, b: odd })).tables("interfaces")!()).rejects.toThrow("invalid value");
    expect(await failures(stayUp, { a: up, b: odd }, { a: down, b: odd })).toEqual(["interface a: up -> down"]);
  });

  it("do not pass because state is hidden", async () => {
    await expect(failures(stayUp, { a: {} }, {})).rejects.toThrow("reports no status");
    const isDown = { kind: "status", of: "Interface", id: "a", state: "down" } as const;
    expect(await failures(isDown, {}, { a: {} })).toEqual(["interface a is unknown, expected down"]);
    expect(await failures(isDown, {}, { a: down })).toEqual([]);
  });

  it.each([
    [{ check: "interface", name: "a" }, up, 10],
    [{ check: "interface", name: "a" }, down, 0],
    [{ check: "interface", name: "a", state: "down", hold: "1m" }, down, 60],
    [{ check: "interfaces", delay: "0s" }, up, 10],
    [{ check: "path", path: STATE, condition: "true" }, up, 10],
  ] as const)("case 193: %j holds if it passed before the write (%j)", async (spec, before, seconds) => {
    const config = jsonTree(schema, ports({}));
    const [check] = valueOf(planChecks([spec], { ...model, before: config, after: config }));
    expect(holdSecondsOf(check!, await readBaseline(check!, device(ports({ a: before })), config))).toBe(seconds);
  });

  it("take unit 0 for its port", async () => {
    const isUp = { kind: "status", of: "Interface", id: "lo0.0", state: "up" } as const;
    expect(await failures(isUp, {}, { lo0: up })).toEqual([]);
    expect(await failures({ ...isUp, id: "lo0.10" }, {}, { lo0: up })).toHaveLength(1);
  });

  const instance = (fields: object, protocol: object, neighbor: object): object => {
    const bgp = { neighbors: { neighbor: [{ "neighbor-address": "2001:db8::1", ...neighbor }] } };
    const protocols = { protocol: [{ identifier: "BGP", name: "BGP", ...protocol, bgp }] };
    return { "openconfig-network-instance:network-instances": { "network-instance": [{ ...fields, protocols }] } };
  };

  it.each([
    ["DEFAULT_INSTANCE", "2001:db8::1", 0],
    ["DEFAULT_INSTANCE", "2001:db8::1 vrf Base", 0],
    ["L3VRF", "2001:db8::1", 1],
  ])("find the default VRF by its type: %s, %s", async (type, id, count) => {
    const state = instance({ name: "Base", state: { type } }, {}, { state: { "session-state": "ESTABLISHED" } });
    const check = { kind: "status", of: "BGPPeer", id, state: "up" } as const;
    expect(await checkFailures(check, device(state), [])).toHaveLength(count);
  });

  it("except the sessions of a disabled protocol, and take any spelling of an address", () => {
    const config = (enabled: boolean): object => instance({ name: "default" }, { config: { enabled } }, {});
    const except = ["2001:DB8:0::2@red", "10.* vrf default", "192.0.2.1 vrf default"];
    const change = { ...model, before: jsonTree(schema, config(true)), after: jsonTree(schema, config(false)) };
    expect(valueOf(planChecks([{ check: "bgp", except }], change))).toMatchObject([
      { except: ["10.* vrf default", "192.0.2.1", "2001:db8::1", "2001:db8::2 vrf red"] },
    ]);
  });

  it("count the members of a shut IOS-XE peer group as disabled", () => {
    const neighbors = `list neighbor { key id; leaf id { type string; } container shutdown { presence ""; }
      container peer-group { leaf peer-group-name { type string; } } }`;
    const text = `module xe { namespace "urn:xe"; prefix x; container native { container router {
      container bgp { ${neighbors} container peer-group { ${neighbors} } } } } }`;
    const xe = valueOf(compileYang([{ name: "xe.yang", text }], { implement: "all", features: "all" }));
    const bgp = {
      neighbor: [{ id: "192.0.2.1", "peer-group": { "peer-group-name": "g" } }, { id: "192.0.2.2" }],
      "peer-group": { neighbor: [{ id: "g", shutdown: {} }] },
    };
    expect(peerStatus.enabled(jsonTree(xe, { "xe:native": { router: { bgp } } }))).toEqual([{ name: "192.0.2.2" }]);
  });
});

describe("path checks", () => {
  const count = (text: string): object => ({ "in-errors": text, power: "-3.50" });

  it.each([
    ["/in-errors", "value - before == 1", { a: count("9007199254740994") }, /^$/u],
    ["/in-errors", "before == null || value == before", { a: count("9007199254740993"), b: count("1") }, /^$/u],
    ["/power", "value > -7", { a: count("0") }, /^$/u],
    ["/in-errors", "value < 5", { a: count("0"), b: count("7") }, /^[^;]*'b'.* is 7, expected value < 5$/u],
    ["", "value['in-errors'] == 0", { a: count("7") }, /is \{in-errors: 7\}/u],
    ["/in-errors", "true", {}, /no data/u],
    ["/in-errors", "before == null", { b: count("0") }, /'a'.* no longer exists/u],
    ["/in-errors", "true", { a: count("0"), b: count("many") }, /'b'.*invalid value/u],
    ["/in-errors", "value + 1", { a: count("0") }, /not a boolean/u],
    ["", "value.typo == 1", { a: count("0") }, /No such key/u],
  ])("%s: %s", async (leaf, condition, after, expected) => {
    const found = await failures(
      { kind: "path", path: STATE + leaf, condition },
      { a: count("9007199254740993") },
      after,
    );
    expect(found.join(";")).toMatch(expected);
  });

  it("do not take an unreadable earlier value for a new node", async () => {
    const check = { kind: "path", path: `${STATE}/in-errors`, condition: "before == null || value == before" } as const;
    await expect(failures(check, { a: count("many") }, { a: count("7") })).rejects.toThrow("invalid value");
  });

  it("never see the state copy of a secret, or a leaf that is named like one", async () => {
    const text = `module vpn { namespace "urn:vpn"; prefix v; container vpn {
      container config { leaf pin { type string; } }
      container state { config false; leaf pin { type string; } leaf peer-psk { type string; }
        leaf ring-token { type string; } leaf has-secret { type boolean; } } } }`;
    const secrets = [
      { path: "/vpn:vpn/vpn:config/vpn:pin", returned: "stable" },
      { leaf: "ring-token", returned: "clear" },
    ] as const;
    const vpn = {
      schema: valueOf(compileYang([{ name: "vpn.yang", text }], { implement: "all", features: "all" })),
      profile: { ...model.profile, quirks: { ...model.profile.quirks, secrets } },
    };
    const shown = { "ring-token": "held", "has-secret": true };
    const { state } = device(
      { "vpn:vpn": { config: { pin: "1" }, state: { pin: "1", "peer-psk": "2", ...shown } } },
      vpn,
    );
    expect([...(await state.values("/vpn")).values.values()]).toEqual([{ config: {}, state: shown }]);
    expect(errors(devicePath(vpn, "/vpn/state/pin"))).toContain("cannot be checked");
  });

  it("never see a URL with a password, as a value or as a key", async () => {
    const text = `module copy { namespace "urn:copy"; prefix c; container copy {
      leaf target { type string; } list mirror { key site; leaf site { type string; } } } }`;
    const schema = valueOf(compileYang([{ name: "copy.yang", text }], { implement: "all", features: "all" }));
    const url = "ftp://archive:wren@192.0.2.9/";
    const { state } = device({ "copy:copy": { target: url, mirror: [{ site: url }] } }, { ...model, schema });
    const { values, unreadable } = await state.values("/copy");
    expect([...values.values()]).toEqual([{ target: "(redacted)" }]);
    expect(JSON.stringify(unreadable)).not.toContain("wren");
  });

  it("never see a secret in state data", async () => {
    const neighbor = [
      { "neighbor-address": "192.0.2.1", state: { "session-state": "IDLE", "auth-password": "hidden" } },
    ];
    const protocols = { protocol: [{ identifier: "BGP", name: "BGP", bgp: { neighbors: { neighbor } } }] };
    const { state } = device({
      "openconfig-network-instance:network-instances": { "network-instance": [{ name: "default", protocols }] },
    });
    const path = `${BGP}/neighbors/neighbor/state`;
    expect([...(await state.values(path)).values.values()]).toEqual([{ "session-state": "IDLE" }]);
    expect(errors(devicePath(model, `${path}/auth-password`))).toContain("cannot be checked");
  });
});

describe("checks in a definition", () => {
  function compile(check: object, params: object = {}): Result<readonly CheckSpec[]> {
    const text = `kind: definition\nname: d\nversion: 1\nrules: [{path: /x}]\nchecks:\n  - ${JSON.stringify(check)}`;
    const [definition] = valueOf(readSubmission([{ name: "d.yaml", text }])).definitions;
    if (definition === undefined) throw new Error("no definition");
    return withoutPauses(instanceChecks(definition, params, { device: "r1", schema, isSecret: () => false }));
  }

  it("keep parameters as values", () => {
    const check = {
      check: "path",
      for: "p in params.ports",
      path: "/interfaces/interface[name='${p}']",
      condition: "value.name == ${p} || ${1 + 1} == 0",
    };
    expect(valueOf(compile(check, { ports: [`a']/"b`] }))).toEqual([
      { check: "path", path: `/interfaces/interface[name='a'']/"b']`, condition: `value.name == "a']/\\"b" || 2 == 0` },
    ]);
  });

  it.each([
    [{ check: "path", path: "/interfaces/${device}", condition: "true" }, "quoted key value"],
    [{ check: "path", path: STATE, condition: "value == '${device}'" }, "remove the quotes"],
    [{ check: "path", path: `${STATE}/typo`, condition: "true" }, "no node"],
    [{ check: "bgp", name: "x" }, "unknown field name"],
    [{ check: "bgp-peer", address: "${device}" }, "IPv4 or IPv6"],
  ])("locate the error in %j", (check, message) => {
    expect(errors(compile(check))).toMatch(new RegExp(`d.yaml:6:.*${message}`, "su"));
  });
});

describe("check files and options", () => {
  it.each([
    ["check: ospf", "expected check: interfaces"],
    ["{check: bgp, settle: 30}", "expected a duration"],
    ["{check: path, path: /a, condition: valeu == 1}", "unknown variable valeu"],
  ])("locate the error in %s", (check, message) => {
    expect(errors(readCheckFile("c.yaml", `checks:\n  - ${check}`))).toMatch(new RegExp(`c.yaml:2:.*${message}`, "su"));
  });

  it("read the percentage of a prefix check", () => {
    const read = readCheckFile("c.yaml", "checks: [{ check: bgp-prefixes, percent: 90 }]");
    expect(read).toMatchObject({ value: [{ percent: 90 }] });
  });

  it("apply --settle where a check has no time of its own", async () => {
    const { checks } = await checkOptions({
      check: ["bgp-peer=2001:db8::1@red"],
      checks: ["examples/checks/uplinks.yaml"],
      settle: "2m",
    });
    expect(checks).toMatchObject([
      { address: "2001:db8::1", vrf: "red", settle: "2m" },
      { settle: "2m" },
      { settle: "2m" },
      { settle: "0s" },
    ]);
    await expect(checkOptions({ check: ["bgp=1"] })).rejects.toThrow("invalid --check");
  });

  it.each(["interfaces", "bgp", "state", "resources"])("read --check %s as the schema does", async (check) => {
    const { checks } = await checkOptions({ check: [check] });
    expect(checks).toEqual(checkFileSchema.parse({ checks: [{ check }] }).checks);
  });

  it("match the published schema", () => {
    const file = "docs/schemas/checks.schema.json";
    const generated = `${JSON.stringify(z.toJSONSchema(checkFileSchema, { io: "input" }), null, 2)}\n`;
    if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(file, generated);
    expect(JSON.parse(readFileSync(file, "utf8"))).toEqual(JSON.parse(generated));
  });
});
