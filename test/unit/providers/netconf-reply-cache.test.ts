import { expect, onTestFinished, test } from "vitest";
import { contentText } from "../../../graph/documents/content-trees.ts";
import type { DataTree } from "../../../model/tree.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { openNetconfSession } from "../../../providers/netconf/client/netconf-session.ts";
import { replyIdentity } from "../../../providers/netconf/client/reply-identity.ts";
import { netconfProfiles } from "../../../providers/netconf/profiles.ts";
import { readDatastore } from "../../../providers/netconf/read-datastore.ts";
import { startSimulator } from "../../../simulator/simulator.ts";
import { valueOf } from "../../support/results.ts";

test("only the message-id of the root is left out of a reply's digest", () => {
  const digest = (attributes: string, content = ""): string | undefined =>
    replyIdentity(Buffer.from(`<rpc-reply ${attributes}>${content}</rpc-reply>`))?.digest();
  const first = digest('xmlns:a="x" message-id="1"');
  expect(digest('xmlns:a="x" message-id="22"')).toBe(first);
  expect(digest('xmlns:a="y" message-id="1"')).not.toBe(first);
  expect(digest('xmlns:a="x" message-id="1"', " ")).not.toBe(first);
  expect(digest('a:message-id="1"', '<b message-id="1"/>')).toBeUndefined();
});

test("every read asks the device; only an equal reply under an equal profile is not parsed again", async () => {
  const modules = [{ name: "m", text: 'module m { namespace "urn:m"; prefix m; leaf a { type string; } }' }];
  const schema = valueOf(compileYang(modules, { implement: "all", features: "all" }));
  const device = await startSimulator({ name: "r1", modules, users: [{ name: "operator1", password: "test" }] });
  onTestFinished(device.stop);
  const credentials = { username: "operator1", proof: { kind: "password", password: "test" } } as const;
  const hostKey = { kind: "pinned", sha256: device.fingerprint } as const;
  const session = await openNetconfSession({ ssh: { host: device.host, port: device.port, credentials, hostKey } });
  const [generic] = netconfProfiles;
  const read = async (profile = generic): Promise<DataTree> =>
    (await readDatastore(session, profile, "running", schema)).tree;

  device.edit('<a xmlns="urn:m">1</a>');
  const first = await read();
  expect((await read()).roots).toBe(first.roots);
  device.edit('<a xmlns="urn:m">2</a>');
  expect(contentText(await read())).toBe('{"m:a":"2"}');
  expect(contentText(await read({ ...generic, unmanagedModules: ["m"] }))).toBe("{}");
  expect(device.rpcs().filter(({ operation }) => operation === "get-config")).toHaveLength(4);
  await session.close();
});
