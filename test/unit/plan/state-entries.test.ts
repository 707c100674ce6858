/** List entries that hold only their keys: state, unless the defaults of their `config` leafs were trimmed. */
import { afterEach, expect, test } from "vitest";
import { dataFromJsonText } from "../../../codec/json/data-from-json.ts";
import { withoutStateEntries } from "../../../model/key-targets.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { compareSeen } from "../../../plan/device/compare-device.ts";
import { standardProfile } from "../../../plan/device/profile/standard-profile.ts";
import { PlanningLab, type ReadDevice } from "../../support/planning-lab.ts";
import { PORTS_MODULE } from "../../support/ports-module.ts";
import { valueOf } from "../../support/results.ts";

const modules = [{ name: "ports.yang", text: PORTS_MODULE.replace("type uint8;", "type uint8; default 0;") }];
const configured = { name: "a", config: { name: "a" } };

function ports(...port: object[]): ReadDevice {
  const options = { unknown: "error", nodes: "config", defaultsMode: "explicit", source: "reply" } as const;
  return (schema) => valueOf(dataFromJsonText(schema, JSON.stringify({ "ports:ports": { port } }), options));
}

function withoutState(read: ReadDevice): ReadDevice {
  return (schema, profile) => withoutStateEntries(read(schema, profile), () => false);
}

function service(path: string, value: object): string {
  return [
    { kind: "definition", name: "s", version: "1", rules: [{ path, value }] },
    { kind: "service", name: "s", definition: "s", targets: ["r1"] },
  ]
    .map((each) => JSON.stringify(each))
    .join("\n---\n");
}

let lab: PlanningLab | undefined;
afterEach(async () => {
  await lab?.close();
  lab = undefined;
});

async function open(read: ReadDevice): Promise<PlanningLab> {
  lab = await PlanningLab.open({ modules, provider: "gnmi", basicMode: "report-all" }, read);
  return lab;
}

test.each(["trim", "report-all"] as const)("an entry with a trimmed default key verifies (%s)", (defaultsMode) => {
  const schema = valueOf(compileYang(modules, { implement: "all", features: "all" }));
  const profile = standardProfile("gnmi");
  const expected = ports({ ...configured, units: { unit: [{ id: 0, config: { id: 0 } }] } });
  const units = { unit: [{ id: 0 }, { id: 1 }] };
  const read = withoutState(ports({ ...configured, units }, { name: "b", units }));
  expect(compareSeen(expected(schema, profile), read(schema, profile), { defaultsMode }).operations).toEqual([]);
});

test("an entry with a trimmed default key is no drift", async () => {
  const lab = await open(ports({ ...configured, units: { unit: [{ id: 0, config: { id: 0 } }] } }));
  lab.show(withoutState(ports({ ...configured, units: { unit: [{ id: 0 }] } })));
  expect(await lab.drift()).toMatchObject({ kind: "in-sync" });
  expect(await lab.import()).toMatchObject({ kind: "unchanged" });
});

test("a state entry that an earlier version imported changes no import", async () => {
  const lab = await open(ports(configured, { name: "b", units: { unit: [{ id: 0 }] } }));
  lab.show(ports(configured));
  expect(await lab.drift()).toMatchObject({ kind: "in-sync" });
  expect(await lab.import()).toMatchObject({ kind: "unchanged" });
});

test.each(["remove", "rollback"] as const)("%s of a service on such an entry deletes the entry", async (kind) => {
  const lab = await open(ports(configured, { name: "b" }));
  const [path, config] = ["/ports:ports/port[name='b']", { name: "b", note: "x" }];
  const to = await lab.store.currentRevision();
  await lab.record(service(`${path}/config`, config));
  lab.show(ports(configured, { name: "b", config }));
  const { operations } = (await lab.plan(kind === "remove" ? { kind, service: "s" } : { kind, to })).section;
  expect(operations).toMatchObject([{ op: "delete", path }]);
});
