/** What pasted lines mean for the documents of an adopted router. */
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { mergeFindings } from "../../../../services/discovery/merge-findings.ts";
import { pullInMemory } from "../../../support/pull/pull-in-memory.ts";
import { cliLab } from "../../../support/resources/cli-lab.ts";
import { emptyLab } from "../../../support/resources/imported.ts";
import { resource } from "../../../support/resources/lab.ts";
import { RESOURCE_MODULES } from "../../../support/resources/module-set.ts";

type CliLab = Awaited<ReturnType<typeof cliLab>>;

function paste({ lab, model, text }: CliLab, lines: string): void {
  const running = lab.fork();
  running.load(model.read(`${text().replace(/^end\s*$/mu, "")}\n${lines}`));
  lab.acceptOverrides(running);
}

const exclusive = (...subtrees: object[]): object => resource("Native", "own", { subtrees }, { exclusive: true });

describe("an exclusive Native document has all entries of its name", () => {
  const MAP = { path: "/route-map[name=IN6][seq=10]", value: { action: "permit" } };
  const LIST = { path: "/ip-prefix-list-seq[name=IN6][seq=10]", value: { rule: "permit 10.0.0.0/8" } };

  test.for([
    ["frr", MAP, "route-map IN6 deny 5"],
    ["ios", MAP, "route-map IN6 deny 5"],
    ["eos", MAP, "route-map IN6 deny 5"],
    ["eos", LIST, "ip prefix-list IN6 seq 5 deny 10.1.0.0/16"],
    [
      "frr",
      { path: "/access-list[name=IN6]", value: { seq: [{ seq: 10, rule: "permit any" }] } },
      "access-list IN6 seq 5 deny 10.1.0.0/16",
    ],
  ] as const)("%s: %j", async ([platform, subtree, line]) => {
    const router = await cliLab(platform, "!\n");
    const { lab, text } = router;
    await lab.put([exclusive(subtree)]);
    paste(router, line.replace("IN6", "OTHER"));
    expect(lab.status("own")).toBe("consistent");
    const before = text();
    paste(router, line);
    expect(lab.status("own")).toBe("inconsistent");

    await lab.put([exclusive(subtree)]);
    expect(text()).toContain(line);
    lab.repair = true;
    await lab.put([exclusive(subtree)]);
    expect(text()).toBe(before);
  });

  test("in a flat prefix list of IOS-XE", async () => {
    const paths = [fileURLToPath(new URL("../../../support/resources/modules/iosxe-prefix-lists", import.meta.url))];
    const lab = await emptyLab({ paths, implement: RESOURCE_MODULES.iosxe });
    const entry = (no: number): string => `/native/ip/prefix-lists/prefixes[name='own'][no='${no}']`;
    await lab.put([exclusive({ path: entry(10), value: { action: "permit" } })]);
    const running = lab.fork();
    running.forgetServices();
    await running.configure({ [`${entry(5)}/action`]: "deny" });
    lab.acceptOverrides(running);
    expect(lab.status("own")).toBe("inconsistent");
  });
});

describe.for(["shutdown", "shutdown message maint"])("a group with %s", (line) => {
  const CONFIG = `router bgp 65001
 neighbor TRANSIT peer-group
 neighbor TRANSIT remote-as 65002
 neighbor 192.0.2.2 peer-group TRANSIT
 neighbor 192.0.2.3 peer-group TRANSIT
 neighbor 192.0.2.3 shutdown`;
  const SHUTDOWN = ` neighbor TRANSIT ${line}`;

  test("has members that are discovered as BGPPeer", async () => {
    const { lab } = await cliLab("frr", `${CONFIG}\n${SHUTDOWN}`);
    const { proved } = await lab.discover();
    expect(proved.filter(({ obstacles }) => obstacles !== undefined)).toEqual([]);
  });

  test("leaves the documents of its members unchanged in a pull", async () => {
    const router = await cliLab("frr", CONFIG);
    const [file] = mergeFindings([{ device: "r1", ...(await router.lab.discover()) }], []).files;
    await router.lab.put(file.text);
    paste(router, `router bgp 65001\n${SHUTDOWN}`);
    const shutDown = router.text();

    const files = [{ name: file.path, text: file.text }];
    const { after, notes } = await pullInMemory(router.lab, files, files);
    const members = (text: string): string[] => text.split("---\n").filter((each) => each.includes("192.0.2."));
    expect(notes).toEqual([]);
    expect(members(after[0].text)).toEqual(members(file.text));
    expect(after[0].text).toContain("shutdown");
    await router.lab.put(after[0].text);
    expect(router.text()).toBe(shutDown);
  });

  test("gets a new member, with a warning that it stays down", async () => {
    const { lab, put } = await cliLab("frr", `${CONFIG}\n${SHUTDOWN}`);
    const commands = await put("BGPPeer", { address: "192.0.2.4", group: "TRANSIT" });
    expect(commands).toEqual(["router bgp 65001", "neighbor 192.0.2.4 peer-group TRANSIT"]);
    expect(lab.warnings).toContainEqual(expect.stringContaining("stays down while group TRANSIT is shut down"));
  });
});

describe("the IP version of a prefix list", () => {
  const list = (prefix: string): object => resource("PrefixList", "own", { name: "OWN", entries: [{ prefix }] });
  const statements = [{ name: 10, match: { prefixList: "OWN" }, action: "accept" }];
  const policy = resource("RoutingPolicy", "map", { name: "OWN", statements });
  const OWN = "ip prefix-list OWN seq 5 permit 192.0.2.0/24\n";

  test.for([
    ["is unused", []],
    ["has its only user in the same put", [policy]],
  ] as const)("can change if the list %s", async ([, others]) => {
    const { lab, text } = await cliLab("frr", "!\n");
    await lab.put([list("192.0.2.0/24"), ...others]);
    await lab.put([list("2001:db8::/32"), ...others]);
    expect(text()).toContain("ipv6 prefix-list OWN");
    expect(text()).not.toMatch(/ip (?:address )?prefix-list/u);
  });

  test.for([
    "route-map IN permit 10\n match ip address prefix-list OWN\nexit\n",
    "router bgp 65000\n neighbor 10.0.0.1 remote-as 65001\n address-family ipv4 unicast\n  neighbor 10.0.0.1 prefix-list OWN in\n exit-address-family\nexit\n",
    "router ospf\n area 0.0.0.1 filter-list prefix OWN in\nexit\n",
    "router rip\n distribute-list prefix OWN in\nexit\n",
    "interface eth1\n ip multicast boundary oil OWN\nexit\n",
  ])("cannot change while %j uses the list", async (user) => {
    const { lab } = await cliLab("frr", OWN + user);
    await lab.put([list("192.0.2.0/24")]);
    expect(await lab.refusals([list("2001:db8::/32")])).toMatchObject([
      { message: expect.stringContaining("ipv4 prefix list OWN cannot change its IP version") },
    ]);
  });
});

test("an exclusive redistribute list also removes a source that only one family has", async () => {
  const { lab, text } = await cliLab(
    "frr",
    `router bgp 65001
 address-family ipv4 unicast
  redistribute connected
 exit-address-family
 address-family ipv6 unicast
  redistribute connected
  redistribute static
 exit-address-family`,
  );
  const spec = { asn: 65_001, addressFamilies: ["ipv4", "ipv6"], redistribute: ["connected"] };
  await lab.put([resource("BGP", "bgp", spec, { exclusive: true })]);
  expect(text().match(/redistribute \w+/gu)).toEqual(["redistribute connected", "redistribute connected"]);
});
