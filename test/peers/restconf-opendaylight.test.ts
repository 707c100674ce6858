/** The RESTCONF provider and the pipeline on OpenDaylight, checked and disturbed by curl. */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { FIRST, SECOND, box, boxSchema, contentOf } from "../support/gnmi/lab.ts";
import { expectFailedChangeUndone, serviceFile } from "../support/main-job-steps.ts";
import { describePeer } from "../support/peer-suite.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";
import { curl, curlMissing, sending } from "../support/restconf/curl.ts";
import { connect } from "../support/restconf/lab.ts";
import { type Opendaylight, opendaylightMissing, startOpendaylight } from "../support/restconf/opendaylight.ts";
import { runInProcess } from "../support/run-cli.ts";

const endpoint = { mode: "plaintext" } as const;
const SEED = box({ hostname: "odl" });
const [first, second] = [FIRST["tenure-peer:box"], SECOND["tenure-peer:box"]];
const rules = (...names: readonly string[]): object => ({ rule: names.map((name) => ({ name })) });
const FLAT = box({ ...first, resolver: undefined });
const APPENDED = box({ ...second, resolver: undefined, rules: rules("z", "new") });
/** This release refuses the standard form of `point`, positions in a YANG Patch, and new leaf-list values except in a JSON POST. */
const CHANGES = [
  ["json", "single-edits", [FIRST, box({ ...second, resolver: ["c", "b", "d"], rules: rules("m", "z", "a") })]],
  ["xml", "single-edits", [FLAT, APPENDED]],
  ["json", "yang-patch", [FLAT, APPENDED]],
  ["xml", "yang-patch", [FLAT, APPENDED]],
] as const;
const METRIC = "/tenure-peer:box/routes/route[family='tenure-peer:ipv6'][prefix='2001:db8::/32']/metric";
const RULES = [
  { path: "/tenure-peer:box/quota", value: "2" },
  { path: METRIC, value: 5 },
];

describePeer("RESTCONF on OpenDaylight", opendaylightMissing ?? curlMissing, () => {
  let server: Opendaylight;
  beforeAll(async () => {
    server = await startOpendaylight();
  });
  afterAll(() => server.stop());

  const url = (): string => `http://127.0.0.1:${String(server.port)}/rests/data/tenure-peer:box`;
  const running = async (): Promise<unknown> => JSON.parse((await curl(`${url()}?content=config`)).body);
  async function edit(method: string, content: object): Promise<void> {
    expect((await curl(...sending(method, content), url())).status).toBeLessThan(300);
  }

  it.each(CHANGES)("writes and reads every value type in %s with %s", async (encoding, method, changes) => {
    await curl("-X", "DELETE", url());
    const { read, write } = await connect(server.port, { endpoint, options: { encoding, write: method } });
    for (const content of [...changes, SEED]) {
      // The entity-tag never changes, so it guards nothing.
      expect(await write(content)).toMatchObject({ conditional: false });
      expect(await read()).toEqual(content);
    }
  });

  it.each(["json", "xml"])("reads state through a wildcard in %s", async (encoding) => {
    await edit("PUT", FIRST);
    const { connection } = await connect(server.port, { endpoint, options: { encoding } });
    const path = ["box", "rules", "rule", "name"].map(
      (name) => ({ kind: "node", module: "tenure-peer", name }) as const,
    );
    const rule = [{ name: "z" }, { name: "a" }, { name: "m" }];
    expect(contentOf({ tree: await connection.readState(boxSchema, path) })).toEqual(box({ rules: { rule } }));
  });

  describe("the pipeline", () => {
    let site: Site;
    beforeAll(async () => {
      site = await startSite({ exactApprovals: true });
    });
    afterAll(() => site.stop());

    it("probes, adds, imports, applies, undoes a failed change, finds drift, enforces and removes", async () => {
      await edit("PUT", SEED);
      const tenure = async (...args: readonly string[]): Promise<string> => {
        const { code, out, err } = await runInProcess(args, { TENURE_HOME: site.folder });
        expect(code, out + err).toBe(0);
        return out;
      };
      const reach = [`--address=127.0.0.1:${String(server.port)}`, `--credentials=${site.credentials}`, "--plaintext"];
      expect(await tenure("device", "probe", ...reach)).toContain("restconf");
      await tenure("device", "add", "odl", ...reach);
      expect(await site.importOf("odl")).toMatchObject([{ kind: "imported" }]);

      await runServiceLifecycle();
      await tenure("device", "set", "odl", "--provider-option=write=yang-patch");
      await runServiceLifecycle();
    });

    async function runServiceLifecycle(): Promise<void> {
      const result = await site.apply(await site.put(serviceFile("route", ["odl"], { name: "route", rules: RULES })));
      expect(result).toMatchObject({ state: "applied" });
      expect((await site.show("odl")).warnings).toContainEqual(expect.stringMatching(/^no lock/u));
      const applied = await running();
      expect(applied).toMatchObject(box({ quota: "2", routes: { route: [{ metric: 5 }] } }));
      expect(await site.drift(["odl"])).toMatchObject([{ kind: "in-sync" }]);

      const failing = { device: "odl", service: "route", leaf: METRIC, outcome: "compensated", running } as const;
      await expectFailedChangeUndone(site, failing);

      const enforce = (): ReturnType<Site["createPlan"]> => site.createPlan({ devices: ["odl"], direction: "enforce" });
      await edit("PATCH", box({ quota: "3" }));
      expect(await site.drift(["odl"])).toMatchObject([{ kind: "drift", operations: 1 }]);
      const outdated = await enforce();
      await edit("PATCH", box({ limit: 1 }));
      expect(await site.apply(outdated)).toMatchObject({ state: "stale" });
      expect(await site.apply(await enforce())).toMatchObject({ state: "applied", operations: 2 });
      expect(await running()).toEqual(applied);

      expect(await site.apply(await site.removeService("route"))).toMatchObject({ state: "applied" });
      expect(await running()).toEqual(SEED);
    }
  });
});
