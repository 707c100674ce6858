import { describe, expect, it, onTestFinished, vi } from "vitest";
import { formatXml } from "../../../codec/xml/format-xml.ts";
import { WhenRules } from "../../../plan/compare/when-rules.ts";
import { standardProfile } from "../../../plan/device/profile/standard-profile.ts";
import { openNetconfSession } from "../../../providers/netconf/client/netconf-session.ts";
import { netconfWriter } from "../../../providers/netconf/netconf-writer.ts";
import type { Change } from "../../../providers/write.ts";
import { jsonTree } from "../../support/json-tree.ts";
import { NOTHING, USER, changeOf, schemaOf, startDevice } from "../../support/gnmi/lab.ts";
import { type Answer, answer, connect, errors, scripted } from "../../support/restconf/lab.ts";

const TEXTS = [
  'module kinds { namespace "urn:kinds"; prefix k; identity kind; identity far { base kind; } }',
  `module m {
    namespace "urn:m"; prefix m; import kinds { prefix kinds; }
    identity near { base kinds:kind; }
    leaf-list kinds { type identityref { base kinds:kind; } }
    container port { leaf mode { type string; } leaf vlan { when "../mode = 'access'"; type uint16; } }
  }`,
];
const schema = schemaOf(...TEXTS);

function change(before: object, after: object): Change {
  const tree = jsonTree(schema, before);
  const found = changeOf({ ...NOTHING, tree }, after);
  return { ...found, operations: new WhenRules(tree, undefined).withDeletes(found.operations) };
}

const TRUNK = change({ "m:port": { mode: "access", vlan: 5 } }, { "m:port": { mode: "trunk", vlan: 5 } });
const REFUSED = answer(412, errors("operation-failed"));

async function send(sent: Change, options: object, script: Record<string, Answer> = {}): Promise<string[]> {
  const { port, calls } = await scripted({ PUT: answer(204), DELETE: answer(204), PATCH: answer(204), ...script });
  const { writer } = await connect(port, { options: { write: "single-edits", ...options } });
  await writer.commit(sent);
  return calls.filter(({ line }) => !line.startsWith("GET")).map(({ line, body }) => `${line} ${body}`.trim());
}

describe("a node whose when turns false over RESTCONF (case 185)", () => {
  const requests = ["DELETE /restconf/data/m:port/vlan", 'PUT /restconf/data/m:port/mode {"m:mode":"trunk"}'];

  it("is deleted first", async () => {
    expect(await send(TRUNK, {})).toEqual(requests);
  });

  it("is left to a server that refuses to delete it", async () => {
    expect(await send(TRUNK, {}, { DELETE: REFUSED })).toEqual(requests);
  });

  it("counts as a partial write if the edit is then refused", async () => {
    await expect(send(TRUNK, {}, { PUT: REFUSED })).rejects.toMatchObject({ code: "OutcomeUnknown" });
  });

  it("is removed in the same YANG Patch", async () => {
    const [patch] = await send(TRUNK, { write: "yang-patch" });
    expect(patch).toMatch(/"remove","target":"\/m:port\/vlan".*"merge","target":"\/m:port\/mode"/u);
  });
});

it.each([
  ["in the same edit", [], [true]],
  ["by the device, if it refuses that edit", ["unknown-element"], [true, false]],
] as const)("on a writable running datastore such a node is deleted %s", async (_, tags, removes) => {
  const { device } = await startDevice(
    {},
    {
      modules: TEXTS.map((text, index) => ({ name: `${String(index)}.yang`, text })),
      offer: { writableRunning: "offered", candidate: "none", confirmedCommit: "none" },
      initialConfigXml: '<port xmlns="urn:m"><mode>access</mode><vlan>5</vlan></port>',
      faults: tags.map((tag) => ({
        id: tag,
        operation: "edit-config",
        occurrence: 1,
        action: { kind: "fail", tag, message: "no" },
      })),
    },
  );
  const session = await openNetconfSession({
    ssh: {
      host: device.host,
      port: device.port,
      credentials: { username: USER.name, proof: { kind: "password", password: USER.password } },
      hostKey: { kind: "pinned", sha256: device.fingerprint },
    },
  });
  onTestFinished(() => session.close());
  const requests = vi.spyOn(session, "request");
  await netconfWriter(session, standardProfile("netconf"))?.commit(TRUNK);
  expect(requests.mock.calls.map(([{ body }]) => JSON.stringify(formatXml(body)).includes("vlan"))).toEqual(removes);
  expect(device.configXml("running")).toMatch(/^(?!.*vlan).*trunk/su);
});

it.each([
  ["qualified", ["kinds%3Afar", "m%3Anear"]],
  ["alone", ["kinds%3Afar", "near"]],
  ["prefixed", ["k%3Afar", "near"]],
])("writes identities in a URL %s (case 186)", async (identities, keys) => {
  const sent = await send(change({ "m:kinds": ["kinds:far", "m:near"] }, {}), { identities });
  expect(sent.sort()).toEqual(keys.map((key) => `DELETE /restconf/data/m:kinds=${key}`));
});
