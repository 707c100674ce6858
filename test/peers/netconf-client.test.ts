/** The product's own NETCONF client against a server that nobody here wrote. */
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import {
  type XmlElement,
  childElements,
  findChild,
  textOf,
  xmlElement,
  xmlQNameElement,
  xmlTextElement,
} from "../../codec/xml/xml-element.ts";
import { isProviderError, lockOwner } from "../../providers/error.ts";
import { readFetchableSchemas, readModuleLibrary } from "../../codec/netconf/module-list.ts";
import { type NetconfSession, openNetconfSession } from "../../providers/netconf/client/netconf-session.ts";
import {
  cancelCommit,
  commit,
  confirmCommit,
  confirmedCommit,
  discardChanges,
  editConfig,
  getConfig,
  getState,
  lock,
  unlock,
} from "../../providers/netconf/client/operations.ts";
import { getSchema } from "../../providers/netconf/client/get-schema.ts";
import { netconfDiscovery } from "../../providers/netconf/discovery.ts";
import { servedModules } from "../support/served-modules.ts";
import { describeNetconfd } from "../support/netconfd-suite.ts";
import { type NetconfdPeer, startNetconfd } from "../support/netconfd.ts";
import { netconfProvider } from "../../providers/netconf/netconf-provider.ts";
import type { WatchConfig } from "../../providers/subscribe.ts";
import { resolveQName } from "../support/codec-helpers.ts";

const base = "urn:ietf:params:xml:ns:netconf:base:1.0";
const interfacesNamespace = "urn:ietf:params:xml:ns:yang:ietf-interfaces";
const typesNamespace = "urn:ietf:params:xml:ns:yang:iana-if-type";
/** Not with blanks around it: this server drops them, as the read-back of an apply would tell. */
const description = "Zürich  ]]>]]> <&>\n日本 🛰";

const selectInterfaces = [xmlElement({ namespace: interfacesNamespace, name: "interfaces" })];

function interfaceEdit(operation: "merge" | "delete" | "remove"): readonly XmlElement[] {
  const name = (local: string) => ({ namespace: interfacesNamespace, name: local });
  const content =
    operation === "merge"
      ? [
          xmlTextElement(name("description"), description),
          xmlQNameElement(name("type"), { prefix: "t", namespace: typesNamespace, name: "ethernetCsmacd" }),
        ]
      : [];
  const entry = xmlElement({
    ...name("interface"),
    attributes: [{ namespace: base, name: "operation", prefix: "nc", value: operation }],
    children: [xmlTextElement(name("name"), "eth0"), ...content],
  });
  return [xmlElement({ ...name("interfaces"), children: [entry] })];
}

/** The one interface of running, if it is there. */
async function readInterface(session: NetconfSession): Promise<XmlElement | undefined> {
  const { data } = await getConfig(session, { source: "running", filter: selectInterfaces });
  const interfaces = findChild(data, interfacesNamespace, "interfaces");
  return interfaces && findChild(interfaces, interfacesNamespace, "interface");
}

describeNetconfd("the client against netconfd", () => {
  let peer: NetconfdPeer;
  beforeAll(async () => {
    peer = await startNetconfd();
  });
  afterAll(async () => {
    await peer.stop();
  });

  function open(sha256 = peer.hostKeyFingerprint, at = peer): Promise<NetconfSession> {
    return openNetconfSession({
      ssh: {
        host: at.host,
        port: at.port,
        credentials: { username: at.user, proof: { kind: "private-key", privateKey: at.privateKey } },
        hostKey: { kind: "pinned", sha256 },
      },
    });
  }

  it("reports a commit and a rollback to a subscriber, and the end of its session", async () => {
    const own = await startNetconfd();
    onTestFinished(() => own.stop());
    const connection = await netconfProvider.connect({
      endpoint: {
        kind: "ssh",
        host: own.host,
        port: own.port,
        hostKey: { kind: "pinned", sha256: own.hostKeyFingerprint },
      },
      credentials: { username: own.user, proof: { kind: "private-key", privateKey: own.privateKey } },
      profile: netconfProvider.profiles[0],
      signal: new AbortController().signal,
      deadline: Infinity,
    });
    const events = (connection as unknown as WatchConfig).watchConfig(undefined as never)[Symbol.asyncIterator]();
    const next = async () => (await events.next()).value;
    expect(await next()).toEqual({ kind: "subscribed" });

    const writer = await open(own.hostKeyFingerprint, own);
    await editConfig(writer, { target: "candidate", config: interfaceEdit("merge") });
    await confirmedCommit(writer, { timeoutSeconds: 600 });
    expect(await next()).toMatchObject({ kind: "changed", paths: [expect.stringContaining("interfaces")] });
    await writer.close();
    expect(await next()).toMatchObject({ kind: "changed" });

    await own.stop();
    await expect(next().then(next).then(next)).rejects.toMatchObject({ code: "Unreachable" });
  });

  it("opens with chunked framing and fetches every announced module", async () => {
    const session = await open();
    expect(session.framing).toBe("chunked");
    expect(session.capabilities).toMatchObject({
      candidate: true,
      confirmedCommit: "1.1",
      withDefaults: { basicMode: "explicit" },
    });
    const { data } = await getState(session);
    const library = readModuleLibrary(data);
    expect(library?.contentId).toBe(session.capabilities.yangLibrary?.contentId);
    const names = library?.modules.map(({ name }) => name) ?? [];
    expect(names).toContain("ietf-interfaces");
    expect(readFetchableSchemas(data).map(({ identifier }) => identifier)).toEqual(expect.arrayContaining(names));
    for (const { name, revision } of library?.modules ?? []) {
      const text = await getSchema(session, {
        identifier: name,
        ...(revision === undefined ? {} : { version: revision }),
      });
      expect(text).toMatch(new RegExp(String.raw`module\s+"?${name}\b`, "u"));
    }
    await session.close();
  });

  it("a module text that does not come is no module: this server gives that of ietf-netconf once in its life", async () => {
    const once = await startNetconfd();
    try {
      const session = await open(once.hostKeyFingerprint, once);
      const discovery = netconfDiscovery(session, {});
      expect((await servedModules(discovery)).length).toBeGreaterThan(10);
      // What follows differs from run to run: an empty text, or the end of the session. It never passes for a module.
      const second = await discovery
        .fetchModule({ name: "ietf-netconf" })
        .catch((error: unknown) => (error as { code: string }).code);
      expect([undefined, "ProtocolError", "Unreachable"]).toContain(second);
      await session.close();
    } finally {
      await once.stop();
    }
  });

  it("a wrong host key ends before authentication", async () => {
    await expect(open(`SHA256:${"A".repeat(43)}`)).rejects.toMatchObject({ code: "HostKeyMismatch" });
  });

  it("edits under locks, names the owner to others, and confirms from another session", async () => {
    const owner = await open();
    const other = await open();
    await lock(owner, { target: "running" });
    await lock(owner, { target: "candidate" });
    const denied: unknown = await lock(other, { target: "running" }).catch((error: unknown) => error);
    expect(isProviderError(denied) && [denied.code, lockOwner(denied)]).toEqual(["LockDenied", owner.sessionId]);

    await editConfig(owner, { target: "candidate", config: interfaceEdit("merge"), testOption: "test-then-set" });
    await confirmedCommit(owner, { timeoutSeconds: 60, persist: "change-1" });
    await unlock(owner, { target: "candidate" });
    await unlock(owner, { target: "running" });
    await owner.close();
    await confirmCommit(other, { persistId: "change-1" });
    await expect(cancelCommit(other, { persistId: "change-1" })).rejects.toMatchObject({ code: "DeviceRejected" });

    const entry = await readInterface(other);
    const read = (name: string): XmlElement =>
      (entry && findChild(entry, interfacesNamespace, name)) ?? xmlElement({ namespace: "", name });
    expect(textOf(read("description"))).toBe(description);
    expect(resolveQName(read("type"), textOf(read("type")))).toEqual({
      namespace: typesNamespace,
      name: "ethernetCsmacd",
    });
    await other.close();
  });

  it("case 16: a delete deletes, is refused for what is absent, and a cancelled one comes back", async () => {
    const session = await open();
    await editConfig(session, { target: "candidate", config: interfaceEdit("delete") });
    await confirmedCommit(session, { timeoutSeconds: 60, persist: "change-2" });
    expect(await readInterface(session)).toBeUndefined();
    await cancelCommit(session, { persistId: "change-2" });
    expect(await readInterface(session)).toBeDefined();

    await discardChanges(session);
    await editConfig(session, { target: "candidate", config: interfaceEdit("remove") });
    await commit(session);
    expect(await readInterface(session)).toBeUndefined();
    await editConfig(session, { target: "candidate", config: interfaceEdit("remove") });
    await expect(editConfig(session, { target: "candidate", config: interfaceEdit("delete") })).rejects.toMatchObject({
      code: "DeviceRejected",
      reports: [{ tag: "data-missing", pathPrefixes: { if: interfacesNamespace } }],
    });
    await discardChanges(session);
    await session.close();
  });

  it("reads in each with-defaults mode that it announces", async () => {
    const session = await open();
    for (const withDefaults of ["report-all", "report-all-tagged", "trim", "explicit"] as const) {
      const { data } = await getConfig(session, { source: "running", withDefaults });
      expect(childElements(data).length).toBeGreaterThan(0);
    }
    await session.close();
  });
});
