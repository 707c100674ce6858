/** What a version keeps of a read, and through which maintenance. No device or workflow runs. */
import { readdirSync, statSync, utimesSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { DeviceDocuments } from "../../../activities/device/device-documents.ts";
import { dataFromXmlText } from "../../../codec/xml/data-from-xml-text.ts";
import { readReport } from "../../../contract/api/workers/requests.ts";
import { restoreBackup } from "../../../graph/backup/restore-backup.ts";
import { realFiles } from "../../../graph/disk/files.ts";
import { openStore } from "../../../graph/store.ts";
import { deviceReadOptions } from "../../../plan/device/scope/managed-scope.ts";
import { configurationTree } from "../../../plan/review/configuration-text.ts";
import { configFromJson, configRead } from "../../../providers/read.ts";
import { openSecretBox } from "../../../runtime/secrets/secrets.ts";
import { WatchService } from "../../../server/operations/devices/watch/watch-service.ts";
import { contactOf, recordReach } from "../../../server/inventory/devices/reach.ts";
import { LARGE_CHANGE_NODES, LARGE_DIFF_NODES } from "../../../server/inventory/running/compare-contents.ts";
import { unmanagedTexts } from "../../../server/inventory/running/unmanaged-texts.ts";
import { diffVersions } from "../../../server/inventory/running/version-diff.ts";
import { runningText } from "../../../server/inventory/running/version-text.ts";
import { latestVersion, listVersions } from "../../../server/inventory/running/versions.ts";
import { exportSecrets } from "../../../server/inventory/secrets/export-secrets.ts";
import { rotateKey } from "../../../server/inventory/secrets/rotate-key.ts";
import { serverContext } from "../../../server/inventory/server-context.ts";
import { inProcessClient } from "../../../server/operations/workers/worker-service.ts";
import { testFolder } from "../../support/graph-bodies.ts";
import { DEVICE, PlanningLab } from "../../support/planning-lab.ts";
import { valueOf } from "../../support/results.ts";
import { reply, scopeModules, scopeSchema, sys, tolerant } from "../../support/scope-model.ts";
import { storedBytes } from "../../support/stored-bytes.ts";

const secrets = [{ leaf: "user/password", returned: "opaque" }, ...tolerant.quirks.secrets];
const READ = { target: "r1", datastore: "running", defaultsMode: "explicit", basicMode: "explicit" };

const filesIn = (folder) =>
  readdirSync(folder, { recursive: true })
    .map((name) => join(folder, name))
    .filter((path) => statSync(path).isFile());

async function open() {
  const profile = { unknownNodes: "warn", quirks: { ...tolerant.quirks, secrets } };
  const lab = await PlanningLab.open({ modules: scopeModules, profile }, reply(sys("<host>r1</host>")));
  onTestFinished(() => lab.store.close());
  const { store, registry } = lab;
  const context = serverContext({ store, registry, approval: { author: "may-approve" } });
  /** Returns the number of the latest version. */
  const read = async (text, { owner = {}, ageMs = 0 } = {}) => {
    const box = await openSecretBox(store.paths.secretKeys);
    const client = inProcessClient(context);
    // As from a separate worker.
    const recordRead = (report) => client.recordRead(readReport.parse(JSON.parse(JSON.stringify(report))));
    const documents = new DeviceDocuments({ ...client, recordRead, ...owner }, box);
    const device = await context.referenceOf(await context.device(DEVICE));
    const [known, schema] = [await documents.knowledgeOf(device), await documents.schemaOf(device)];
    const options = { ...deviceReadOptions(known.profile, "explicit"), source: "reply" };
    const facts = { ...READ, profile: known.profile };
    const got = text.startsWith("{")
      ? configFromJson(schema, text, facts)
      : configRead(dataFromXmlText(schema, sys(text), options), facts);
    const stored = await documents.keep(device, known, got);
    await documents.reports.send(DEVICE, stored, { source: "drift-check", started: performance.now() - ageMs });
    return (await latestVersion(store, DEVICE)).version;
  };
  return { lab, store, registry, context, read };
}

const whole = ({ hash = "hidden-1", action = "drop", extra = "hidden-2", salt = "hidden-3", mtu = "hidden-4" } = {}) =>
  `<user><name>u</name><hash>${hash}</hash><password>${salt}</password></user>
  <user inactive="inactive"><name>old</name><hash>hidden-5</hash></user>
  <rule inactive="inactive"><name>a</name><action>${action}</action></rule>
  <community><name>hidden-6</name><access>ro</access></community><extra><word>${extra}</word></extra><mtu>${mtu}</mtu>`;

test("an export with secrets has the lists with a secret key, and the other unmanaged nodes as comments", async () => {
  const { context, read } = await open();
  const json = { "box:sys": { community: [{ name: "hidden-6", access: "ro" }], extra: { word: "a-->b" } } };
  for (const given of [whole({ extra: "a--&gt;b" }), JSON.stringify(json)]) {
    await read(given);
    const { text, omitted } = await exportSecrets(context, "r1", { source: "running" });
    const strict = { unknown: "error", nodes: "config", defaultsMode: "explicit", source: "export" };
    const tree = configurationTree(valueOf(dataFromXmlText(scopeSchema, text, strict)));
    expect(tree).toContain("hidden-6");
    expect(tree).not.toMatch(/hidden-5|drop/u);
    expect(text).toMatch(/<!-- unmanaged: \/box:sys\/extra: .*a-&#45;/u);
    expect(omitted.join()).not.toContain("community");
  }
});

const manyFeeds = (length, note) =>
  Array.from({ length }, (_, id) => `<feed><id>${id}</id><note>${note}</note></feed>`).join("");

function watchThreads() {
  const started = vi.fn();
  process.on("worker", started);
  onTestFinished(() => void process.off("worker", started));
  return started;
}

test("the diff of large versions is made in a thread, with the lines and refusals of a small one", async () => {
  const { context, read } = await open();
  const changedLines = async (to) => {
    const { patch } = await diffVersions(context, "r1", { to, as: "text" }, "agent");
    return patch.match(/^[-+].*/gmu);
  };
  const changed = whole({ hash: "hidden-7", action: "pass", extra: "hidden-8" });
  const feeds = manyFeeds(LARGE_DIFF_NODES / 2, "a");
  await read(whole());
  const small = await read(changed);
  await read(whole() + feeds);
  const large = await read(changed + feeds);
  const started = watchThreads();
  const expected = await changedLines(small);
  expect(expected.join()).toContain("pass");
  expect(started).not.toHaveBeenCalled();
  expect(await changedLines(large)).toEqual(expected);
  await expect(diffVersions(context, "r1", { to: large, as: "cli" })).rejects.toMatchObject({ status: 400 });
  const fromDesired = (to) => diffVersions(context, "r1", { from: "desired", to, as: "text" });
  const { added, removed } = await fromDesired(small);
  expect(await fromDesired(large)).toMatchObject({ added: added + LARGE_DIFF_NODES, removed });
  expect(started).toHaveBeenCalledTimes(3);
});

test("only a large change is compared in a thread, which counts the lines of its diff", async () => {
  const { store, context, read } = await open();
  const length = LARGE_CHANGE_NODES / 4 + 1;
  const feeds = (note) => manyFeeds(length, note);
  const started = watchThreads();
  await read(whole() + feeds("a"));
  await read(whole({ action: "pass", extra: "other", salt: "other" }) + feeds("b"));
  expect(started).toHaveBeenCalledTimes(1);
  await read(whole() + feeds("b"));
  expect(started).toHaveBeenCalledTimes(1);
  const { rows } = await listVersions(store, "r1", { limit: 2 });
  for (const { version, added, removed } of rows)
    expect(await diffVersions(context, "r1", { to: version, as: "text" })).toMatchObject({ added, removed });
  expect(rows.map(({ added }) => added)).toEqual([2, length + 2]);
});

test("a version keeps unmanaged and deactivated nodes, and neither shows nor stores a secret", async () => {
  const { store, context, read } = await open();
  const changes = [
    {},
    { salt: "hidden-7" },
    { action: "pass" },
    { extra: "hidden-8" },
    { mtu: "hidden-9" },
    { hash: "hidden-0" },
  ];
  const numbers = [];
  for (const at of changes.keys()) numbers.push(await read(whole(Object.assign({}, ...changes.slice(0, at + 1)))));
  expect(numbers).toEqual([1, 1, 2, 3, 4, 5]);
  const { rows } = await listVersions(store, "r1", { limit: 4 });
  expect(rows).toMatchObject(Array(4).fill({ added: 1, removed: 1 }));
  const { patch } = await diffVersions(context, "r1", { from: 1, to: 3, as: "text" });
  expect(patch).toMatch(
    /^\+# deactivated: +action .?pass[^]*^\+# unmanaged: \/box:sys\/extra \(unknown-node, secret /mu,
  );
  const shown = await Promise.all(["text", "xml", "json"].map((as) => runningText(context, "r1", { as })));
  expect(shown[1].omitted).toHaveLength(5);
  const stored = [store.paths.documents, store.paths.sealedDocuments, store.paths.running]
    .flatMap(filesIn)
    .map(storedBytes);
  expect(JSON.stringify([patch, shown]) + stored.join()).not.toContain("hidden-");
  const texts = await unmanagedTexts(
    store,
    await openSecretBox(store.paths.secretKeys),
    await latestVersion(store, DEVICE),
  );
  expect(texts.map(({ text }) => /hidden-./u.exec(text)[0])).toEqual(["hidden-6", "hidden-8", "hidden-9"]);
});

test("the order of unknown JSON members makes no version, and a read that was overtaken makes none", async () => {
  const { read } = await open();
  const json = (extra) => `{"box:sys":{"host":"r1","extra":{${extra}}}}`;
  expect([await read(json('"a":1,"b":2')), await read(json('"b":2,"a":1')), await read(json('"a":3'))]).toEqual([
    1, 1, 2,
  ]);
  expect(await read("<host>earlier</host>", { ageMs: 3_600_000 })).toBe(2);
});

test("a read whose unmanaged nodes cannot be stored succeeds, and counts as missed", async () => {
  const { store, read } = await open();
  await read("<host>r1</host>");
  await read("<host>r2</host><extra/>", { owner: { putCiphertext: () => Promise.reject(new Error("no space")) } });
  expect(await listVersions(store, "r1", { limit: 9 })).toMatchObject({ total: 1, missed: { count: 1 } });
});

test("versions outlast a key rotation, which makes none, a prune and a restore", async () => {
  const { store, registry, context, read } = await open();
  for (const change of [{}, { hash: "hidden-0" }, { extra: "hidden-8" }]) await read(whole(change));
  await rotateKey(store, "ann");
  expect([await read(whole({ extra: "hidden-8" })), await read(whole({ action: "pass" }))]).toEqual([3, 4]);
  const textsIn = (server) =>
    Promise.all([1, 2, 3, 4].map((version) => runningText(server, "r1", { as: "text", version })));
  const before = await textsIn(context);
  expect((await diffVersions(context, "r1", { from: 1, to: 4, as: "text" })).added).toBe(1);
  for (const path of [store.paths.documents, store.paths.sealedDocuments].flatMap(filesIn)) utimesSync(path, 0, 0);
  expect((await store.prune({ before: new Date(), actor: "ann", key: "k" })).documents.count).toBeGreaterThan(0);
  expect(await store.check()).toEqual([]);
  const [from, dataFolder] = [testFolder(), testFolder()];
  await store.backup(from);
  await restoreBackup({ from, dataFolder, files: realFiles, clock: () => new Date() });
  const restored = await openStore({ dataFolder });
  onTestFinished(() => restored.close());
  const paths = { ...restored.paths, secretKeys: store.paths.secretKeys };
  expect(
    await textsIn(serverContext({ store: { ...restored, paths }, registry, approval: { author: "may-approve" } })),
  ).toEqual(before);
});

test("a new secret rule makes no version, and hides a value or a key in the earlier ones", async () => {
  const { lab, context, read } = await open();
  const config = "<host>hidden-1</host><rule><name>hidden-2</name></rule>";
  await read(config);
  const addRule = (path) => {
    const { quirks } = context.profileOf(device);
    lab.changeProfile({ quirks: { ...quirks, secrets: [{ path, returned: "stable" }, ...quirks.secrets] } });
  };
  const device = await context.device(DEVICE);
  addRule("/box:sys/box:host");
  expect(await read(config)).toBe(1);
  addRule("/box:sys/box:rule/box:name");
  const shown = await runningText(context, "r1", { as: "text" });
  expect(shown.omitted).toEqual(["/box:sys/box:rule (may hold a secret)"]);
  expect(shown.text).toMatch(/host secret /u);
  expect(shown.text).not.toContain("hidden-");
});

test("the difference from desired state shows neither re-encoded secrets, nor an unreadable node as absent", async () => {
  const { lab, store, context, read } = await open();
  const user = (hash, salt) => `<user><name>u</name><hash>${hash}</hash><password>${salt}</password></user>`;
  lab.show(reply(sys(`${user("clear", "a")}<mtu>1500</mtu>`)));
  await lab.import();
  const path = "/box:sys/user[name='u']/hash";
  const desired = (await store.desiredDevice(DEVICE)).items.get(path).item.value;
  const box = await openSecretBox(store.paths.secretKeys);
  const shown = box.seal({ device: DEVICE, path, type: "string", text: "encoded" }).sealed;
  await lab.teach({ secrets: [{ path, desired, shown }] });
  const changes = async (text) => {
    await read(text);
    const { patch } = await diffVersions(context, "r1", { from: "desired", as: "text" });
    return patch.match(/^[+-].*/gmu)?.map((line) => line.replace(/ +/u, " ").replace(/,? secret .*/u, ""));
  };
  expect(await changes(`${user("encoded", "b")}<mtu>1500</mtu><extra/>`)).toBeUndefined();
  expect(await changes(`${user("other", "c")}<mtu>1500</mtu>`)).toEqual(["- hash", "+ hash"]);
  expect(await changes(`${user("encoded", "d")}<mtu>auto</mtu>`)).toEqual([
    "- mtu 1500",
    "+# unmanaged: /box:sys/mtu (invalid-value",
  ]);
});

test("a version from a clock that was ahead gets the time of its next read", async () => {
  const { store, read } = await open();
  vi.setSystemTime(Date.now() + 365 * 86_400_000);
  onTestFinished(() => void vi.useRealTimers());
  await read("<host>a</host>");
  vi.useRealTimers();
  await read("<host>a</host>");
  const { latest, readAt } = await listVersions(store, "r1", { limit: 1 });
  expect(Date.parse(readAt)).toBeLessThan(Date.parse(latest.time));
});

test("a notification names no author after its subscription has ended", async () => {
  const { store, context, read } = await open();
  await read("<host>a</host>");
  const watches = new WatchService(context);
  for (const state of ["subscribed", "retrying"]) {
    const subscriptions = [{ device: DEVICE, state, lastEvent: "1", changedBy: "frank" }];
    await watches.receive({ worker: "w", sites: [""], subscriptions });
  }
  await read("<host>b</host>");
  expect(await latestVersion(store, DEVICE)).toMatchObject({ version: 2, author: { kind: "unknown" } });
});

test("the user of a notification is the author of the next read only", async () => {
  const { store, context, read } = await open();
  await read("<host>a</host>");
  context.readMemory.noteEditor(DEVICE, "frank");
  for (const host of ["b", "c"]) await read(`<host>${host}</host>`);
  const { rows } = await listVersions(store, "r1", { limit: 2 });
  expect(rows.map(({ author }) => author)).toEqual([{ kind: "unknown" }, { kind: "device", user: "frank" }]);
});

test.for([
  { last: "read", isUnreachable: undefined },
  { last: "failure", isUnreachable: true },
])("after a restart, a device is unreachable only if a failure was last: $last", async ({ last, isUnreachable }) => {
  const { store, context, read } = await open();
  const failure = { code: "Unreachable", message: "no answer" };
  const aSecondLater = () => vi.setSystemTime(Date.now() + 1000);
  onTestFinished(() => void vi.useRealTimers());
  await recordReach(context, DEVICE, failure);
  aSecondLater();
  await read("<host>a</host>");
  aSecondLater();
  if (last === "failure") await recordReach(context, DEVICE, failure);
  await store.close();

  const reopened = await openStore({ dataFolder: dirname(store.paths.access) });
  onTestFinished(() => reopened.close());
  const reach = await reopened.condition({ kind: "device", id: DEVICE }, "Reachable");
  expect(contactOf(reopened, DEVICE, reach).isUnreachable).toBe(isUnreachable);
});
