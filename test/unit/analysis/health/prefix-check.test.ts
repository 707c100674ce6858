/** The modules are ours: they have only the names and paths of each family. */
import { describe, expect, it } from "vitest";
import { checkOptions } from "../../../../client/cli/plans/check-flags.ts";
import { compileYang } from "../../../../model/yang/compile-yang.ts";
import { standardProfile } from "../../../../plan/device/profile/standard-profile.ts";
import { checkText } from "../../../../plan/text/check-text.ts";
import { stateFromJson } from "../../../../providers/read-state.ts";
import { checkRead } from "../../../../activities/device/health/state-of.ts";
import type { CheckRead } from "../../../../analysis/health/check-read.ts";
import { planChecks } from "../../../../analysis/health/plan-checks.ts";
import { checkFailures, readBaseline } from "../../../../analysis/health/run-checks.ts";
import { ROUTER_MODULES } from "../../../support/health/routers.ts";
import { jsonTree } from "../../../support/json-tree.ts";
import { valueOf } from "../../../support/results.ts";

interface Family {
  readonly name: string;
  readonly modules: Readonly<Record<string, string>>;
  /** One session with this many accepted prefixes, of 1,000 that the peer sent. */
  readonly state: (accepted: number | undefined, session: string) => object;
}

const PEER = "192.0.2.7";
const leafs = (type: string, names: string): string =>
  names
    .split(" ")
    .map((name) => `leaf ${name} { type ${type}; }`)
    .join(" ");
const list = (name: string, keys: string, body: string): string =>
  `list ${name} { key "${keys}"; ${leafs("string", keys)} ${body} }`;
const nested = (path: string, body: string): string =>
  path.split("/").reduceRight((inner, name) => `container ${name} { ${inner} }`, body);
const SESSION = leafs("string", "session-state");

function openconfig(
  name: string,
  counters: string,
  counts: (accepted: number) => object,
  other = "openconfig-interfaces",
  vrf = "default",
): Family {
  const families = nested(
    "afi-safis",
    list("afi-safi", "afi-safi-name", nested("state/prefixes", leafs("uint32", counters))),
  );
  const bgp = nested("bgp/neighbors", list("neighbor", "neighbor-address", nested("state", SESSION) + families));
  const body = nested(
    "network-instances",
    list("network-instance", "name", nested("protocols", list("protocol", "name", bgp))),
  );
  return {
    name,
    modules: {
      "openconfig-network-instance": body,
      [other]: nested(other === "openconfig-interfaces" ? "interfaces" : "configuration", leafs("string", "x")),
    },
    state: (accepted, session) => {
      const family = {
        "afi-safi-name": "IPV4_UNICAST",
        state: { prefixes: accepted === undefined ? {} : counts(accepted) },
      };
      const neighbor = [
        { "neighbor-address": PEER, state: { "session-state": session }, "afi-safis": { "afi-safi": [family] } },
      ];
      const protocols = { protocol: [{ name: "BGP", bgp: { neighbors: { neighbor } } }] };
      return { "openconfig-network-instance:network-instances": { "network-instance": [{ name: vrf, protocols }] } };
    },
  };
}

const NXOS = openconfig("NX-OS", "received", (received) => ({ received }));

const FAMILIES: readonly Family[] = [
  { ...NXOS, modules: { ...NXOS.modules, "openconfig-bgp": "revision 2019-05-28;" } },
  openconfig("OpenConfig", "received received-pre-policy", (received) => ({ received, "received-pre-policy": 1000 })),
  openconfig("early OpenConfig", "received installed", (installed) => ({ received: 1000, installed })),
  openconfig("Junos", "received accepted", (accepted) => ({ received: 1000, accepted }), "junos-conf-root", "master"),
  {
    name: "IOS-XE",
    modules: {
      "Cisco-IOS-XE-native": nested("native", leafs("string", "hostname")),
      "Cisco-IOS-XE-bgp-oper": nested(
        "bgp-state-data/neighbors",
        list(
          "neighbor",
          "afi-safi vrf-name neighbor-id",
          SESSION + nested("prefix-activity/received", leafs("uint32", "current-prefixes")),
        ),
      ),
    },
    state: (accepted, session) => {
      const keys = { "afi-safi": "ipv4-unicast", "vrf-name": "default", "neighbor-id": PEER };
      const neighbor = [
        {
          ...keys,
          "session-state": `fsm-${session}`,
          "prefix-activity": { received: { "current-prefixes": accepted } },
        },
      ];
      return { "Cisco-IOS-XE-bgp-oper:bgp-state-data": { neighbors: { neighbor } } };
    },
  },
  {
    name: "SR Linux",
    modules: {
      "srl_nokia-interfaces": list("interface", "name", ""),
      "srl_nokia-network-instance": list(
        "network-instance",
        "name",
        nested(
          "protocols/bgp",
          list(
            "neighbor",
            "peer-address",
            SESSION + list("afi-safi", "afi-safi-name", leafs("uint32", "received-routes rejected-routes")),
          ),
        ),
      ),
    },
    state: (accepted, session) => {
      const family = {
        "afi-safi-name": "ipv4-unicast",
        "received-routes": 1000,
        "rejected-routes": accepted === undefined ? undefined : 1000 - accepted,
      };
      const neighbor = [{ "peer-address": PEER, "session-state": session, "afi-safi": [family] }];
      return { "srl_nokia-network-instance:network-instance": [{ name: "default", protocols: { bgp: { neighbor } } }] };
    },
  },
];

async function planned(modules: typeof ROUTER_MODULES, flag: string) {
  const schema = valueOf(compileYang(modules, { implement: "all", features: "all" }));
  const empty = jsonTree(schema, {});
  const change = { schema, profile: standardProfile("netconf"), before: empty, after: empty };
  const specs = (await checkOptions({ check: [flag] })).checks!.filter((spec) => spec.check === "bgp-prefixes");
  return { change, checks: planChecks(specs, change) };
}

describe.each(FAMILIES)("$name", ({ modules, state }) => {
  const sources = Object.entries(modules).map(([name, body]) => ({
    name: `${name}.yang`,
    text: `module ${name} { namespace "urn:test:${name}"; prefix p; ${body} }`,
  }));

  it.each(["bgp-prefixes=90", `bgp-prefixes=90%@${PEER}`])("%s", async (flag) => {
    const { change, checks } = await planned(sources, flag);
    const check = valueOf(checks)[0]!;
    const device = (accepted: number | undefined, session = "established"): CheckRead => {
      const reply = stateFromJson(change.schema, JSON.stringify(state(accepted, session)), { ...change, target: "r1" });
      return checkRead({ readState: async () => reply }, change);
    };
    const baseline = await readBaseline(check, device(800), change.before);
    const found = async (now: CheckRead): Promise<string> => (await checkFailures(check, now, baseline)).join();

    expect(checkText(check)).toMatch(/keeps? 90% of/u);
    expect(await found(device(720))).toBe("");
    expect(await found(device(719))).toMatch(/192.0.2.7 had 800 accepted prefixes .* has 719, expected at least 90%$/u);
    expect(await found(device(undefined))).toContain("now unknown");
    expect(await found(device(800, "active"))).toContain("was established and is active");
    await expect(readBaseline(check, device(undefined), change.before)).rejects.toThrow("is unknown");
  });
});

it("is refused at planning if the modules have no counts", async () => {
  expect((await planned(ROUTER_MODULES, "bgp-prefixes=90")).checks).toMatchObject({
    diagnostics: [{ code: "check-unsupported" }],
  });
});

it.each(["bgp-prefixes", "bgp-prefixes=0", "bgp-prefixes=101", "bgp-prefixes=0.9", "bgp-prefixes=90@red"])(
  "refuses --check %s",
  async (flag) => {
    await expect(checkOptions({ check: [flag] })).rejects.toThrow("invalid --check");
  },
);
