/** `tenure compare` as a person runs it: what has to change between two files. */
import { describe, expect, test } from "vitest";
import { type OfflineRun, offlineLab } from "../../support/offline-lab.ts";

const lab = offlineLab();
const yang = ["--yang", "models"];

const RULES = `module lab-rules {
  yang-version 1.1;
  namespace "urn:t:lab-rules";
  prefix lr;
  container rules {
    list rule { key name; ordered-by user; leaf name { type string; } leaf action { type string; } }
    choice pace { leaf fast { type empty; } leaf seconds { type uint32; } }
  }
}
`;
lab.write("models/lab-rules.yang", RULES);

const net = (content: object): object => ({ "lab-net:net": { hostname: "r1", ...content } });
const rules = (content: object): object => ({ "lab-rules:rules": content });

async function compare(desired: object, observed: object, ...options: readonly string[]): Promise<OfflineRun> {
  lab.write("desired.json", JSON.stringify(desired));
  lab.write("observed.json", JSON.stringify(observed));
  return lab.run(["compare", ...yang, ...options, "desired.json", "observed.json"]);
}

function lines(run: OfflineRun): readonly unknown[] {
  return run.out
    .split("\n")
    .filter((line) => line !== "")
    .map((line) => JSON.parse(line) as unknown);
}

describe("compare", () => {
  test("prints one JSON object an operation, in an order that is safe, and ends with 3", async () => {
    const observed = net({ port: [{ name: "a", mtu: 1400 }, { name: "b" }], uplink: "b", tag: ["x"] });
    const run = await compare(net({ port: [{ name: "a", mtu: 9000 }, { name: "c" }], uplink: "c" }), observed);
    expect(run.code).toBe(3);
    expect(run.err).toBe("");
    expect(lines(run)).toEqual([
      { op: "delete", path: "/lab-net:net/tag[.='x']", before: "x" },
      { op: "replace", path: "/lab-net:net/port[name='a']/mtu", before: 1400, after: 9000 },
      { op: "create", path: "/lab-net:net/port[name='c']", after: { name: "c" } },
      { op: "replace", path: "/lab-net:net/uplink", before: "b", after: "c" },
      { op: "delete", path: "/lab-net:net/port[name='b']", before: { name: "b" } },
    ]);
  });

  test("says where entries of the user's order go, and what goes by itself", async () => {
    const observed = rules({ rule: ["a", "x", "b", "c"].map((name) => ({ name })), seconds: 5 });
    const run = await compare(rules({ rule: ["c", "a", "b", "n"].map((name) => ({ name })), fast: [null] }), observed);
    expect(lines(run)).toEqual([
      { op: "delete", path: "/lab-rules:rules/rule[name='x']", before: { name: "x" } },
      {
        op: "create",
        path: "/lab-rules:rules/fast",
        after: [null],
        implied: [{ path: "/lab-rules:rules/seconds", before: 5 }],
      },
      { op: "move", path: "/lab-rules:rules/rule[name='c']", insert: { where: "first" } },
      {
        op: "create",
        path: "/lab-rules:rules/rule[name='n']",
        after: { name: "n" },
        insert: { where: "after", anchor: "/lab-rules:rules/rule[name='b']" },
      },
    ]);
  });

  test("ends with 0 and prints nothing where there is no difference, be one file XML and the other JSON", async () => {
    lab.write("desired.xml", '<net xmlns="urn:t:lab-net"><hostname>r1</hostname><tag>b</tag><tag>a</tag></net>');
    lab.write("observed.json", JSON.stringify(net({ tag: ["a", "b"] })));
    const same = await lab.run(["compare", ...yang, "desired.xml", "observed.json"]);
    expect(same).toEqual({ code: 0, out: "", err: "no difference\n" });
    expect(JSON.parse((await lab.run(["compare", ...yang, "--json", "desired.xml", "observed.json"])).out)).toEqual({
      operations: [],
      findings: [],
    });
    expect(lab.launch(["compare", ...yang, "desired.xml", "-"], "{}")).toMatchObject({ code: 3, err: "" });
  });

  test("--defaults says how to read what the server shows and what it hides", async () => {
    const [written, absent] = [net({ port: [{ name: "a", mtu: 1500 }] }), net({ port: [{ name: "a" }] })];
    const mtu = "/lab-net:net/port[name='a']/mtu";
    expect(await compare(written, absent)).toMatchObject({
      code: 0,
      out: "",
      err: expect.stringContaining(mtu) as string,
    });
    expect(await compare(absent, written, "--defaults", "report-all")).toMatchObject({
      code: 0,
      err: "no difference\n",
    });
    expect(await compare(written, absent, "--defaults", "trim")).toMatchObject({ code: 0, err: "no difference\n" });
    const changed = await compare(absent, net({ port: [{ name: "a", mtu: 1400 }] }), "--defaults", "trim");
    expect(lines(changed)).toEqual([{ op: "delete", path: mtu, before: 1400, default: 1500 }]);
  });

  test("--as writes what a protocol would send", async () => {
    const ordered = (...names: readonly string[]): object => rules({ rule: names.map((name) => ({ name })) });
    const pair = [ordered("c", "a", "b"), ordered("a", "b", "c")] as const;
    const netconf = await compare(...pair, "--as", "netconf");
    expect(netconf).toMatchObject({ code: 3, err: "" });
    expect(netconf.out).toMatch(/^<config .*\n {2}<rules .*\n {4}<rule [^>]*yang:insert="first"[^]*<\/config>\n$/u);
    expect(JSON.parse((await compare(...pair, "--as", "restconf")).out)).toMatchObject({
      "ietf-yang-patch:yang-patch": {
        "patch-id": "compare",
        edit: [{ operation: "move", target: "/lab-rules:rules/rule=c", where: "first" }],
      },
    });
    const gnmi = await compare(...pair, "--as", "gnmi");
    expect(gnmi.err).toBe("/lab-rules:rules/rule is set as a whole: gNMI cannot address a part of it\n");
    expect(JSON.parse(gnmi.out)).toEqual({
      replace: [{ path: "/rules", val: { "lab-rules:rule": [{ name: "c" }, { name: "a" }, { name: "b" }] } }],
    });
    expect(JSON.parse((await compare(...pair, "--as", "gnmi", "--json")).out)).toMatchObject({
      operations: [{ op: "move" }],
      wholeLists: ["/lab-rules:rules/rule"],
    });
    expect(await compare(net({}), net({ port: [{ name: "*" }] }), "--as", "gnmi")).toMatchObject({
      code: 1,
      out: "",
      err: expect.stringContaining("[path-not-expressible]") as string,
    });
  });

  test("refuses what does not fit the modules, with its place and before anything is said", async () => {
    lab.write("unknown.json", '{"lab-net:net":{\n  "hostnme": "r1"}}');
    lab.write("observed.json", JSON.stringify(net({})));
    const unknown = await lab.run(["compare", ...yang, "observed.json", "unknown.json"]);
    expect(unknown).toMatchObject({ code: 1, out: "" });
    expect(unknown.err).toMatch(
      /^error: unknown\.json does not fit the modules\n.*unknown\.json:2:3: .*\[unknown-node\]/u,
    );
    expect(await lab.run(["compare", ...yang, "observed.json", "gone.json"])).toMatchObject({ code: 1, out: "" });
    expect(await lab.run(["compare", ...yang, "-", "-"])).toMatchObject({ code: 2, out: "" });
    expect(await lab.run(["compare", ...yang, "observed.json"])).toMatchObject({ code: 2, out: "" });
  });
});
