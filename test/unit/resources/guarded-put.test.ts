/** What the put of a user's documents refuses until they ask for it: a peer without policies, a wait, and harmful effects. */
import { describe, expect, test } from "vitest";
import { acceptsWholeTable } from "../../../resources/mapping/export-guard.ts";
import { repairHint } from "../../../services/put/put-request.ts";
import { cliLab } from "../../support/resources/cli-lab.ts";
import { emptyLab, importedLab } from "../../support/resources/imported.ts";
import { type ResourceLab, resource } from "../../support/resources/lab.ts";

const BGP = { asn: 65001, routerId: "10.0.0.1" };
const POLICY = { name: "edge", statements: [{ name: 10, action: "accept" }] };
const peer = (spec: object = {}, more: object = {}) =>
  resource("BGPPeer", "peer", { address: "192.0.2.1", peerAs: 64511, ...spec }, more);

async function refusals(lab: ResourceLab, ...documents: object[]): Promise<string> {
  return (await lab.refusals(documents)).map(({ code, message }) => `${code} ${message}`).join("\n");
}

test.each([
  ["", /allRoutes cannot apply/u],
  [" no bgp ebgp-requires-policy\n", /^$/u],
])("frr with %j: allRoutes is accepted only if the routes would pass", async (setting, expected) => {
  const { lab } = await cliLab("frr", `router bgp 65001\n${setting}exit\n`);
  lab.isGuarded = true;
  expect(await refusals(lab, peer())).toContain("needs importPolicy and exportPolicy");
  expect(await refusals(lab, peer({}, { allRoutes: true }))).toMatch(expected);
});

describe("a resource that needs missing configuration", () => {
  const bgp = resource("BGP", "bgp", BGP);
  const internal = (more: object = {}) => peer({ peerAs: BGP.asn }, more);

  async function withoutBgp(isGuarded = true): Promise<ResourceLab> {
    return Object.assign(await importedLab("junos", [["RoutingPolicy", POLICY]]), { isGuarded });
  }

  test("is refused, unless the same put supplies that", async () => {
    const lab = await withoutBgp();
    expect(await refusals(lab, internal())).toBe("FailedPrecondition on r1: BGPPeer 192.0.2.1: BGP is not configured");
    expect(await refusals(lab, internal(), bgp)).toBe("");
  });

  test("waits if it asks to, and proceeds with a later put", async () => {
    const lab = await withoutBgp();
    await lab.put([internal({ wait: true })]);
    await lab.put([bgp]);
    expect(lab.text()).toContain("192.0.2.1");
  });

  test("keeps waiting if it would become a peer without policies, and its next put says so", async () => {
    const lab = await withoutBgp();
    await lab.put([peer({}, { wait: true })]);
    await lab.put([bgp]);
    expect(lab.text()).not.toContain("192.0.2.1");
    expect(await refusals(lab, peer({}, { wait: true }))).toContain("unfiltered-peer");
  });

  test("keeps waiting if its automatic retry would take another service's value", async () => {
    const named = (name: string, more: object = {}) => [
      {
        kind: "definition",
        name,
        version: "1",
        rules: [{ path: "/configuration/system/host-name", value: name }],
        ...more,
      },
      { kind: "service", name, definition: name, targets: ["r1"] },
    ];
    const resources = [{ kind: "BGPPeer", wait: true, spec: { address: "192.0.2.1", peerAs: BGP.asn } }];
    const lab = Object.assign(await withoutBgp(), { repair: false });
    await lab.put(named("first"));
    await lab.put(named("second", { resources }));
    await lab.put([bgp]);
    await lab.retry("second");
    expect([lab.status("first"), lab.text()]).toEqual(["consistent", expect.not.stringContaining("192.0.2.1")]);
    lab.remove("first");
    await lab.retry("second");
    expect(lab.text()).toContain("192.0.2.1");
  });

  test("behaves as before while its stored document is unchanged", async () => {
    const lab = await withoutBgp(false);
    await lab.put([peer()]);
    lab.isGuarded = true;
    expect([await refusals(lab, peer()), await refusals(lab, peer({ description: "x" }))]).toEqual([
      "",
      expect.stringContaining("FailedPrecondition"),
    ]);
    await lab.put([bgp]);
    expect(lab.text()).toContain("192.0.2.1");
  });
});

describe("a policy for a peer that has another", () => {
  const strict = (more: object = {}) => peer({ importPolicy: "strict" }, more);

  async function withOpenPeer(): Promise<ResourceLab> {
    const lab = await importedLab("junos", [
      ["BGP", BGP],
      ["RoutingPolicy", POLICY],
      ["RoutingPolicy", { name: "strict", statements: [{ name: 10, action: "reject" }] }],
      ["BGPPeer", { address: "192.0.2.1", peerAs: 64511, importPolicy: "edge" }],
    ]);
    return Object.assign(lab, { isGuarded: true });
  }

  test("is refused until the document says whether the other stays", async () => {
    const lab = await withOpenPeer();
    expect(await refusals(lab, strict())).toMatch(/^unrequested-effect .*the import chain is edge, strict/u);
    for (const each of [
      strict({ exclusive: true }),
      strict({ exclusive: false }),
      peer({ importPolicy: ["edge", "strict"] }),
    ])
      expect(await refusals(lab, each)).toBe("");
  });

  test("is accepted if the chain has it already", async () => {
    const lab = await withOpenPeer();
    await lab.put([strict({ exclusive: false })]);
    expect(await refusals(lab, strict())).toBe("");
  });

  test("is refused only in a repair if an override replaced it", async () => {
    const lab = await withOpenPeer();
    const overridden = lab.fork();
    const described = (description: string) => peer({ importPolicy: "edge", description });
    await lab.put([described("a")]);
    await overridden.put([peer({ importPolicy: "strict", description: "a" }, { exclusive: true })]);
    lab.acceptDrift(overridden);
    expect([await refusals(lab, described("a")), await refusals(lab, described("b"))]).toEqual(["", ""]);
    lab.repair = true;
    expect(await refusals(lab, described("a"))).toMatch(/^unrequested-effect /u);
  });

  test("may replace the one that the document named", async () => {
    const lab = await withOpenPeer();
    await lab.put([peer({ importPolicy: "edge" })]);
    expect(await refusals(lab, strict())).toBe("");
  });
});

describe("an exclusive list", () => {
  const SERVERS = "/configuration/system/ntp/server";
  const ntp = (name: string, hosts: readonly number[], more: object = {}) =>
    resource("NTP", name, { servers: hosts.map((host) => ({ address: `192.0.2.${host}` })) }, more);
  const template = (servers: readonly string[], ...rules: readonly object[]) => [
    { kind: "definition", name: "time", version: "1", parameters: { type: "object" }, rules },
    { kind: "service", name: "time", definition: "time", targets: ["r1"], parameters: { servers } },
  ];
  const loop = { path: `${SERVERS}[name='\${server}']`, for: "server in params.servers", exclusive: true };

  async function withServer(): Promise<ResourceLab> {
    const lab = await importedLab("junos", [["NTP", { servers: [{ address: "192.0.2.9" }] }]]);
    return Object.assign(lab, { isGuarded: true });
  }

  test("does not delete the entry of another service", async () => {
    const lab = await withServer();
    await lab.put([ntp("other", [2])]);
    const only = ntp("only", [1], { exclusive: true });
    for (const documents of [[only], template(["192.0.2.1"], loop)])
      expect(await refusals(lab, ...documents)).toMatch(/^unrequested-effect .*192\.0\.2\.2.* service other$/u);
    expect(await refusals(lab, ntp("only", [1, 2], { exclusive: true }))).toBe("");
    expect(await refusals(lab, only, ntp("other", [1]))).toBe("");
  });

  test.each([loop, { path: SERVERS, value: '${params.servers.map(s, {"name": s})}', exclusive: true }])(
    "is emptied by %j only if another rule states the empty list",
    async (rule) => {
      const lab = await withServer();
      const emptied = /^unrequested-effect .*would empty .*ntp server$/u;
      expect(await refusals(lab, ...template([], rule))).toMatch(emptied);
      const allowing = lab.fork();
      await lab.put(template(["192.0.2.1"], rule));
      expect(await refusals(lab, ...template([], rule))).toMatch(emptied);

      const empty = { path: SERVERS, value: [], exclusive: true };
      allowing.isGuarded = true;
      await allowing.put(template(["192.0.2.1"], rule, empty));
      expect(allowing.text()).toContain("192.0.2.1");
      await allowing.put(template([], rule, empty));
      expect(allowing.text()).not.toContain("192.0.2.");
    },
  );

  test("below a looped entry is emptied by a rule with the same loop", async () => {
    const members = {
      path: "/configuration/system/login/class[name='${name}']/apply-groups",
      for: 'name in ["ops"]',
      exclusive: true,
    };
    const computed = { ...members, value: "${params.servers}" };
    const lab = await withServer();
    await lab.put(template(["view"], computed));
    expect(await refusals(lab, ...template([], computed))).toMatch(/^unrequested-effect .*would empty/u);
    expect(await refusals(lab, ...template([], computed, { ...members, value: [] }))).toBe("");
  });

  test.each(["NTP", "DNS", "Syslog"])("of %s servers is never emptied by a resource's expression", async (kind) => {
    const [definition, service] = template([]);
    const resources = [{ kind, exclusive: true, spec: { servers: "${params.servers}" } }];
    const documents = [{ ...definition, rules: undefined, resources }, service!];
    expect(await refusals(await withServer(), ...documents)).toContain("must not be empty");
  });

  test("may stay empty", async () => {
    const lab = Object.assign(await emptyLab("junos"), { isGuarded: true });
    expect(await refusals(lab, ...template([], loop))).toBe("");
  });
});

test("a policy that rejects only BGP routes before it accepts exports the whole table", () => {
  const rejecting = (protocol: string): boolean =>
    acceptsWholeTable([
      { protocols: [protocol], matchesAll: false, action: "reject" },
      { protocols: [], matchesAll: true, action: "accept" },
    ]);
  expect([rejecting("bgp"), rejecting("ospf")]).toEqual([true, false]);
});

describe("the value of another service", () => {
  const path = "/configuration/system/host-name";
  const template = (name: string, value: string) => ({
    kind: "definition",
    name,
    version: "1",
    rules: [{ path, value }],
  });
  const service = (name: string, definition = name) => ({ kind: "service", name, definition, targets: ["r1"] });
  const named = (name: string, value: string) => [template(name, value), service(name)];

  async function withOwner(): Promise<ResourceLab> {
    const lab = Object.assign(await emptyLab("junos"), { isGuarded: true, repair: false });
    await lab.put(named("a", "one"));
    return lab;
  }

  test("is taken only with a repair, after which its new owner may change it", async () => {
    const lab = await withOwner();
    expect(await refusals(lab, ...named("b", "two"))).toMatch(
      /^unrequested-effect .*service a requires it to be .*one/u,
    );
    lab.repair = true;
    await lab.put(named("b", "two"));
    lab.repair = false;
    expect(await refusals(lab, ...named("b", "three"))).toBe("");
  });

  test.for([
    [{}, "add --repair b"],
    [{ refresh: ["b"], upgrade: { definition: "b", version: "2" } }, "add --repair b"],
    [{ refresh: ["b"] }, "run: tenure service refresh b"],
    [{ isUnfiled: true }, "propose the change as configuration lines"],
  ] as const)("is refused with a hint that the sender of %j can follow", ([submission, hint]) => {
    expect(repairHint({ files: [], ...submission }, "b")).toBe(hint);
  });

  test("may be shared, and is then changed in one put of both", async () => {
    const lab = await withOwner();
    await lab.put(named("b", "one"));
    expect(await refusals(lab, ...named("b", "two"))).toMatch(/^unrequested-effect /u);
    expect(await refusals(lab, ...named("a", "two"), ...named("b", "two"))).toBe("");
  });

  test("follows a new template, although a service that shares it is left outdated", async () => {
    const lab = await withOwner();
    await lab.put([service("b", "a")]);
    expect(await refusals(lab, template("a", "two"), service("b", "a"))).toBe("");
  });

  test("is still taken by a request of an earlier release", async () => {
    const lab = await withOwner();
    lab.isGuarded = false;
    expect(await refusals(lab, ...named("c", "two"))).toBe("");
  });
});

describe("an IPv6 ACL that drops neighbor discovery", () => {
  const WEB = { name: "web", version: "ipv6", entries: [{ action: "permit", protocol: "tcp" }] };
  const attach = [{ interface: "ge-0/0/1.0", direction: "in" }];
  const acl = (more: object = {}) => resource("ACL", "web", { ...WEB, attach, ...more });
  const labWith = async (spec: object): Promise<ResourceLab> => {
    const port = { name: "ge-0/0/1.0", ipv6: ["2001:db8::1/64"] };
    const lab = await importedLab("junos", [
      ["Interface", port],
      ["ACL", spec],
    ]);
    return Object.assign(lab, { isGuarded: true });
  };

  test("is attached only if the document decides", async () => {
    const lab = await labWith(WEB);
    expect(await refusals(lab, acl())).toMatch(/^unrequested-effect .*neighbor discovery/u);
    for (const neighborDiscovery of [true, false]) expect(await refusals(lab, acl({ neighborDiscovery }))).toBe("");
  });

  test("is adopted if it is attached already", async () => {
    expect(await refusals(await labWith({ ...WEB, attach, neighborDiscovery: false }), acl())).toBe("");
  });
});
