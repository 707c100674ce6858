import { describe, expect, it, onTestFinished } from "vitest";
import { attributeValue, childElements, textOf } from "../../../codec/xml/xml-element.ts";
import { standardProfile } from "../../../plan/device/profile/standard-profile.ts";
import type { Simulator } from "../../../simulator/simulator.ts";
import { openContactLab, startDevice } from "../../support/contact-lab.ts";
import { startScriptServer } from "../../support/netconf-script-server.ts";

const FAN = `module fan { namespace "urn:fan"; prefix f; revision 2024-01-01; feature turbo;
  container fan { leaf speed { if-feature turbo; type uint16; } } }`;
const CONFIG = '<fan xmlns="urn:fan"><speed>900</speed></fan>';
const BASE = "urn:ietf:params:xml:ns:netconf:base:1.0";
const REFUSAL =
  "<rpc-error><error-type>protocol</error-type><error-tag>invalid-value</error-tag><error-severity>error</error-severity></rpc-error>";

interface Dialect {
  readonly hello?: readonly string[];
  readonly chunked?: boolean;
  /** Sent after each end-of-message marker. */
  readonly padding?: string;
  readonly schemaNamespace?: string;
  readonly text?: string;
  readonly release?: string;
  readonly unanswered?: string;
}

/** A read-only server without a YANG library that lists and serves module `fan`. Returns its port. */
async function serve({ hello = [], chunked = false, padding = "", ...dialect }: Dialect = {}): Promise<number> {
  const answers: Readonly<Record<string, string>> = {
    get: `<data><netconf-state xmlns="urn:ietf:params:xml:ns:yang:ietf-netconf-monitoring"><schemas><schema>
      <identifier>fan</identifier><version>2024-01-01</version><format>yang</format></schema></schemas></netconf-state></data>`,
    "get-schema fan": `<data xmlns="${dialect.schemaNamespace ?? BASE}">${dialect.text ?? FAN}</data>`,
    "get-config": `<data>${CONFIG}</data>`,
    "close-session": "<ok/>",
  };
  const server = await startScriptServer(async (peer) => {
    const uris = [`urn:ietf:params:netconf:base:${chunked ? "1.1" : "1.0"}`, ...hello].map(
      (uri) => `<capability>${uri}</capability>`,
    );
    peer.sendRaw(
      `<hello xmlns="${BASE}"><capabilities>${uris.join("")}</capabilities><session-id>1</session-id></hello>]]>]]>${padding}`,
    );
    const next = () => peer.receive().catch(() => undefined);
    await next();
    if (chunked) peer.useChunked();
    for (let rpc = await next(); rpc !== undefined; rpc = await next()) {
      const [body = rpc] = childElements(rpc);
      const operation = `${body.name} ${textOf(childElements(body)[0] ?? body)}`.trim();
      if (operation === dialect.unanswered) continue;
      const attributes = `xmlns:os="urn:os:${dialect.release ?? "1"}" message-id="${attributeValue(rpc, "", "message-id") ?? ""}"`;
      const reply = `<?xml version="1.0"?><rpc-reply xmlns="${BASE}" ${attributes}>${answers[operation] ?? REFUSAL}</rpc-reply>`;
      if (chunked) peer.send(reply);
      else peer.sendRaw(`${reply}]]>]]>${padding}`);
    }
  });
  onTestFinished(() => server.close());
  return server.port;
}

describe("discovery", () => {
  it.each<[string, Dialect]>([
    ["case 139, case 140: the hello names no module and data is in the base namespace", {}],
    ["case 139: data is in no namespace", { schemaNamespace: "" }],
    ["case 147: a line feed follows each marker", { padding: "\n" }],
    ["case 147: CR LF and NUL follow each marker", { padding: "\r\n\0" }],
    [
      "the hello names another revision than the schema list",
      { hello: ["urn:fan?module=fan&amp;revision=2020-01-01&amp;features=turbo"] },
    ],
    ["the hello escapes its separators twice", { hello: ["urn:fan?module=fan&amp;amp;features=turbo"] }],
    ["the advertised library is absent", { hello: ["urn:ietf:params:netconf:capability:yang-library:1.1"] }],
  ])("%s", async (_title, dialect) => {
    const report = await (await openContactLab()).probe(await serve(dialect));
    expect(report).toMatchObject({ modules: [{ name: "fan", features: ["turbo"] }], scope: { unmanaged: [] } });
  });

  it("case 140: sets aside a module that get-schema refuses", async () => {
    const { discovery, scope } = await (await openContactLab()).probe(
      await serve({ hello: ["urn:oper?module=fan-oper"] }),
    );
    expect(discovery).toMatchObject({ modules: 1, setAside: [{ name: "fan-oper" }], moduleWarnings: [] });
    expect(scope?.unmanaged).toEqual([]);
  });

  it("case 147: the profile chosen by the hello applies before modules are fetched", async () => {
    const [lab, port] = [await openContactLab(), await serve({ chunked: true, padding: "\n", hello: ["urn:acme"] })];
    const profile = {
      ...standardProfile("netconf"),
      name: "acme",
      announces: ["urn:acme"],
      lineFeedAfterHello: "ignore-one" as const,
    };
    await expect(lab.add(port)).rejects.toThrow("lineFeedAfterHello: ignore-one");
    expect(await lab.add(port, { profiles: [profile] })).toMatchObject({ profile: "acme", modules: 1 });
  });

  it.each(["type uint61;", "type uint16; }}}"])(
    "replaces a served module that has '%s' by the folder's copy",
    async (mistake) => {
      const port = await serve({ text: FAN.replace("type uint16;", mistake) });
      expect(await (await openContactLab()).probe(port, { folder: [FAN] })).toMatchObject({
        modules: [{ source: "folder" }],
        scope: { unmanaged: [] },
      });
    },
  );

  it("asks for --yang if the device serves no module, and refuses a folder of another product", async () => {
    const [lab, { port }] = [await openContactLab(), await startDevice([FAN], { family: "cisco-nxos" })];
    await expect(lab.add(port)).rejects.toThrow(/fan@2024-01-01.*--yang DIR/);
    await expect(lab.add(port, { folder: [FAN.replaceAll("fan", "psu")] })).rejects.toThrow("has none of the modules");
    expect(await lab.add(port, { folder: [FAN] })).toMatchObject({ modules: 1 });
  });
});

describe("probe", () => {
  it("case 137: a time-out names its setting", async () => {
    const { problem } = await (await openContactLab()).probe(await serve({ unanswered: "get-config" }), {
      device: { timeouts: { read: 2 } },
    });
    expect(problem).toMatch(/get-config within 2000 ms.*timeouts\.read.*--timeout read=/);
  });

  it("case 129: reports a read-only device, its unmanaged data and the advice that applies", async () => {
    const advice = [
      { unlessAdvertised: ":candidate:", text: "Enable it." },
      { unlessAdvertised: "module=fan", text: "Done." },
    ];
    const profiles = [{ ...standardProfile("netconf"), name: "acme", announces: ["module=fan"], advice }];
    const port = await serve({ text: FAN.replace("uint16", "uint8") });
    expect(await (await openContactLab()).probe(port, { profiles })).toMatchObject({
      profile: { name: "acme", for: "module=fan" },
      commitClass: "read-only",
      discovery: { advice: ["Enable it."], saved: false },
      scope: { unmanaged: [{ path: "/fan:fan/speed" }] },
    });
  });
});

describe("module downloads", () => {
  const downloads = (device: Simulator) => device.rpcs().filter(({ operation }) => operation === "get-schema");
  const WIDER = FAN.replace("uint16", "uint32");

  it("a second device of the release sends no get-schema, also after a restart of the worker", async () => {
    const [first, second, lab] = [await startDevice([FAN]), await startDevice([FAN]), await openContactLab()];
    const added = await lab.add(first.port);
    const downloadIndex = lab.put(JSON.stringify({ format: "tenure-download-index/1", releases: [added.downloads] }));
    const again = await (await openContactLab(lab.documents)).add(second.port, { downloadIndex });
    expect(again.device.moduleSet).toBe(added.device.moduleSet);
    expect(downloads(first)).not.toEqual([]);
    expect(downloads(second)).toEqual([]);
  });

  it.each<[string, Dialect, Dialect]>([
    ["another vendor", {}, { text: WIDER, hello: ["urn:acme"] }],
    ["another release with the same hello", {}, { text: WIDER, release: "2" }],
    [
      "a module without revision",
      { text: FAN.replace(/revision.*?;/, "") },
      { text: WIDER.replace(/revision.*?;/, "") },
    ],
  ])("does not reuse a text for %s", async (_title, first, second) => {
    const lab = await openContactLab();
    await lab.add(await serve(first));
    await lab.add(await serve(second));
    expect([...lab.documents.values()]).toContain(second.text);
  });

  it("keeps modules and warnings when another setting changes, also for a record without downloads", async () => {
    const [lab, hello] = [await openContactLab(), ["urn:fan?module=fan&amp;revision=2020-01-01"]];
    const {
      device: { moduleSet, announcement },
      discovery = "",
      profile,
    } = await lab.add(await serve({ hello }));
    expect(lab.documents.get(discovery)).toContain("revision 2020-01-01 is not available");
    const previous = {
      provider: "netconf",
      profile,
      announcement,
      discovery,
      downloads: undefined,
      change: "none" as const,
    };
    const restarted = await openContactLab(lab.documents);
    const changed = await restarted.add(await serve({ hello, text: WIDER }), { device: { moduleSet }, previous });
    expect(changed).toMatchObject({ device: { moduleSet }, discovery });
  });

  it("downloads again for device set without options", async () => {
    const lab = await openContactLab();
    const { device, downloads: known, profile } = await lab.add(await serve());
    const port = await serve({ text: WIDER });
    const set = async (change: "none" | "refresh") => {
      const previous = { provider: "netconf", profile, downloads: known, change };
      return (await lab.add(port, { device: { moduleSet: device.moduleSet }, previous })).device.moduleSet;
    };
    expect(await set("none")).toBe(device.moduleSet);
    expect(await set("refresh")).not.toBe(device.moduleSet);
  });
});

it("refuses a change of provider that would lose the secret rules of the profile", async () => {
  const [lab, { ports, tls }] = [await openContactLab(), await startDevice([FAN], { gnmi: {} })];
  const standard = standardProfile("netconf");
  const quirks = { ...standard.quirks, secrets: [{ leaf: "speed", returned: "stable" as const }] };
  const change = lab.add(ports.gnmi ?? 0, {
    device: { provider: "gnmi", tls: { authority: lab.put(tls.ca) } },
    profiles: [{ ...standard, name: "acme", quirks }],
    previous: { provider: "netconf", profile: "acme", downloads: undefined, change: "none" },
  });
  await expect(change).rejects.toThrow("extends: acme");
});

it("drops the warnings of the earlier protocol on a change of provider", async () => {
  const lab = await openContactLab();
  const { port, ports, tls } = await startDevice([FAN], { restconf: { yangPatch: "none" } });
  const { device, discovery = "" } = await lab.add(ports.restconf ?? 0, {
    device: { provider: "restconf", tls: { authority: lab.put(tls.ca) } },
  });
  expect(lab.documents.get(discovery)).toContain("YANG Patch");
  const changed = await lab.add(port, {
    device: { moduleSet: device.moduleSet },
    previous: { provider: "restconf", profile: "restconf-generic", discovery, downloads: undefined, change: "none" },
  });
  expect(JSON.parse(lab.documents.get(changed.discovery ?? "") ?? "")).toMatchObject({ warnings: [] });
});
