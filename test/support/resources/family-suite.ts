/** What every model family must do on published modules. */
import { readFileSync, writeFileSync } from "node:fs";
import { beforeAll, expect, test } from "vitest";
import { itemsOf } from "../../../codec/items.ts";
import { dataToXml } from "../../../codec/xml/data-to-xml.ts";
import { formatXml } from "../../../codec/xml/format-xml.ts";
import type { DeviceMetadata } from "../../../model/device-metadata.ts";
import { formatDiagnostic } from "../../../model/diagnostic.ts";
import { schemaPathOf } from "../../../model/path.ts";
import type { Schema } from "../../../model/schema.ts";
import { withoutPauses } from "../../../model/steps.ts";
import { type DataTree, emptyTree } from "../../../model/tree.ts";
import { judgeChange } from "../../../plan/validation-findings.ts";
import { entriesOf } from "../../../resources/family.ts";
import { replaceableLists } from "../../../resources/lists.ts";
import { resourceKey } from "../../../resources/read-resources.ts";
import { missingFields } from "./covers.ts";
import { KINDS, capabilitiesOf, familyOf } from "../../../resources/families.ts";
import { evaluateRule, judgeDevice } from "../../../analysis/compliance/evaluate-rule.ts";
import { ruleAnswer } from "../../../analysis/compliance/rule-answer.ts";
import { readServiceDocuments } from "../../../services/documents/documents.ts";
import { nodeReader } from "../../../analysis/query/node-reader.ts";
import { filterOf } from "../../../services/ownership/draft/used-filters.ts";
import { waitingConditions } from "../../../services/resources/conditions.ts";
import { diagnosticsOf, valueOf } from "../results.ts";
import { missingYanglintProgram } from "../yanglint.ts";
import { ResourceLab, resource } from "./lab.ts";
import { type ModuleSet, compileSet, yanglintErrors } from "./module-set.ts";
import { expectRebuild } from "./rebuild.ts";
import { ruleResult } from "./rule-result.ts";
import {
  type FamilyName,
  NAMING,
  type Sample,
  UNCOVERED,
  VENDOR_SETTINGS,
  policyService,
  samplesFor,
} from "./samples.ts";
import { statusReaderOf } from "../../../resources/family.ts";

export interface FamilyCase extends ModuleSet {
  readonly title: string;
  /** Names the golden file. Default: the title. */
  readonly golden?: string;
  readonly family: FamilyName;
  /** `KIND` or `KIND.FIELD` that these modules cannot express. */
  readonly lacks?: readonly string[];
  /** `KIND.FIELD` whose value the model does not store as it was given. */
  readonly lossy?: readonly string[];
  /** By sample name: fields in place of values that these modules cannot express, or `omit` for the whole sample. */
  readonly adapted?: Readonly<Record<string, Sample["spec"] | "omit">>;
  /** In place of the family's VENDOR_SETTINGS. */
  readonly settings?: object;
  /** Match the `must` and `when` expressions that valid configuration fails. */
  readonly moduleFaults?: readonly (RegExp | undefined)[];
  /** `getconfig` checks structure and types only. Default: `config`. */
  readonly yanglint?: "getconfig" | "cannot-load";
  /** The modules to give yanglint, if it cannot load all. */
  readonly yanglintModules?: RegExp;
  /** The kinds that need the other modules. */
  readonly yanglintLacks?: readonly string[];
}

/** Junos installs several paths only with a policy on its forwarding table. */
const MULTIPATH = {
  iosxe: /maximum-paths ebgp 4/u,
  junos: /load-balance per-packet.*multipath.*forwarding-table export tenure-ecmp/su,
  openconfig: /use-multiple-paths.*maximum-paths 4/su,
  srlinux: /multipath .*(?:maximum-paths|max-paths-level-1) 4/u,
};

const documentsOf = (samples: readonly Sample[]): object[] =>
  samples.map(({ kind, name, spec }) => resource(kind, name, spec));

export function without(samples: readonly Sample[], lacks: readonly string[]): Sample[] {
  return samples
    .filter(({ kind }) => !lacks.includes(kind))
    .map((each) => ({
      ...each,
      spec: Object.fromEntries(Object.entries(each.spec).filter(([field]) => !lacks.includes(`${each.kind}.${field}`))),
    }));
}

export function familySuite(set: FamilyCase): void {
  const { title, golden = title, family, lacks = [] } = set;
  const all = samplesFor(family).flatMap((each) => {
    const fields = set.adapted?.[each.name];
    return fields === "omit" ? [] : [{ ...each, spec: { ...each.spec, ...fields } }];
  });
  const samples = without(all, lacks);
  let schema: Schema;
  beforeAll(async () => {
    schema = await compileSet(set);
  });

  /** Many tests start from the same documents. */
  const prepared = new Map<string, ResourceLab>();
  async function labWith(documents: readonly object[], metadata?: DeviceMetadata): Promise<ResourceLab> {
    const key = JSON.stringify([documents, metadata]);
    const known = prepared.get(key);
    if (known !== undefined) return known.fork();
    const lab = new ResourceLab(schema, metadata);
    if (family !== "ietf") await lab.put(policyService(family));
    lab.forgetServices();
    if (documents.length > 0) expect((await lab.put(documents)).flatMap(waitingConditions)).toEqual([]);
    prepared.set(key, lab);
    return lab.fork();
  }

  function findings(lab: ResourceLab): string[] {
    const { introduced } = judgeChange(emptyTree(schema), lab.tree(), undefined);
    return introduced
      .filter(({ expected = "" }) => set.moduleFaults?.some((fault) => fault?.test(expected)) !== true)
      .map(formatDiagnostic);
  }

  test("every field maps to the expected, valid configuration; a second put changes nothing", async () => {
    const lab = await labWith(documentsOf(samples));
    const file = new URL(`../../golden/resources/${golden}.txt`, import.meta.url);
    if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(file, lab.text());
    expect(lab.text()).toBe(readFileSync(file, "utf8"));
    expect(findings(lab)).toEqual([]);
    for (const document of documentsOf(samples)) await lab.put([document]);
    expect(lab.text()).toBe(readFileSync(file, "utf8"));
  });

  test("the summary tells what the discovered files give an empty device", async () => {
    const lab = await labWith(documentsOf(samples));
    await lab.configure(UNCOVERED[family]);
    lab.load(lab.tree());
    const { failures, findings: found } = await expectRebuild(lab);
    expect(failures).toEqual([]);
    expect(found.proved.filter(({ kind }) => kind === "Native")).not.toEqual([]);
    expect(found.share.rest.filter(({ reason }) => reason === "no-document")).toEqual([]);
  });

  test("a service of an earlier release keeps what it created", async () => {
    const lab = await labWith(documentsOf(samples));
    const text = lab.text();
    lab.forgetOrigins();
    await lab.put(documentsOf(samples));
    expect(lab.text()).toBe(text);
  });

  test.each(["items", "tree"] as const)("reading what was ensured gives the spec back, from %s", async (from) => {
    const lab = await labWith(documentsOf(samples));
    for (const { kind, name, spec } of samples) {
      const { schema: fields, isOrdered = false } = KINDS.get(kind)!;
      const wanted = fields.parse(spec);
      const read = lab.read(kind, from).found.get(resourceKey(kind, wanted))?.spec;
      const missing = missingFields(read, wanted, isOrdered).filter(
        (field) => !set.lossy?.includes(`${kind}.${field}`),
      );
      expect.soft(missing, `${kind} ${name} was read as ${JSON.stringify(read)}`).toEqual([]);
    }
  });

  test("a query finds every kind, and the same in the columns that it consulted", async () => {
    const lab = await labWith(documentsOf(samples));
    const all = itemsOf(lab.tree()).map(
      (item) => ({ item, setBy: { kind: "import" }, since: 1, retained: false }) as const,
    );
    for (const kind of new Set(samples.map((each) => each.kind))) {
      const reader = nodeReader({ kind }, { schema });
      if (!("read" in reader)) throw new Error(reader.message);
      const whole = withoutPauses(reader.read({ items: all }));
      const { dependsOn = "all" } = whole;
      if (dependsOn === "all") throw new Error(`${kind} needs the whole device`);
      const items = all.filter(({ item }) => dependsOn.has(schemaPathOf(item.path)));
      expect.soft(withoutPauses(reader.read({ items })), kind).toEqual(whole);
      expect.soft(items.length, kind).toBeLessThan(all.length / 2);
      expect.soft(whole.nodes.length, kind).toBe(lab.read(kind).found.size);
      if (kind === "BGPPeer")
        expect(whole.nodes.map(({ value }) => value)).toEqual(
          expect.arrayContaining(
            samples
              .filter((each) => each.kind === kind)
              .map(({ spec }) =>
                expect.objectContaining({ address: spec["address"], peerAs: BigInt(Number(spec["peerAs"])) }),
              ),
          ),
        );
    }
  });

  test("case 329: a rule on a field that the family cannot read is unknown, with and without objects", async () => {
    const model = { schema };
    const capabilities = capabilitiesOf(familyOf([...schema.roots.values()])!);
    for (const lab of [await labWith(documentsOf(samples)), await labWith([])]) {
      const items = itemsOf(lab.tree()).map(
        (item) => ({ item, setBy: { kind: "import" }, since: 1, retained: false }) as const,
      );
      for (const [kind, { unsupported = {} }] of capabilities)
        for (const field of Object.keys(unsupported)) {
          const document = {
            kind: "compliance",
            name: "r",
            devices: "*",
            resource: kind,
            condition: `!has(value.${field})`,
          };
          const rule = valueOf(readServiceDocuments("r.json", JSON.stringify(document)))[0].compliance;
          const answer = withoutPauses(nodeReader({ kind }, model).read({ items }));
          for (const { value } of answer.nodes) expect(value).not.toHaveProperty(field);
          expect(
            evaluateRule(rule, [withoutPauses(judgeDevice(rule, { name: "r1" }, ruleAnswer(answer, model)))], 0),
          ).toMatchObject([{ result: "unknown", reason: expect.stringContaining(`cannot read the field ${field}`) }]);
        }
    }
  });

  test("a rule on a kind or field that the modules lack is unknown", async () => {
    const [lab, empty] = [await labWith(documentsOf(samples)), new ResourceLab(schema)];
    for (const kind of new Set(all.map((each) => each.kind)))
      expect.soft(ruleResult(empty, kind, "true") === "unknown", kind).toBe(lacks.includes(kind));
    // Their values follow from other nodes.
    const implied = ["ACL.neighborDiscovery", "BGPPeer.enabled", ...(family === "iosxe" ? ["DNS.vrf"] : [])];
    for (const [kind = "", field] of lacks.filter((each) => !implied.includes(each)).map((each) => each.split(".")))
      if (field) expect.soft(ruleResult(lab, kind, `!has(value.${field})`), `${kind}.${field}`).toBe("unknown");
  });

  test("ensuring what was read changes nothing, one resource at a time and all together", async () => {
    const lab = await labWith(documentsOf(samples));
    const [tree, text] = [lab.tree(), lab.text()];
    const documents = [...KINDS.keys()].flatMap((kind, number) =>
      [...lab.read(kind).found.values()].map(({ spec }, index) =>
        resource(kind, `r${number}-${index}`, spec as object),
      ),
    );
    for (const some of [...documents.map((each) => [each]), documents]) {
      lab.load(tree);
      expect.soft((await lab.put(some)).flatMap(waitingConditions)).toEqual([]);
      expect.soft(lab.text(), some.length > 1 ? "together" : JSON.stringify(some)).toBe(text);
    }
  });

  test("case 328: an interface does not get its subnet's network or broadcast address", async () => {
    const lab = await labWith([]);
    const port = (address: string): object[] => [
      resource("Interface", "lan", { name: `${NAMING[family].port}1`, ipv4: [address] }),
    ];
    for (const [address, role] of [
      ["10.7.0.0/24", "network"],
      ["10.7.0.3/30", "broadcast"],
    ])
      expect(diagnosticsOf(await lab.compile(port(address)))).toMatchObject([
        { code: "InvalidArgument", message: expect.stringContaining(`${address} is the ${role} address`) },
      ]);
    for (const address of ["10.7.0.0/31", "10.7.0.255/32", "10.7.1.0/23", "10.7.0.255/23"])
      expect((await lab.compile(port(address))).kind, address).toBe("ok");
  });

  test("the family's lists of filters have the objects of the filter kinds, and no others", async () => {
    const lab = await labWith(documentsOf(samples));
    for (const kind of new Set(samples.map((each) => each.kind)))
      for (const { text } of entriesOf(lab.read(kind)))
        expect.soft(filterOf(lab.tree().schema, text) !== undefined, text).toBe(KINDS.get(kind)!.isFilter === true);
  });

  test("an existing object keeps the values of omitted fields", async () => {
    const lab = await labWith(documentsOf(samples));
    const [tree, text] = [lab.tree(), lab.text()];
    for (const { kind, name, spec } of samples.filter((each) => KINDS.get(each.kind)?.isFilter !== true)) {
      const isValid = (fields: object): boolean => KINDS.get(kind)!.schema.safeParse(fields).success;
      let least = spec;
      for (const field of Object.keys(spec).filter((each) => each !== "vrf" || kind === "Interface")) {
        const { [field]: _, ...rest } = least;
        if (isValid(rest)) least = rest;
      }
      lab.load(tree);
      await lab.put([resource(kind, name, least)]);
      expect.soft(lab.text(), `${kind} ${JSON.stringify(least)}`).toBe(text);
    }
  });

  test("exclusive resources that list what is there change nothing", async () => {
    const lab = await labWith(documentsOf(samples));
    const [tree, text] = [lab.tree(), lab.text()];
    for (const { kind, name, spec } of samples) {
      const lists = replaceableLists(KINDS.get(kind)!)
        .map((field) => field.split(".")[0]!)
        .filter((field) => field !== "switchport");
      const isTrunk = JSON.stringify(spec).includes('"vlans"');
      if (kind === "User" || !(isTrunk || lists.some((field) => field in spec))) continue;
      lab.load(tree);
      await lab.put([resource(kind, name, spec, { exclusive: true })]);
      expect.soft([lab.text(), lab.status(name)], `${kind} ${name}`).toEqual([text, "consistent"]);
    }
  });

  test("an exclusive resource deletes other entries, and reports one that returns", async () => {
    const { port } = NAMING[family];
    const servers = (...addresses: string[]): object => ({ servers: addresses.map((address) => ({ address })) });
    const trunk = (vlans: unknown): object => ({ name: `${port}4`, switchport: { mode: "trunk", vlans } });
    const user = (name: string): object => ({ name, ...(family !== "ietf" && { role: "admin" }) });
    const community = (name: string): object => ({ communities: [{ name, secret: { secretRef: `env:${name}` } }] });
    const cases: (readonly [field: string, own: object, foreign: object])[] = [
      ["NTP.servers", servers("192.0.2.1"), servers("192.0.2.66", "2001:db8::66")],
      ["DNS.servers", servers("192.0.2.1"), servers("192.0.2.66")],
      [
        "DNS.searchDomains",
        { ...servers("192.0.2.1"), searchDomains: [] },
        { ...servers("192.0.2.1"), searchDomains: ["example.com"] },
      ],
      ["Syslog.servers", servers("192.0.2.1"), servers("192.0.2.66", "2001:db8::66")],
      ["User.name", user("noc"), user("rogue")],
      ["SNMP.communities", community("OWN"), community("ROGUE")],
      ["Interface.switchport", trunk([10]), trunk([10, 11, 12])],
      [
        "Interface.ipv4",
        { name: `${port}1`, ipv4: ["10.1.0.1/24"] },
        { name: `${port}1`, ipv4: ["10.1.0.1/24", "10.2.0.1/24"] },
      ],
      [
        "Interface.ipv6",
        { name: `${port}1`, ipv6: ["2001:db8::1/64"] },
        { name: `${port}1`, ipv6: ["2001:db8:1::1/64"] },
      ],
    ];
    for (const [field, own, foreign] of cases) {
      const [kind = ""] = field.split(".");
      if (lacks.includes(field) || lacks.includes(kind)) continue;
      const base = documentsOf(samples.filter((each) => each.kind === "VLAN"));
      const [only, other] = [resource(kind, "only", own, { exclusive: true }), resource(kind, "other", foreign)];
      const specs = (lab: ResourceLab): unknown[] => [...lab.read(kind).found.values()].map(({ spec }) => spec);
      const wanted = specs(await labWith([...base, only]));
      const lab = await labWith([...base, other]);
      lab.forgetServices();
      await lab.put([only]);
      expect.soft([specs(lab), findings(lab), lab.status("only")], field).toEqual([wanted, [], "consistent"]);
      await lab.put([other]);
      expect.soft(lab.status("only"), field).toBe("inconsistent");
    }
  });

  // EOS has one VRF for all DNS servers.
  const perVrf = (family === "srlinux" ? [] : ["NTP", "Syslog", ...(family === "openconfig" ? [] : ["DNS"])]).filter(
    (kind) => !lacks.includes(kind) && !lacks.includes(`${kind}.vrf`),
  );
  if (perVrf.length > 0)
    test("exclusive servers leave those of another VRF", async () => {
      for (const kind of perVrf) {
        const put = (name: string, address: string, vrf?: string, exclusive = false): object =>
          resource(kind, name, { servers: [{ address }], vrf }, { exclusive });
        const lab = await labWith([resource("VRF", "red", { name: "red" }), resource("VRF", "blue", { name: "blue" })]);
        await lab.put([put("old", "192.0.2.1", "red"), put("plain", "192.0.2.2"), put("in-blue", "192.0.2.3", "blue")]);
        await lab.put([put("in-red", "192.0.2.4", "red", true)]);
        const statuses = (): unknown[] => ["old", "plain", "in-blue", "in-red"].map((name) => lab.status(name));
        expect.soft(statuses(), kind).toEqual(["inconsistent", "consistent", "consistent", "consistent"]);
        await lab.put([put("in-default", "192.0.2.5", undefined, true)]);
        expect.soft(statuses(), kind).toEqual(["inconsistent", "inconsistent", "consistent", "consistent"]);
      }
    });

  if (!lacks.includes("ACL"))
    test("an adopted ACL that denies the rest still does after its entries were replaced twice", async () => {
      const ssh = { action: "permit", protocol: "tcp", destinationPort: 22 };
      const acl = (...entries: object[]): object[] => [resource("ACL", "acl", { name: "guard", entries })];
      const lab = await labWith(acl(ssh, { action: "permit", source: "192.0.2.0/24" }));
      lab.forgetServices();
      await lab.put(acl(ssh, { action: "permit", destination: "198.51.100.0/24" }));
      await lab.put(acl(ssh));
      expect([...lab.read("ACL").found.values()]).toMatchObject([{ spec: { entries: [ssh], otherwise: "deny" } }]);
    });

  test.each(lacks)("%s is refused", async (lack) => {
    const others = lacks.filter((each) => each !== lack);
    const errors = diagnosticsOf(await (await labWith([])).compile(documentsOf(without(all, others))));
    expect(new Set(errors.map(({ code }) => code))).toEqual(
      new Set([lack.includes(".") ? "UnsupportedField" : "CapabilityMissing"]),
    );
  });

  test.each(["first", "last"])(
    "removing the resources from the %s on keeps the rest valid and leaves nothing",
    async (start) => {
      const lab = await labWith([]);
      const before = lab.text();
      for (const document of documentsOf(samples)) await lab.put([document]);
      for (const { name } of start === "first" ? samples : [...samples].reverse()) {
        lab.remove(name);
        expect(findings(lab), `without ${name}`).toEqual([]);
      }
      expect(lab.text()).toBe(before);
    },
  );

  if (family !== "ietf")
    test("unit 0 is the port itself, and a routed port takes a small MTU", async () => {
      const port = `${NAMING[family].port}1`;
      const textOf = async (name: string): Promise<string> =>
        (await labWith([resource("Interface", "port", { name, mtu: 1400, ipv4: ["10.0.0.1/24"] })])).text();
      const text = await textOf(port);
      expect(text).toMatch(/mtu 14(?:00|14)/u);
      expect(await textOf(`${port}.0`)).toBe(text);
    });

  test("each vendor setting has an effect", async () => {
    const documents = documentsOf(samples.filter(({ name }) => name !== "internal"));
    const plain = (await labWith(documents)).text();
    for (const setting of Object.entries(set.settings ?? VENDOR_SETTINGS[family])) {
      const config = { kind: "providerConfig", name: "vendor", family, spec: Object.fromEntries([setting]) };
      expect((await labWith([config, ...documents], { providerConfigRef: "vendor" })).text(), setting[0]).not.toBe(
        plain,
      );
    }
  });

  test("the status readers know the enabled interfaces and peers by their resource names", async () => {
    const config = (await labWith(documentsOf(samples))).tree();
    const model = familyOf([...schema.roots.values()]);
    for (const { kind, spec } of samples) {
      if (kind !== "Interface" && kind !== "BGPPeer") continue;
      const reader = model && statusReaderOf(model, kind);
      const names = reader?.enabled(config).map(({ name }) => name);
      expect(names?.includes(String(spec["name"] ?? spec["address"]))).toBe(spec["enabled"] !== false);
      if (family !== "junos") expect(reader?.paths(schema)).not.toEqual([]);
    }
  });

  if (family !== "ietf")
    test("a leaf of examples/fabric uses the paths through both spines", async () => {
      expect((await fabricLeaf(schema, family)).text()).toMatch(MULTIPATH[family]);
    });

  const { yanglint = "config" } = set;
  if (yanglint === "cannot-load") return;
  test.skipIf(missingYanglintProgram() !== undefined)(
    "yanglint accepts every field and a leaf of examples/fabric",
    async () => {
      const labs = [
        await labWith(
          documentsOf(
            without(samples, [
              "BGPPeer.password",
              "User.passwordHash",
              "SNMP.communities",
              ...(set.yanglintLacks ?? []),
            ]),
          ),
        ),
      ];
      if (family !== "ietf") labs.push(await fabricLeaf(schema, family));
      for (const lab of labs)
        expect(
          await yanglintErrors(
            { ...set, implement: set.yanglintModules ?? set.implement },
            xmlOf(lab.tree()),
            yanglint,
          ),
        ).toBe("");
    },
  );
}

async function fabricLeaf(schema: Schema, family: Exclude<FamilyName, "ietf">): Promise<ResourceLab> {
  const leaf = { iosxe: "leaf1", srlinux: "leaf2", junos: "leaf3", openconfig: "leaf4" }[family];
  const lab = new ResourceLab(schema);
  await lab.put(
    readFileSync(new URL("../../../examples/fabric/fabric.yaml", import.meta.url), "utf8").replaceAll(leaf, "r1"),
  );
  expect(lab.text()).toContain("to spine2");
  return lab;
}

export function xmlOf(tree: DataTree): string {
  return valueOf(dataToXml(tree))
    .map(formatXml)
    .map((xml) => (xml.kind === "failed" ? expect.fail(xml.error.message) : xml.value))
    .join("");
}
