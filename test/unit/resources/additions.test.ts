/** A document that adds to an existing object changes nothing else, when it is put or removed. */
import { expect, test } from "vitest";
import { ciSet } from "../../support/resources/ci-sets.ts";
import { changesOf } from "../../support/resources/edits/trial.ts";
import { ResourceLab, resource } from "../../support/resources/lab.ts";
import { compileSet } from "../../support/resources/module-set.ts";
import { documentText } from "../../../services/discovery/document-text.ts";

const junos = await compileSet(ciSet("junos"));
const PORT = "/configuration/interfaces/interface[name='et-0/0/1']";
const TERM = "/configuration/policy-options/policy-statement[name='p']/term[name='a']/from";
const native = (subtrees: object[], more?: object): object => resource("Native", "own", { subtrees }, more);
const other = { path: "/configuration/interfaces/interface[name='et-0/0/9']", value: { mtu: 9000 } };

test.for([
  ["a port", { [`${PORT}/unit[name='0']/description`]: "core" }, { path: PORT, value: { mtu: 9000 } }],
  [
    "a nested empty container",
    { [`${PORT}/unit[name='0']/family/inet`]: undefined },
    { path: PORT, value: { unit: [{ name: 0, family: { inet: { mtu: 1400 } } }] } },
  ],
  ["an empty entry", { [PORT]: undefined }, { path: PORT, value: { mtu: 9000 } }],
  [
    "a leaf-list",
    { [`${TERM}/protocol[.='bgp']`]: undefined },
    { path: TERM.replace("/from", ""), value: { from: { protocol: ["static"] } } },
  ],
])("a Native resource that added to %s leaves it as it was", async ([, given, subtree]) => {
  const start = new ResourceLab(junos);
  await start.configure(given);
  for (const edit of [native([other, subtree]), native([other]), native([other], { exclusive: true })]) {
    const lab = start.fork();
    await lab.put([native([other, subtree])]);
    await lab.put([edit]);
    lab.remove("own");
    expect(lab.text()).toBe(start.text());
    expect([...lab.desired.items.values()].filter(({ retained }) => retained)).toEqual([]);
  }
});

test("a Native resource removes an entry whole if it stated all of it", async () => {
  const lab = new ResourceLab(junos);
  await lab.configure({ [`${TERM}/protocol[.='bgp']`]: undefined });
  await lab.put([native([{ path: TERM.replace("/from", ""), value: { from: { protocol: ["bgp"] } } }])]);
  const running = lab.fork();
  await running.configure({ [TERM.replace("from", "then/metric/metric")]: 5 });
  lab.acceptDrift(running);
  lab.remove("own");
  expect(lab.text()).not.toContain("term");
});

test.for(["defaults", "route[name='10.0.0.0/8']"])("a Junos next hop has the tag of %s, and leaves it", async (at) => {
  const [start, table] = [new ResourceLab(junos), "/configuration/routing-options/static"];
  await start.configure({
    [`${table}/route[name='10.0.0.0/8']/next-hop[.='192.0.2.1']`]: undefined,
    [`${table}/${at}/tag/metric-value`]: 100,
  });
  expect([...start.read("StaticRoute").found.values()][0].spec.nextHops).toMatchObject([{ tag: 100 }]);
  const [lab, nextHops] = [start.fork(), [{ address: "192.0.2.2", tag: 100 }]];
  await lab.put([resource("StaticRoute", "own", { prefix: "10.0.0.0/8", nextHops }, { exclusive: false })]);
  expect(lab.text()).not.toContain("qualified");
  lab.remove("own");
  expect(changesOf(start, lab)).toEqual([]);
});

test("a Native resource does not own whole an entry with another service's content", async () => {
  const lab = new ResourceLab(junos);
  await lab.put([resource("Interface", "port", { name: "et-0/0/1", description: "core" })]);
  await lab.put([native([{ path: PORT, value: { mtu: 9000 } }])]);
  expect(lab.desired.links.filter(({ service }) => service === "own").map(({ scope }) => scope)).toEqual([
    "node",
    "node",
  ]);
});

test("an adopted Native group cannot leave its peers, but an addition to it can", async () => {
  const [lab, group] = [new ResourceLab(junos), "/configuration/protocols/bgp/group[name='up']"];
  await lab.configure({
    [`${group}/import[.='(a && b)']`]: undefined,
    [`${group}/neighbor[name='192.0.2.1']/peer-as`]: "64500",
  });
  await lab.put([native([{ path: group, value: { "hold-time": 30 } }])]);
  lab.remove("own");
  const { proved } = await lab.discover({ kinds: ["BGPGroup"] });
  await lab.put(documentText(proved[0], "up", ["r1"]));
  expect(() => lab.remove("up")).toThrow("inherits its settings");
});

test("a Native resource that changed only the description of a group can leave its peers", async () => {
  const [lab, group] = [new ResourceLab(junos), "/configuration/protocols/bgp/group[name='up']"];
  await lab.configure({ [`${group}/description`]: "old", [`${group}/neighbor[name='192.0.2.1']/peer-as`]: "64500" });
  await lab.put([native([{ path: group, value: { description: "new" } }])]);
  lab.remove("own");
  expect(lab.text()).toContain("group up neighbor 192.0.2.1 peer-as 64500");
});

test("onRemove: restore, added later, keeps an existing entry that a Native resource owns whole", async () => {
  const start = new ResourceLab(junos);
  await start.configure({ [`${PORT}/mtu`]: 1500 });
  const [lab, subtrees] = [start.fork(), [{ path: PORT, value: { mtu: 9000, description: "core" } }]];
  await lab.put([native(subtrees)]);
  expect(lab.desired.links.map(({ scope }) => scope)).toContain("subtree");
  await lab.put([native(subtrees, { onRemove: "restore" })]);
  lab.remove("own");
  expect(changesOf(start, lab)).toEqual([]);
});

test("a Junos next hop requires the default tag that it relies on", async () => {
  const [lab, path] = [new ResourceLab(junos), "/configuration/routing-options/static/defaults/tag/metric-value"];
  await lab.configure({ [path]: 100 });
  await lab.put([
    resource("StaticRoute", "route", { prefix: "10.0.0.0/8", nextHops: [{ address: "192.0.2.2", tag: 100 }] }),
  ]);
  await lab.put([native([{ path, value: 200 }])]);
  expect(lab.status("route")).toBe("inconsistent");
});

test("a DNS server that is listed before an existing one leaves the order of the others", async () => {
  const lab = new ResourceLab(junos);
  const [first, second, added] = [1, 2, 9].map((host) => ({ address: `192.0.2.${host}` }));
  await lab.put([resource("DNS", "dns", { servers: [first, second] })]);
  lab.forgetServices();
  await lab.put([resource("DNS", "dns", { servers: [added, first] }, { exclusive: false })]);
  expect(lab.text().match(/192[\d.]+/gu)).toEqual(["192.0.2.9", "192.0.2.1", "192.0.2.2"]);
});

test("a term whose only action a Native resource replaced does not stay behind empty", async () => {
  const [lab, path] = [new ResourceLab(junos), TERM.replace("/from", "")];
  await lab.configure({ [`${path}/then/accept`]: undefined });
  await lab.put([native([{ path, value: { then: { reject: true } } }])]);
  lab.remove("own");
  expect(lab.text()).not.toContain("term");
});

const terms = (names, value) => [...names].map((name) => ({ path: TERM.replace("'a']/from", `'${name}']`), value }));
const accepting = (names) => terms(names, { then: { accept: true } });
const orderIn = (lab) =>
  lab
    .text()
    .match(/(?<=term )\w/gu)
    .join("");

test.for([
  ["additions move no term", terms("ba", { from: { protocol: ["bgp"] } }), "ab"],
  ["a new term goes before an addition", [...accepting("x"), ...terms("b", { from: { protocol: ["bgp"] } })], "axb"],
  [
    "a new term pulls no anchor along",
    [...accepting("x"), ...terms("b", { from: { protocol: ["bgp"] } }), ...terms("a")],
    "xab",
  ],
  ["a key is an anchor", [...accepting("x"), ...terms("b")], "axb"],
])("with a path for each imported term, %s", async ([, subtrees, order]) => {
  const lab = new ResourceLab(junos);
  await lab.put([native(accepting("ab"))]);
  lab.forgetServices();
  await lab.put([native(subtrees)]);
  expect(orderIn(lab)).toBe(order);
});

test("a term to which another service added stays in the order of its owner", async () => {
  const lab = new ResourceLab(junos);
  await lab.put([native(accepting("abc"))]);
  await lab.put([resource("Native", "more", { subtrees: terms("b", { from: { protocol: ["bgp"] } }) })]);
  await lab.put([native(accepting("abxc"))]);
  expect(orderIn(lab)).toBe("abxc");
});

test.for(["owned", "adopted later", "already so"])(
  "additions with their own paths move no term that is %s",
  async (origin) => {
    const [lab, from] = [new ResourceLab(junos), { protocol: ["bgp"] }];
    const base = (more?) => resource("Native", "base", { subtrees: terms("ab", { ...more, then: { accept: true } }) });
    await lab.put([base(origin === "already so" && { from })]);
    if (origin !== "owned") lab.forgetServices();
    await lab.put([native(terms("ba", { from }))]);
    expect(orderIn(lab)).toMatch(/^a+b+$/u);
    if (origin === "adopted later") await lab.put([base()]);
    await lab.put([native(terms("ba", { from: { protocol: ["bgp", "static"] } }))]);
    expect(orderIn(lab)).toMatch(/^a+b+$/u);
  },
);

test("an owner can move a term to which another service added", async () => {
  const lab = new ResourceLab(junos);
  await lab.put([native(accepting("abc"))]);
  await lab.put([resource("Native", "more", { subtrees: terms("b", { from: { protocol: ["bgp"] } }) })]);
  await lab.put([native(accepting("acb"))]);
  expect(orderIn(lab)).toBe("acb");
});

test("additions with their own paths move no term of an adopted portable policy", async () => {
  const lab = new ResourceLab(junos);
  await lab.put([
    native([
      ...terms("a", { from: { protocol: ["bgp"] }, then: { accept: true } }),
      ...terms("b", { then: { reject: true } }),
    ]),
  ]);
  lab.forgetServices();
  const document = documentText((await lab.discover({ kinds: ["RoutingPolicy"] })).proved[0], "policy", ["r1"]);
  expect(document).toContain("kind: RoutingPolicy");
  await lab.put(document);
  await lab.put([native(terms("ba", { then: { metric: { metric: 5 } } }))]);
  expect([orderIn(lab), lab.status("policy")]).toEqual([expect.stringMatching(/^a+b+$/u), "consistent"]);
});
