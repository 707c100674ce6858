import { describe, expect, test } from "vitest";
import { cliModel } from "../../support/cli/dialects.ts";
import { BGP, EDGE_ROUTER, IPV4, typedDevice } from "../../support/cli/typed-device.ts";

const frr = await cliModel("frr");
const ios = await cliModel("cisco-ios-cli");
const router = (more = "") => typedDevice(frr, EDGE_ROUTER + more);

describe("commands are run on the configuration", () => {
  test.for([
    ["ip route 10.4.0.0 255.255.0.0 null0", ["+ ip route 10.4.0.0/16 Null0"]],
    ["router ospf\n passive-interface e3", ["+ interface e3 > ip ospf passive"]],
    ["ip prefix-list OWN permit 10.0.0.0/8", ["+ ip prefix-list OWN seq 10 permit 10.0.0.0/8"]],
    ["ip prefix-list OWN permit 203.0.113.0/24", []],
    ["route-map IN permit 10\n set comm 1:30 1:4", ["+ route-map IN permit 10 > set community 1:4 1:30"]],
    ["router bgp\n network 10.1.0.0/16", [`+ ${IPV4} > network 10.1.0.0/16`]],
    [`${BGP}\n address-family ipv4\n  neighbor 192.0.2.5 activate`, []],
    ["interface e1\n no shutdown\n ip ospf transmit-delay 1", []],
    ["interface e1\n shutdown\n no shutdown", []],
    ["interface e1\n description two  spaces", ["+ interface e1 > description two spaces"]],
    [
      `${BGP}\n neighbor 192.0.2.5 bfd profile F`,
      [`+ ${BGP} > neighbor 192.0.2.5 bfd`, `+ ${BGP} > neighbor 192.0.2.5 bfd profile F`],
    ],
    [
      `${BGP}\n no neighbor 192.0.2.1\n neighbor 192.0.2.1 remote-as 64497`,
      [`- ${IPV4} > neighbor 192.0.2.1 route-map IN in`, `- ${BGP} > neighbor 192.0.2.1 description transit`],
    ],
  ])("%j", ([text, difference]) => {
    expect(router().load(text)).toEqual(difference);
  });

  test("the order of the text reaches the planner", () => {
    const { written } = router().compile("ip route 10.9.0.0/16 Null0\nno router ospf");
    expect(written).toEqual([expect.stringContaining("10.9.0.0"), expect.stringContaining("router-ospf")]);
  });
});

describe("the block of a line", () => {
  const ROUTE = "ip route 10.4.0.0/16 Null0";

  test.for([
    ["no indentation", `int e1\ndesc core\n${ROUTE}`],
    ["too much indentation", `interface e1\n  description core\n    ${ROUTE}`],
    [
      "a session",
      `enable\nconf t\n interface e1\n\tdescription core\n quit\n ${ROUTE}\nEND\nclear bgp * soft in\nwr mem\n`,
    ],
    [
      "a log",
      `=~=~=~= PuTTY log 2030.01.02 =~=~=~=\r\nr1# conf t\r\nr1(config)# int e1\r\nr1(config-if)# desc core\r\nr1(config-if)# ${ROUTE}\r\nr1(config)# do wr\r\n[OK]\r\nr1(config)#`,
    ],
    ["commands outside configuration mode", `r1# debug bgp updates\nr1# no router ospf\nint e1\ndesc core\n${ROUTE}`],
    ["colours", `interface e1\n \u001B[32mdescription core\u001B[0m\n${ROUTE}`],
    ["a pager", `${ROUTE}\n --More-- \b\b\b\b    \b\b\b\binterface e1\n description core`],
  ])("is found in text with %s", ([, text]) => {
    expect(router().load(text)).toEqual(["+ interface e1 > description core", `+ ${ROUTE}`]);
  });

  test.for([
    [`vrf red\n${ROUTE}`, `+ vrf red > ${ROUTE}`],
    [`vrf red\n vni 5\n${ROUTE}`, `+ ${ROUTE}`],
    [`vrf red\nvni 5\nexit-vrf\n${ROUTE}`, `+ ${ROUTE}`],
    [`vrf red\n vni 5\n exit-vrf\n ${ROUTE}`, `+ ${ROUTE}`],
    [`vrf red\n vni 5\n end\n ${ROUTE}`, `+ ${ROUTE}`],
    [`r1(config)# vrf red\nr1(config-vrf)#\nr1# conf t\nr1(config)# ${ROUTE}`, `+ ${ROUTE}`],
    [
      `${BGP}\n address-family ipv6\n  network 2001:db8::/32\n  exit\n  neighbor 192.0.2.5 route-map IN in`,
      `+ ${IPV4} > neighbor 192.0.2.5 route-map IN in`,
    ],
    [`vrf red\n vni 5\nexit\n ${ROUTE}`, `+ ${ROUTE}`],
    [
      `${BGP}\n address-family ipv6\n  network 2001:db8::/32\n neighbor 192.0.2.5 activate`,
      `+ ${BGP} > address-family ipv6 unicast > neighbor 192.0.2.5 activate`,
    ],
    [
      `${BGP}\nneighbor G peer-group\naddress-family ipv6\nneighbor 192.0.2.5 peer-group G\nneighbor G activate`,
      `+ ${BGP} > address-family ipv6 unicast > neighbor G activate`,
    ],
  ])("follows indentation and exits where two modes take it: %j", ([text, line]) => {
    expect(router().load(text)).toContain(line);
  });
});

describe("a replacement", () => {
  const PRINTED = "!\nrouter ospf\n segment-routing on\nexit\n!\nend\n";

  test("keeps the lines that describe the installation, and names those that differ", () => {
    const file = `${EDGE_ROUTER.replace("8.4.4", "7.5").replace("hostname edge", "")}line vty\n`;
    expect(router().load(file, ["/"])).toEqual([]);
    expect(router().compile(file, ["/"]).notes).toEqual([
      'line 1: "frr version 7.5": not loaded, because no command changes it; the device keeps "frr version 8.4.4"',
    ]);
  });

  test.for([[["/"]], [[]]])("refuses a text for other defaults than the router's, replacing %j", ([replaced]) => {
    const file = EDGE_ROUTER.replace("traditional", "datacenter");
    expect(() => router().load(file, replaced)).toThrow('the device has "frr defaults traditional"');
  });

  test("takes the device's own lines as they are, even those that the dialect would refuse or rewrite", () => {
    const device = router(
      `${PRINTED}route-map A permit 1\n set community 1:9 1:2\n set weight x\nfuture\n interface e9`,
    );
    expect(device.load(device.text(), ["/"])).toEqual([]);
    expect(device.load(device.text())).toEqual([]);
  });

  test("derives a line from typed text, but not from another router's output", () => {
    const derived = "+ router ospf > router-info area";
    expect(router().load("router ospf\n segment-routing on", ["/"])).toContain(derived);
    expect(router().load(PRINTED, ["/"])).not.toContain(derived);
  });

  test("changes nothing the second time", () => {
    const device = router();
    const file = `${BGP}\n neighbor 192.0.2.5 remote-as 1\n neighbor 192.0.2.5 bfd profile F\nip prefix-list P permit any`;
    device.load(file, ["/"]);
    expect(device.load(file, ["/"])).toEqual([]);
  });

  test("of one subtree starts that subtree empty", () => {
    expect(router().load("ip prefix-list OWN deny any", ["/ip-prefix-list[name=OWN]"])).toEqual([
      "- ip prefix-list OWN seq 5 permit 203.0.113.0/24",
      "+ ip prefix-list OWN seq 10 deny any",
    ]);
  });

  test("can pause at every line, so that the server answers meanwhile", () => {
    const routes = Array.from({ length: 50 }, (_, at) => `ip route 10.${at}.0.0/16 Null0`);
    expect([...router().steps(routes.join("\n"), ["/"])].length).toBeGreaterThan(4 * routes.length);
  });

  test("by comments alone is refused", () => {
    expect(() => router().load("!\nend", ["/"])).toThrow("has nothing at /");
  });
});

test("a refusal names every bad line and its correction, and no secret", () => {
  const text = `interface e1
 descripton core
 ip ospf cost high
 ip ospf priority 300
 description why?
${BGP}
 neighbor 192.0.2.1 pasword hidden-word
 neighbor 192.0.2.77 description none
 no neighbor 192.0.2.1 description other
frobnicate 5`;
  expect(() => router().load(text)).toThrowErrorMatchingInlineSnapshot(`
    [Error: f:2:1: unknown keyword "descripton" [cli-text]
      try: write "description core"
    f:3:1: "ip ospf cost high": its values do not fit the command [cli-text]
      try: write ip ospf cost <1-65535> or ip ospf cost <1-65535> <ipv4>
    f:4:1: "ip ospf priority 300": its values do not fit the command [cli-text]
      try: write ip ospf priority <0-255>
    f:5:1: "description why?": a command can have only printable ASCII characters, and no question mark [cli-text]
      try: write it without such characters
    f:7:1: unknown keyword "pasword" [cli-text]
      try: write "neighbor 192.0.2.1 password (secret)"
    f:8:1: cannot write "neighbor 192.0.2.77 description none" in router bgp 64496: it needs "neighbor 192.0.2.77 (remote-as|peer-group|interface) ..."; add that line [cli-text]
    f:9:1: "no neighbor 192.0.2.1 description other": the line has another value on the device: "router bgp 64496 > neighbor 192.0.2.1 description transit" [cli-text]
      try: to remove that line, write: no neighbor 192.0.2.1 description
    f:10:1: "frobnicate 5": it matches no pattern of the profile [cli-text]
      try: correct it; if the device prints it this way, add a pattern or repeat the command with --allow-unmatched-lines]
  `);
});

test.for([
  ["routr bgp 64496\n bgp routerid 192.0.2.9", /write "router bgp 64496"[^]*f:2[^]*write "bgp router-id 192.0.2.9"$/u],
  ["interface e1\n description corr\be", /f:2.*control character/u],
  ["vrf red\nexit-vfr\nip route 10.4.0.0/16 Null0", /does not close "vrf red"[^]*write exit-vrf$/u],
  ["vrf red\n vni 5\ninterface e1\n no vrf red", /f:4.*would remove global configuration/u],
  ["no vrf red\n no ip route 10.4.0.0/16 Null0", /f:1.*would apply elsewhere/u],
  ["interface e1\n ip ospf mess 999 m hidden", /"ip ospf mess 999 m \(secret\)"/u],
  ["router isis A\n area-p clear hidden x", /"area-p \(secret\)"/u],
  [`${BGP}\n neighbor 192.0.2.1 p hidden`, /"neighbor 192.0.2.1 p \(secret\)"/u],
  ["ip ospf cost 5", /write it under interface$/u],
  ["interface e1\n shutdown ! for now", /put the comment on a line of its own$/u],
])("%j is refused with what to write", ([text, message]) => {
  expect(() => router().load(text)).toThrow(message);
});

test("a line of very many words is refused before it is matched", () => {
  expect(() => router().load(`route-map IN permit 10\n set community${" 1:1".repeat(500)}`)).toThrow("500 words");
});

describe("a dialect that lacks patterns", () => {
  const PORT = "interface GigabitEthernet1";
  const VLANS = "switchport trunk allowed vlan";
  const CONFIG = `ip rcmd rsh-enable\n${PORT}\n ip address 192.0.2.1 255.255.255.0\n ${VLANS} 10,20\n tx-ring-limit 30\n`;
  const device = () => typedDevice(ios, CONFIG);

  test.for([
    ["no ip rcmd rsh-enable\nno ip finger", ["- ip rcmd rsh-enable", "+ no ip finger"]],
    [`conf t\n${PORT}\nshut\nexit\nip finger\nend`, [`+ ${PORT} > shutdown`, "+ ip finger"]],
    [`${PORT}\n vrf forwarding RED`, [`+ ${PORT} > vrf forwarding RED`]],
    [`${PORT}\n ${VLANS} remove 20`, [`- ${PORT} > ${VLANS} 10,20`, `+ ${PORT} > ${VLANS} 10`]],
    [`${PORT}\n ${VLANS} 5\n ${VLANS} add 7`, [`- ${PORT} > ${VLANS} 10,20`, `+ ${PORT} > ${VLANS} 5,7`]],
  ])("%j", ([text, difference]) => {
    expect(device().load(text)).toEqual(difference);
  });

  test.for(["snmp-agent comm", "vault passw", "ppp eap pass", "vault-server ke"])(
    "%s is refused, because the secret after it would stay readable",
    (start) => {
      expect(() => device().load(`${start} hidden`)).toThrow(
        `"${start} (secret)": it matches no pattern, so its secret`,
      );
    },
  );

  test("add asks only for its own numbers", () => {
    expect(device().compile(`${PORT}\n ${VLANS} add 30`).clear).toEqual([expect.stringContaining("'30'")]);
  });

  test("a line in a range of blocks goes into each", () => {
    const difference = typedDevice(ios, "vtp mode off").load("vlan 5-6\nname lab");
    expect(difference).toEqual(["+ vlan 5", "+ vlan 5 > name lab", "+ vlan 6", "+ vlan 6 > name lab"]);
  });

  test("an unknown line is refused if its block or its effect is unclear", () => {
    expect(() => device().load(`${PORT}\nip irdp`)).toThrow(/f:2[^]*indent it, or write exit/u);
    expect(() => device().load(`${PORT}\n no tx-ring-limit`)).toThrow('write "no tx-ring-limit 30"');
    expect(device().compile(`${PORT}\n tx-ring-limit 60`).notes).toEqual([
      expect.stringContaining('"tx-ring-limit 30"'),
    ]);
  });

  test("repeated lines and text blocks load as they are printed", () => {
    const printed = "banner motd ^C\nr1# conf t\nend\n^C\nip access-list standard A\n remark -\n deny any\n remark -\n";
    const own = typedDevice(ios, printed);
    const before = own.text();
    own.load(printed, ["/"]);
    expect(own.text()).toBe(before);
  });
});
