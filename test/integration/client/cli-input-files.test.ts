/** Files as people save them, through the offline commands. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { type CliOutcome, runInProcess } from "../../support/run-cli.ts";

const folder = mkdtempSync(join(tmpdir(), "tenure-input-"));
afterAll(() => {
  rmSync(folder, { recursive: true });
});
const utf16 = (text: string): Buffer => Buffer.from(`\uFEFF${text}`, "utf16le");
writeFileSync(
  join(folder, "desk.yang"),
  utf16(`module desk { namespace "urn:desk"; prefix d; container desk { leaf note { type string; } leaf code { type uint16; } leaf on { type boolean; }
    list port { key name; leaf name { type string; } leaf speed { type uint64; } } list slot { key id; leaf id { type uint8; } } } }`),
);

function run(content: string | Buffer, ...command: readonly string[]): Promise<CliOutcome> {
  writeFileSync(join(folder, "input"), content);
  return runInProcess([...command, "--yang", folder, join(folder, "input")], {});
}
const convert = (content: string | Buffer, ...more: readonly string[]): Promise<CliOutcome> =>
  run(content, "convert", "--to", "json", ...more);

const BASE = 'xmlns="urn:ietf:params:xml:ns:netconf:base:1.0"';
const NODE = '<desk xmlns="urn:desk"><note>5 €</note></desk>';
const reply = (content: string): string =>
  `<?xml version="1.0" encoding="UTF-8"?><rpc-reply ${BASE}>${content}</rpc-reply>`;
const DATA = reply(`<data>${NODE}</data>`);
const HELLO = `Welcome\n<hello ${BASE}><capabilities/></hello>]]>]]>`;
const chunked = (...chunks: readonly string[]): string =>
  `${chunks.map((each) => `\n#${String(Buffer.byteLength(each))}\n${each}`).join("")}\n##\n`;
const nso = (count: number): string =>
  `<config xmlns="http://tail-f.com/ns/config/1.0"><devices xmlns="http://tail-f.com/ns/ncs">${`<device><name>r</name><config>${NODE}</config></device>`.repeat(count)}</devices></config>`;
const nsoJson = (count: number): string =>
  JSON.stringify({
    data: {
      "tailf-ncs:devices": { device: Array(count).fill({ name: "r", config: { "desk:desk": { note: "5 €" } } }) },
    },
  });
const notification = (path: string, value: unknown, more: object = {}): object => ({
  source: "r1",
  ...more,
  updates: [{ Path: path, values: { any: value } }],
});

describe("data files (cases 152 to 155)", () => {
  it.each(
    Object.entries({
      "UTF-16 that declares UTF-8": utf16(DATA),
      "big-endian UTF-16": utf16(DATA.replace("UTF-8", "UTF-16")).swap16(),
      "UTF-16 JSON without a mark": Buffer.from('{"desk:desk":{"note":"5 €"}}', "utf16le"),
      "an end-of-message marker": `\n${DATA}]]>]]>\r\n`,
      "a whole session": `${HELLO}<rpc ${BASE}><get-config/></rpc>]]>]]>${DATA}]]>]]>${reply("<ok/>")}]]>]]>\nConnection closed`,
      "chunks with CRLF": (HELLO + chunked(DATA.slice(0, 50), DATA.slice(50))).replaceAll("\n", "\r\n"),
      "a comment that mentions the marker": `<!-- send with ]]>]]> -->${NODE}`,
      "a bare config": `<config>${NODE}</config>`,
      "an NSO export": nso(1),
      "a session that ends with a comment": `<!-- hello -->${HELLO}${DATA}]]>]]>\n<!-- session end -->\n`,
      "a ConfD export in JSON": '{"data":{"desk:desk":{"note":"5 €"}}}',
      "an NSO export in JSON": nsoJson(1),
      "gnmic output of the root": JSON.stringify([notification("", { "desk:desk": { note: "5 €" } })]),
      "gnmic output with an origin": JSON.stringify(notification("note", "5 €", { prefix: "native:desk" })),
    }),
  )("reads %s", async (_, content) => {
    for (const options of [[], ["--profile", "netconf-generic"]]) {
      const { out, err } = await convert(content, ...options);
      expect(err).toBe("");
      expect(JSON.parse(out)).toEqual({ "desk:desk": { note: "5 €" } });
    }
  });

  it.each(['{"time":{"zone":"UTC"}}', '{"source":"a","updates":[{"name":"b"}]}'])(
    "%s is not gnmic output",
    async (content) => {
      expect((await convert(content)).err).toContain("unqualified-node");
    },
  );

  it("merges the updates of gnmic output", async () => {
    const { out } = await convert(
      JSON.stringify([notification("desk:desk/port[name=1/1]/speed", 10), notification("desk", { on: true })]),
    );
    expect(JSON.parse(out)).toEqual({ "desk:desk": { on: true, port: [{ name: "1/1", speed: "10" }] } });
  });

  it.each(
    Object.entries({
      "access-denied: not you": reply(
        "<rpc-error><error-tag>access-denied</error-tag><error-message>not you</error-message></rpc-error><data/>",
      ),
      "2 replies": `${DATA}]]>]]>${DATA}]]>]]>`,
      "chunked framing": chunked(DATA).slice(0, -20),
      "2 devices": nso(2),
      "3 devices": nsoJson(3),
      "no data": nso(0),
      "<rpc> request": `<rpc ${BASE}><edit-config><config>${NODE}</config></edit-config></rpc>`,
      "lock-denied": '{"ietf-restconf:errors":{"error":[{"error-tag":"lock-denied"}]}}',
      "in-use":
        '<errors xmlns="urn:ietf:params:xml:ns:yang:ietf-restconf"><error><error-tag>in-use</error-tag></error></errors>',
      "omit --format": '[{"name":"get-request","values":{"/desk/note":"a"}}]',
      "several devices": JSON.stringify([notification("desk", {}), notification("desk", {}, { source: "r2" })]),
      "invalid UTF-16": utf16(DATA).subarray(0, -1),
      "xml-syntax": "<desk",
    }),
  )("names the cause: %s", async (cause, content) => {
    for (const options of [[], ["--profile", "netconf-generic"]]) {
      const { code, err } = await convert(content, ...options);
      expect([code, err]).toEqual([1, expect.stringContaining(cause)]);
      expect(err).not.toContain("does not fit");
    }
  });

  it("calls an empty file empty", async () => {
    expect((await convert("\n")).err).toContain("it is empty");
  });

  it("does not drop the siblings of a JSON envelope", async () => {
    expect((await convert('{"ietf-restconf:data":{},"desk:desk":{"note":"a"}}')).code).toBe(1);
  });
});

describe("unquoted scalars (case 151)", () => {
  it.each([
    ["{default: 0x10}", "{}", "${params.v} ${params.v + 1}", "0x10 17"],
    ["{default: 0x10}", "{v: 16}", "${params.v}", "16"],
    ["{default: [+49]}", "{}", "${params.v[0]}", "+49"],
    ["{items: {properties: {t: {default: 0o17}}}}", "{v: [{}]}", "${params.v[0].t}", "0o17"],
  ])("the parameter %s with %s", async (schema, given, value, expected) => {
    const text = `{kind: definition, name: d, version: 1, parameters: {properties: {v: ${schema}}}, rules: [{path: /desk/note, value: "${value}"}]}\n---\n{kind: service, name: s, definition: d, targets: [r1], parameters: ${given}}`;
    const { out, err } = await run(text, "service", "compile");
    expect(err + out).toContain(`note = ${expected} `);
  });

  it.each([
    ["description: 0x10", "in quotes"],
    ["enabled: yes", "true or false"],
    ["description: {{ x }}", "yaml-key"],
  ])("a resource with %s is refused with %s", async (field, expected) => {
    const text = `{kind: Interface, name: i, targets: [r1], spec: {name: e0, ${field}}}`;
    expect((await run(text, "service", "compile")).err).toContain(expected);
  });

  it.each([
    ["path: /desk/note, value: 0x88A8", "0", /note\W+0x88A8/u],
    ["path: /desk, value: {note: False, code: 0x10, on: True}", "0", /code\W+16.*note\W+False.*on\W+true/su],
    ['path: /desk/note, value: "${params.v}"', "+4930123", /note\W+\+4930123/u],
    ['path: /desk/note, value: "register ${params.v}, ${params.v + 1}"', "0x10", /register 0x10, 17/u],
    ['path: /desk/note, value: "${params.v}", when: params.v == true', "TRUE", /note\W+TRUE/u],
    ['path: /desk, value: "${params.v}"', "{note: 0o17, code: 0o17}", /code\W+15.*note\W+0o17/su],
    [`path: "/desk/port[name='\${n}']", for: n in params.v`, "[0x1F]", /port\W+(name\W+)?0x1F/u],
    [`path: "/desk/slot[id='\${n}']", for: n in params.v`, "[0x1F]", /slot\W+(id\W+)?31/u],
  ])("%s with %s", async (rule, value, expected) => {
    const text = `{kind: definition, name: d, version: 1, rules: [{${rule}}]}\n---\n{kind: service, name: s, definition: d, targets: [r1], parameters: {v: ${value}}}`;
    const { out, err } = await run(utf16(text), "service", "compile");
    expect(err + out).toMatch(expected);
  });
});
