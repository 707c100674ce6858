/** `tenure pool list` and `pool show` against the API and a real store. */
import { expect, test } from "vitest";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import { importDevice } from "../../support/api-lab.ts";
import { openTestApi } from "../../support/api-server.ts";
import { body, commit } from "../../support/graph-bodies.ts";

test("lists the values that are held and skipped, now and at a revision", async () => {
  const api = await openTestApi();
  const { store } = api;
  await importDevice(store, { id: "d1", name: "r1" });
  const written = { kind: "pool", name: "links", prefix: "192.0.2.0/26", length: 31, inUse: ["/dns"] };
  const document = await store.documents.put(canonicalJson(written));
  const definition = { name: "pool.links", version: "192.0.2.0/26 by /31", document };
  await store.commitRevision(commit(body({ definitions: [definition] }), "pool"));
  const details = { allocations: [{ pool: "links", key: "wan", value: "192.0.2.2/31" }] };
  const service = { kind: "put", name: "acme", definition, parameters: "{}", targets: ["d1"], details } as const;
  await store.commitRevision(commit(body({ services: [service] }), "service"));

  expect((await api.cli("pool", "list")).out).toMatch(/^links +192.0.2.0\/26 by \/31 +32 +1 +0 +2 +29$/mu);
  const { out } = await api.cli("pool", "show", "links");
  expect(out).toContain("Size 32: 1 held, 2 skipped, 29 free. Next: 192.0.2.4/31");
  expect(out).toMatch(/^192.0.2.2\/31 +acme +wan$/mu);
  expect(out).toMatch(/^192.0.2.52\/31 +r1 +\/lab:dns\[.='192.0.2.53'\]$/mu);
  const earlier = await api.cli("pool", "show", "links", "--revision", "2", "--json");
  expect(JSON.parse(earlier.out)).toMatchObject({ held: 0, free: "30", allocations: [] });
  expect((await api.cli("pool", "list", "--revision", "1")).out).toBe("no pools\n");
  for (const command of ["show", "remove"]) {
    const unknown = await api.cli("pool", command, "link");
    expect([unknown.code > 0, unknown.err]).toEqual([true, expect.stringContaining("there is no pool link")]);
  }
});
