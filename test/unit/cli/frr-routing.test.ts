/** The FRR profile outside BGP. `test/peers/frr-patterns.test.ts` compares it with real routers. */
import { expect, test } from "vitest";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { commandsBetween } from "../../../plan/cli/commands.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { replayed } from "../../support/cli/transcript.ts";
import { valueOf } from "../../support/results.ts";

const { schema, read } = await cliModel("frr");
const dialect = dialectOf(schema);

/** The last row of the prediction. */
function outcome(release, typed) {
  const transcript = `frr version ${release}\n> ${typed.replaceAll(" > ", "\n> ")}`;
  return replayed({ dialect, read }, transcript).split("\n").at(-1);
}

function sent(before, after) {
  const onRelease = (config) => read(`frr version 8.4.4\n${config}`);
  const { commands } = valueOf(commandsBetween(dialect, onRelease(before), onRelease(after)));
  return commands
    .filter(({ mode }) => mode !== "leaves")
    .map(({ text }) => text)
    .join("; ");
}

test.each([
  ["both", "ip route 10.8.0.0 255.255.0.0 null0 1", "ip route 10.8.0.0/16 Null0"],
  ["both", "ip route 10.7.7.7/16 192.0.2.1 9 vrf red tag 4", "vrf red > ip route 10.7.0.0/16 192.0.2.1 tag 4 9"],
  ["both", "int e1 vrf red > ip pim sm", "interface e1 > ip pim"],
  ["both", "router ospf > passive-interface e1", "interface e1 > ip ospf passive"],
  ["both", "router ospf > redistribute conn metric-type 2", "router ospf > redistribute connected"],
  ["both", "router ospf6 > interface e1 area 0", "interface e1 > ipv6 ospf6 area 0"],
  ["both", "router ospf6 > router-id 192.0.2.1", "router ospf6 > ospf6 router-id 192.0.2.1"],
  [
    "both",
    "router isis A > lsp-gen-interval 1",
    "router isis A > lsp-timers gen-interval 1 refresh-interval 900 max-lifetime 1200",
  ],
  [
    "both",
    "interface e1 > evpn mh es-sys-mac 02:00:00:00:00:AB",
    "interface e1 > evpn mh es-sys-mac 02:00:00:00:00:ab",
  ],
  ["8.4", "ip pim rp 192.0.2.1", "ip pim rp 192.0.2.1 224.0.0.0/4"],
  ["10.3", "ip pim rp 192.0.2.1", "router pim > rp 192.0.2.1 224.0.0.0/4"],
  ["10.3", "interface e1 > link-params > max-bw 1250000", "interface e1 > link-params > max-bw 1.25e+06"],
  ["10.3", "interface e1 > link-params > admin-grp 0x0A", "interface e1 > link-params > admin-grp 0xa"],
  ["10.3", "interface e1 > link-params > packet-loss 0.5", "interface e1 > link-params > packet-loss 0.500000"],
])("on %s, %j is stored in FRR's spelling", (release, typed, stored) => {
  for (const each of release === "both" ? ["8.4", "10.3"] : [release]) expect(outcome(each, typed)).toBe(`+ ${stored}`);
});

test.each([
  ["interface lo > ip ospf network point-to-point", "a loopback has no network type"],
  ["router isis A > max-lsp-lifetime 1000", "at least 300 seconds longer"],
  ["router isis A > advertise-high-metrics", "upgrade to FRR 10"],
  ["bfd > peer 192.0.2.1 multihop", "add local-address"],
])("%j is refused with a remedy", (typed, remedy) => {
  expect(outcome("8.4", typed)).toContain(remedy);
});

test("OSPF networks are removed before an interface gets an area", () => {
  expect(sent("router ospf\n network 10.0.0.0/8 area 0", "interface e1\n ip ospf area 0\nrouter ospf")).toBe(
    "router ospf; no network 10.0.0.0/8 area 0; interface e1; ip ospf area 0",
  );
});

test("an unnumbered neighbor leaves its group without a change to the group", () => {
  const start = "router bgp 1\n neighbor G peer-group\n neighbor G remote-as 2\n neighbor e1 interface";
  expect(sent(`${start} peer-group G`, `${start} remote-as external`)).toBe(
    "router bgp 1; no neighbor e1; neighbor e1 interface remote-as external",
  );
});

test("segment routing ends before its area, and leaves no hidden setting", () => {
  const ospf = "router ospf\n router-info area\n segment-routing on\n segment-routing node-msd 8";
  expect(sent(`interface e1\n ip ospf area 0\n${ospf}`, "")).toBe(
    "router ospf; no segment-routing node-msd; no router ospf; interface e1; no ip ospf area",
  );
});

test("a block that a command inside it removed is entered again", () => {
  const block = "interface e1\n link-params\n  enable";
  expect(sent(`${block}\n  max-bw 2e+09`, block)).toBe("interface e1; link-params; no enable; link-params; enable");
});

test("an OSPFv3 key is removed with its value, as the short form crashes ospf6d", () => {
  const key = "ipv6 ospf6 authentication key-id 1 hash-algo md5 key sesame";
  expect(sent(`interface e1\n ${key}`, "")).toBe(`interface e1; no ${key}`);
});

test.each(["router ospf > network 10.0.0.0/8", "interface e1 > ip ospf", "interface e1 > ipv6 ospf6"])(
  "%j is negated with either notation of its area, or as the hint says",
  (line) => {
    const after = (command) => outcome("8.4", `${line} area 1 > ${command}`);
    const negated = `no ${line.split(" > ")[1]} area`;
    expect(after(`${negated} 0.0.0.1`)).toMatch(/^- /u);
    expect(after(after(`${negated} 2`).split("write: ")[1])).toMatch(/^- /u);
  },
);

test("a line with many EVPN targets is stored as one line for each", () => {
  const family = "router bgp 1 > address-family l2vpn evpn";
  expect(outcome("10.3", `${family} > route-target both 1:1 1:2 1:3 1:4`)).toBe(
    `+ ${family} > route-target export 1:4`,
  );
});

test("Lua matches have a pattern, and IPv6 redirect targets are refused", () => {
  expect(outcome("10.3", "route-map M permit 1 > match script s")).toBe("+ route-map M permit 1 > match script s");
  expect(outcome("10.3", "router bgp 1 > address-family ipv6 > rt6 redirect import ::1:5")).toContain("leave it out");
});

test("a port loses an address before a neighbor gets it", () => {
  const goal = "interface e1\n ip address 10.1.0.1/24\nrouter bgp 1\n neighbor 10.0.0.2 remote-as 2";
  expect(sent("interface e1\n ip address 10.0.0.2/24", goal)).toMatch(/no ip address.*neighbor/u);
});

test.each([
  ["", "interface e1\n link-params", "add the line enable"],
  ["router ospf6\n area 1 stub", "router ospf6\n area 0.0.0.1 stub", "use that notation"],
  ["interface e1\n ipv6 ospf6 area 1", "router ospf6\n area 0.0.0.1 stub", "use that notation"],
])("from %j, the router would never show %j", (before, after, remedy) => {
  expect(() => sent(before, after)).toThrow(remedy);
});

test("a large community of none is removed before another is set", () => {
  const entry = "route-map M permit 1\n set large-community";
  expect(sent(`${entry} none`, `${entry} 1:1:1`)).toContain("no set large-community; set large-community 1:1:1");
});

test("addresses are removed before their EIGRP process, whose daemon would crash otherwise", () => {
  const before = read("interface e1\n ip address 10.0.1.1/24\nrouter eigrp 1\n network 0.0.0.0/0");
  const sent = (after: string): string =>
    valueOf(commandsBetween(dialect, before, read(after)))
      .commands.map(({ text }) => text)
      .join(";");
  expect(sent("interface e2\n ip router isis A\nrouter isis A")).toMatch(/no ip address .*;no router eigrp 1/u);
  expect(sent("interface e1\n ip address 10.0.2.1/24")).toMatch(/no ip address .*;no router eigrp 1/u);
  expect(sent("interface e1\n ip address 10.0.1.1/24\nrouter eigrp 2")).toMatch(/^no router eigrp 1;router eigrp 2/u);
});
