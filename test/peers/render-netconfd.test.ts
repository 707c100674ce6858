/** Plans over edit-config against a server that nobody here wrote: what it has afterwards is what was desired. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { dataFromXml } from "../../codec/xml/data-from-xml.ts";
import { dataToXml } from "../../codec/xml/data-to-xml.ts";
import { type XmlAttribute, childElements, xmlElement } from "../../codec/xml/xml-element.ts";
import { type Children, type DataNode, type DataTree, childrenOf, hasChildren } from "../../model/tree.ts";
import { compare } from "../../plan/compare/compare.ts";
import { operationToLine } from "../../plan/documents/operation-json.ts";
import type { Operation } from "../../plan/operation.ts";
import { orderOperations } from "../../plan/order/order.ts";
import { renderEditConfig } from "../../plan/render/render-edit-config.ts";
import { type NetconfSession, openNetconfSession } from "../../providers/netconf/client/netconf-session.ts";
import { commit, editConfig, getConfig } from "../../providers/netconf/client/operations.ts";
import { isSchemaDefault } from "../support/arbitrary-pair.ts";
import { AWKWARD_NAMES, type SiteData, siteData, siteSchema } from "../support/arbitrary-site.ts";
import { describeNetconfd } from "../support/netconfd-suite.ts";
import { startNetconfd } from "../support/netconfd.ts";
import { plainData, plainTree } from "../support/plain-tree.ts";
import { valueOf } from "../support/results.ts";
import type { Json } from "../verdicts/verdict-case.ts";

const numRuns = Number(process.env["PLAN_PEER_RUNS"] ?? 60);
/** This server dies when an entry with a quote in its key goes. */
const names = AWKWARD_NAMES.filter((name) => !name.includes("'"));
const SITE = "tenure-test-plans:site";
const site = { namespace: "urn:tenure:test:plans", name: "site" };

describeNetconfd("edit-config on netconfd", () => {
  for (const mode of ["explicit", "trim", "report-all"] as const) {
    it(`case 59, ${mode}: the device has the desired configuration after the edit`, async () => {
      const tally = { edits: 0, operations: 0 };
      await withSession(mode, async (session) => {
        await fc.assert(
          fc.property(siteData(names), siteData(names), async (before, wanted) => {
            const desired = plainTree(siteSchema, asOrdered(wanted, before));
            const loaded = plainTree(siteSchema, before);
            await load(session, mode === "trim" ? withoutDefaults(loaded) : loaded);
            const plan = differences(desired, await read(session, mode), mode);
            tally.operations += plan.length;
            tally.edits += await send(session, plan);
            const left = differences(desired, await read(session, mode), mode);
            expect(left.map(operationToLine), JSON.stringify(plan.map(operationToLine))).toEqual([]);
          }),
          { numRuns, endOnFailure: true },
        );
      });
      console.log(
        `${mode}: ${String(numRuns)} pairs, ${String(tally.edits)} edits, ${String(tally.operations)} operations`,
      );
      expect(tally.edits).toBeGreaterThan(numRuns / 2);
    });
  }

  it("these pairs leave out only the cases where this server deviates from the RFCs", async () => {
    const siteTree = (content: SiteData): DataTree => plainTree(siteSchema, { [SITE]: content });
    const change = async (session: NetconfSession, before: SiteData, after: SiteData): Promise<void> => {
      await load(session, siteTree(before));
      await send(session, differences(siteTree(after), siteTree(before), "explicit"));
    };
    await withSession("trim", async (session) => {
      const twoNew = change(session, {}, { search: ["a", "b"] });
      await expect(twoNew).rejects.toThrow("missing instance for insert operation");
    });
    await withSession("trim", async (session) => {
      await change(session, { label: "x", active: true }, { label: "x", active: false });
      expect(plainData(await read(session, "trim"))).toEqual({ [SITE]: { label: "x" } });
    });
    await withSession("explicit", async (session) => {
      const steps = (...all: readonly string[]): SiteData => ({ step: all.map((name) => ({ name })) });
      await change(session, steps("a", "b"), steps("new", "a", "b"));
      expect(plainData(await read(session, "explicit"))).toEqual({ [SITE]: steps("a", "b", "new") });
      await change(session, steps("a", "b"), steps("new", "b"));
      expect(plainData(await read(session, "explicit"))).toEqual({ [SITE]: steps("new", "b") });
    });
    await withSession("explicit", async (session) => {
      await change(session, { step: [{ name: "it's" }] }, {});
      await expect(read(session, "explicit")).rejects.toThrow("closed the session");
    });
  });
});

type Mode = "explicit" | "trim" | "report-all";

async function withSession(defaults: Mode, use: (session: NetconfSession) => Promise<void>): Promise<void> {
  const peer = await startNetconfd({ modules: ["tenure-test-identities", "tenure-test-plans"], defaults });
  try {
    const session = await openNetconfSession({
      ssh: {
        host: peer.host,
        port: peer.port,
        credentials: { username: peer.user, proof: { kind: "private-key", privateKey: peer.privateKey } },
        hostKey: { kind: "pinned", sha256: peer.hostKeyFingerprint },
      },
    });
    await use(session);
  } finally {
    await peer.stop();
  }
}

function differences(desired: DataTree, observed: DataTree, defaultsMode: Mode): readonly Operation[] {
  return orderOperations(siteSchema, compare(desired, observed, { defaultsMode }).operations).operations;
}

/**
 * The orders that netconfd can apply (docs/development/design/protocols.md).
 * It moves nothing, and finds no anchor by key or among the nodes of the same edit.
 * So existing entries keep their order, and a new one follows the first value of a leaf-list, or comes first in a list from which
 * another entry is deleted.
 */
function asOrdered(wanted: SiteData, before: SiteData): SiteData {
  const [site, old] = [wanted, before].map((data) => (data[SITE] ?? {}) as SiteData) as [SiteData, SiteData];
  const values = (name: string): Json => {
    const { added, kept } = sides(listOf(site[name]), listOf(old[name]), String);
    return [...kept.slice(0, 1), ...added.slice(0, 1), ...kept.slice(1)];
  };
  const entries = (list: Json | undefined, first: Json | undefined): Json => {
    const { added, kept } = sides(listOf(list), listOf(first), (entry) => JSON.stringify((entry as SiteData)["name"]));
    const goes = kept.length === 0 || kept.length < listOf(first).length;
    return goes ? [...added.slice(0, 1), ...kept] : kept;
  };
  const rules = ({ policy }: SiteData): Json | undefined => (policy as SiteData | undefined)?.["rule"];
  return {
    [SITE]: {
      ...site,
      search: values("search"),
      ...("cipher" in site ? { cipher: values("cipher") } : {}),
      step: entries(site["step"], old["step"]),
      policy: { rule: entries(rules(site), rules(old)) },
    },
  };
}

/** What is only in `wanted`, and what both have, in the order of `before`. */
function sides(
  wanted: readonly Json[],
  before: readonly Json[],
  nameOf: (member: Json) => string,
): { readonly added: readonly Json[]; readonly kept: readonly Json[] } {
  const names = before.map(nameOf);
  return {
    added: wanted.filter((member) => !names.includes(nameOf(member))),
    kept: names.flatMap((name) => wanted.filter((member) => nameOf(member) === name)),
  };
}

function listOf(value: Json | undefined): readonly Json[] {
  return (value ?? []) as readonly Json[];
}

/** Under trim this server hides a leaf for good once it held its default, whatever it holds now. */
function withoutDefaults(tree: DataTree): DataTree {
  const strip = (children: Children): Children =>
    childrenOf(
      [...children.values()].flatMap((node): readonly DataNode[] => {
        if (node.kind === "leaf" && isSchemaDefault(node)) return [];
        return [hasChildren(node) ? { ...node, children: strip(node.children) } : node];
      }),
    );
  return { ...tree, roots: strip(tree.roots) };
}

/** Whatever the server had is gone. */
async function load(session: NetconfSession, tree: DataTree): Promise<void> {
  const [content] = valueOf(dataToXml(tree));
  const operation = (value: string): XmlAttribute => ({
    namespace: "urn:ietf:params:xml:ns:netconf:base:1.0",
    prefix: "nc",
    name: "operation",
    value,
  });
  const config = content === undefined ? xmlElement(site) : content;
  const attributes = [operation(content === undefined ? "remove" : "replace")];
  await editConfig(session, { target: "candidate", config: [{ ...config, attributes }], defaultOperation: "merge" });
  await commit(session);
}

async function send(session: NetconfSession, operations: readonly Operation[]): Promise<number> {
  const edits = valueOf(renderEditConfig(siteSchema, operations));
  for (const config of edits) await editConfig(session, { target: "candidate", config, defaultOperation: "merge" });
  if (edits.length > 0) await commit(session);
  return edits.length;
}

async function read(session: NetconfSession, defaultsMode: Mode): Promise<DataTree> {
  const { data } = await getConfig(session, { source: "running", filter: [xmlElement(site)] });
  return valueOf(dataFromXml(siteSchema, childElements(data), { unknown: "error", nodes: "config", defaultsMode }));
}
