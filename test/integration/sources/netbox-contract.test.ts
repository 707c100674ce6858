/** Reading NetBox. The same tests run on the mock and, while `scripts/start-netbox` runs, on NetBox. */
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { readNetbox } from "../../../server/integrations/sources/netbox/read-netbox.ts";
import { toSnapshot } from "../../../server/integrations/sources/netbox/to-snapshot.ts";
import { type SourceSettings, sourcesSchema } from "../../../server/integrations/sources/settings.ts";
import { type NetboxLab, realNetbox, startNetboxLab, unique } from "../../support/netbox/lab.ts";

const SITE = unique("lab");
const labs = new Map<string, NetboxLab>();
afterAll(() => Promise.all([...labs.values()].map((lab) => lab.close())));

function settingsOf(lab: NetboxLab, more: object = {}): SourceSettings {
  return sourcesSchema.parse([{ ...lab.source, pageSize: 2, ...more }])[0]!;
}

const isLaterPage = (url: URL): boolean =>
  url.pathname.endsWith("/interfaces/") && Number(url.searchParams.get("id__gt")) > 0;

for (const [name, real] of [
  ["the mock", undefined],
  ["NetBox", realNetbox],
] as const) {
  describe.skipIf(name === "NetBox" && real === undefined)(name, () => {
    let lab: NetboxLab;
    const read = (more?: object) => readNetbox(settingsOf(lab, more));
    const spare = (port: string) => lab.create("dcim/interfaces", { device: lab.ids.sw2, name: port, type: "virtual" });
    beforeAll(async () => {
      lab = await startNetboxLab(real, SITE);
      labs.set(name, lab);
    }, 240_000);
    afterEach(() => {
      Object.assign(lab.tap, { before: undefined, rewrite: undefined });
    });

    test("a site becomes labels and variables, by GET requests alone", async () => {
      const { devices, leftOut } = await toSnapshot(await read(), settingsOf(lab), []);
      const port = {
        id: expect.any(Number),
        type: "1000base-t",
        enabled: true,
        mgmt_only: false,
        description: "",
        mode: "",
        tagged_vlans: [],
        addresses: [],
        peers: [],
        tags: [],
      };
      expect(devices[0]).toEqual({
        id: lab.ids.sw1,
        name: "sw1",
        status: "active",
        address: "127.0.0.1",
        labels: {
          status: "active",
          site: SITE,
          role: "access-switch",
          vendor: "acme",
          model: "x1",
          platform: "demo-os",
          "tag/managed": "true",
        },
        variables: {
          ntp: ["192.0.2.123"],
          snmp: { contact: "noc" },
          tacacs: [{ host: "192.0.2.49" }],
          netbox_custom_fields: { contract: "C-17" },
          netbox_device: { id: lab.ids.sw1, name: "sw1", serial: "", primary_ip4: "127.0.0.1/8" },
          netbox_vlans: [
            { id: lab.ids.vlans.office, vid: 10, name: "office" },
            { id: lab.ids.vlans.guests, vid: 20, name: "guests" },
          ],
          netbox_interfaces: [
            { ...port, name: "ae0", type: "lag" },
            { ...port, name: "eth0", mode: "access", untagged_vlan: 10, description: "desk <b>1</b>" },
            {
              ...port,
              name: "eth1",
              mode: "tagged",
              tagged_vlans: [10, 20],
              lag: "ae0",
              mtu: 9000,
              peers: [{ device: "sw2", name: "eth1" }],
              link_peers: [{ device: "sw2", name: "eth1" }],
              cable_path: "connected",
            },
            { ...port, name: "mgmt", mgmt_only: true, addresses: [{ address: "127.0.0.1/8", status: "active" }] },
          ],
        },
      });
      expect(devices[1]).toMatchObject({ name: "sw2", status: "planned", address: undefined });
      expect(leftOut.map(({ path }) => path).sort()).toEqual([
        "netbox_custom_fields.enable_password",
        "snmp.community",
        "tacacs.key",
      ]);
      expect(lab.tap.requests.filter((request) => !request.startsWith("GET /api/"))).toEqual([]);
    });

    test("a row that is added between pages makes it read again", async () => {
      let added: number | undefined;
      lab.tap.before = async (url) => isLaterPage(url) && (added ??= await spare("late"));
      expect((await read()).interfaces.map((port) => port.name)).toEqual([
        "ae0",
        "eth0",
        "eth1",
        "eth1",
        "mgmt",
        "late",
      ]);
      await lab.remove("dcim/interfaces", added ?? 0);
    });

    test("a row that is removed after its page was read makes it read again", async () => {
      const doomed = [await spare("doomed")];
      lab.tap.before = async (url) => {
        if (url.pathname.endsWith("/ip-addresses/"))
          for (const id of doomed.splice(0)) await lab.remove("dcim/interfaces", id);
      };
      expect((await read()).interfaces.map((port) => port.name)).not.toContain("doomed");
    });

    test("rows that keep being replaced fail the read, although the count stays", async () => {
      let last = await spare("churn");
      lab.tap.before = async (url) => {
        if (!url.pathname.endsWith("/ip-addresses/")) return;
        await lab.remove("dcim/interfaces", last);
        last = await spare("churn");
      };
      await expect(read({ pageSize: 50 })).rejects.toMatchObject({ body: { code: "source-inconsistent" } });
      await lab.remove("dcim/interfaces", last);
    });

    test("a wrong token is refused", async () => {
      const token = await lab.secretFile("wrong", "nbt_aaaaaaaaaaaa.wrong");
      await expect(read({ token })).rejects.toMatchObject({ body: { code: "source-unauthorized" } });
    });

    if (real !== undefined) return;

    test("a misspelt custom field, which NetBox would ignore, fails the read", async () => {
      await expect(read({ filters: { cf_contrakt: "C-17" } })).rejects.toThrow("no custom field contrakt");
      expect((await read({ filters: { name: "sw1", cf_contract__ic: "C" } })).devices).toHaveLength(1);
    });

    test("the error names a filter value that NetBox refuses", async () => {
      lab.tap.before = (_, response) => Boolean(response.writeHead(400).end('{"site": ["amz is no choice."]}'));
      await expect(read()).rejects.toThrow("HTTP 400: site: amz is no choice.");
    });

    test("next links are not followed", async () => {
      lab.tap.rewrite = (_, reply) => (reply.next = `${lab.source.url}/elsewhere/`);
      expect((await read()).interfaces).toHaveLength(5);
      expect(lab.tap.requests.join()).not.toContain("elsewhere");
    });

    test.each([
      ["an HTML page", 200, "<html>Sign in</html>", "source-bad-reply"],
      ["a rate limit", 429, "{}", "source-unavailable"],
      ["a server error", 502, "<html></html>", "source-unavailable"],
      ["other JSON", 200, '{"results": []}', "source-bad-reply"],
      ["an empty page", 200, '{"count": 3, "results": []}', "source-inconsistent"],
      ["no answer", 0, "", "source-unavailable"],
    ])("%s on a later page fails the read", async (_, status, body, code) => {
      lab.tap.before = (url, response) => {
        if (isLaterPage(url) && status > 0) response.writeHead(status).end(body);
        return isLaterPage(url);
      };
      await expect(read(status === 0 ? { timeout: 1 } : {})).rejects.toMatchObject({ body: { code } });
    });

    test.each([
      ["interfaces", { device: { id: 9999, name: "x" } }, /unknown device/u],
      ["ip-addresses", { assigned_object: { id: 9999, device: { id: 9999, name: "x" } } }, /unknown interface/u],
      ["interfaces", { id: 1 }, /repeated or out of order/u],
      ["devices", { config_context: undefined }, /no valid field results\.0\.config_context/u],
    ])("%s with %j fail the read", async (list, change, message) => {
      lab.tap.rewrite = (url, { results }) => {
        if (url.pathname.endsWith(`/${list}/`)) for (const row of results) Object.assign(row, change);
      };
      await expect(read()).rejects.toThrow(message);
    });
  });
}

test.skipIf(realNetbox === undefined)("each reply of the mock is part of NetBox's reply", async () => {
  const [mock, real] = [[], []] as [unknown[], unknown[]];
  for (const [name, replies] of [
    ["the mock", mock],
    ["NetBox", real],
  ] as const) {
    const lab = labs.get(name)!;
    // Without a cable, "reachable" is null in NetBox 4.0 and false in 4.7.
    const withoutIds = (key: string, value: unknown): unknown =>
      key === "id" || key === "next" ? typeof value : key.endsWith("_reachable") ? Boolean(value) : value;
    lab.tap.rewrite = (_, reply) => replies.push(JSON.parse(JSON.stringify(reply, withoutIds)));
    await readNetbox(settingsOf(lab));
  }
  expect(mock).toHaveLength(8);
  expect(real).toMatchObject(mock);
});
