/** Applies, undoes and removes a change on third-party NETCONF servers, and reads each result with ncclient. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Ncclient } from "../support/ncclient/client.ts";
import type { Datastore, Outcome, Request } from "../support/ncclient/step.ts";
import { startTesttool, testtoolMissing } from "../support/netconf-testtool.ts";
import { type NetconfdOptions, netconfdAvailable, startNetconfd } from "../support/netconfd.ts";
import { describePeer } from "../support/peer-suite.ts";
import { type Site, exampleModules, mtuOn, mtuService, startSite } from "../support/pipeline-site.ts";

const NAMESPACE = "urn:tenure:demo:interfaces";
const SEED = `<config xmlns="urn:ietf:params:xml:ns:netconf:base:1.0"><interfaces xmlns="${NAMESPACE}">
  <interface><name>eth0</name><type>ethernet</type><description>seed</description></interface></interfaces></config>`;

function netconfd(options: NetconfdOptions) {
  const availability = netconfdAvailable();
  return {
    profile: undefined,
    missing: availability.kind === "available" ? undefined : availability.reason,
    start: () => startNetconfd({ modules: ["tenure-demo-interfaces"], ...options }),
  };
}

const testtool = {
  profile: "netconf-testtool",
  missing: testtoolMissing(),
  start: () => startTesttool(exampleModules()),
};

const SETUPS = [
  { name: "netconfd-candidate", commitClass: "two-phase", datastores: ["candidate", "running"], ...netconfd({}) },
  { name: "netconfd-running", commitClass: "direct", datastores: ["running"], ...netconfd({ target: "running" }) },
  {
    name: "netconfd-startup",
    commitClass: "two-phase",
    datastores: ["candidate", "running", "startup"],
    ...netconfd({ startup: { kind: "datastore", content: "" } }),
  },
  { name: "netconf-testtool", commitClass: "direct", datastores: ["candidate", "running"], ...testtool },
] as const;

let site: Site;
beforeAll(async () => {
  site = await startSite({ config: { profiles: [join(import.meta.dirname, "netconf-testtool.yaml")] } });
});
afterAll(() => site.stop());

async function send(client: Ncclient, request: Request): Promise<Outcome> {
  const outcome = await client.run("observer", request);
  if (outcome.kind === "error" || outcome.kind === "failure") throw new Error(JSON.stringify(outcome));
  return outcome;
}

async function expectMtu(client: Ncclient, datastores: readonly Datastore[], mtu: string | undefined): Promise<void> {
  // netconf-testtool gives each session its own snapshot of the candidate.
  await send(client, { op: "close" });
  await send(client, { op: "open" });
  for (const source of datastores) {
    const reply = JSON.stringify(
      await send(client, { op: "get-config", source, filter: `<interfaces xmlns="${NAMESPACE}"/>` }),
    );
    expect(reply, source).toContain("<description>seed</description>");
    expect(/<mtu>(\d+)</u.exec(reply)?.[1], source).toBe(mtu);
  }
}

for (const { name, commitClass, datastores, missing, start, profile } of SETUPS) {
  describePeer(name, missing, () => {
    let client: Ncclient;
    const service = (mtu: number, ...others: string[]): string =>
      mtuService({ name, definition: name, mtu, targets: [name, ...others] });

    beforeAll(async () => {
      const peer = await start();
      client = new Ncclient(peer);
      site.atEnd(() => client.end().then(peer.stop));
      await send(client, { op: "open" });
      await send(client, { op: "edit-config", target: datastores[0], config: SEED });
      if (datastores[0] === "candidate") await send(client, { op: "commit" });
      const login = join(site.folder, `${name}.json`);
      await writeFile(login, JSON.stringify({ username: peer.user, key: peer.privateKey }), { mode: 0o600 });
      const added = await site.add({
        name,
        profile,
        address: `${peer.host}:${peer.port}`,
        credentials: `file:${login}`,
      });
      expect(added.kind, JSON.stringify(added)).toBe("completed");
      expect(await site.importOf(name)).toMatchObject([{ kind: "imported" }]);
    });

    test(`applies a change as a ${commitClass} device`, async () => {
      expect(await site.show(name)).toMatchObject({ commitClass });
      const plan = await site.apply(await site.put(service(9000)));
      expect(plan.state, JSON.stringify(plan)).toBe("applied");
      await expectMtu(client, datastores, "9000");
    });

    test("undoes a change when a later device fails", async () => {
      const [last] = await site.imported([`z-${name}`], { offer: { confirmedCommit: "none" } });
      last.setFaults([
        {
          id: "full",
          operation: "write",
          occurrence: "every",
          action: { kind: "fail", tag: "operation-failed", message: "table full" },
        },
      ]);
      const plan = await site.apply(await site.put(service(4000, last.name)));
      const kind = commitClass === "direct" ? "compensated" : "rolled-back";
      expect(
        plan.outcomes.find((outcome) => outcome.name === name),
        JSON.stringify(plan),
      ).toMatchObject({ kind });
      expect([plan.state, mtuOn(last)]).toEqual(["aborted", undefined]);
      await expectMtu(client, datastores, "9000");
    });

    test("removes the change and is in sync", async () => {
      const plan = await site.apply(await site.removeService(name));
      expect(plan.state, JSON.stringify(plan)).toBe("applied");
      await expectMtu(client, datastores, undefined);
      expect(await site.drift([name])).toMatchObject([{ kind: "in-sync" }]);
    });
  });
}
