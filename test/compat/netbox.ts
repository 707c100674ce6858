/** The NetBox from which a fixture's source reads. It is filled in the same way at every start, so its ids are stable. */
import { startMockNetbox } from "../support/netbox/mock.ts";

/** Nothing listens on this port: see `redirectTo`. */
export const NETBOX_PORT = 28310;

export const SOURCE = { name: "netbox", url: `http://127.0.0.1:${NETBOX_PORT}`, token: "env:TENURE_TEST_NETBOX" };

export type Netbox = Awaited<ReturnType<typeof startMockNetbox>>;

export async function startNetbox(): Promise<Netbox> {
  const netbox = await startMockNetbox();
  const headers = { authorization: `Bearer ${netbox.writeToken}` };
  async function create(table: string, row: object): Promise<number> {
    const reply = await fetch(`${netbox.url}/api/dcim/${table}/`, {
      method: "POST",
      headers,
      body: JSON.stringify(row),
    });
    return ((await reply.json()) as { id: number }).id;
  }
  await create("devices", {
    name: "r1",
    site: await create("sites", { slug: "ams" }),
    role: await create("device-roles", { slug: "leaf" }),
    device_type: await create("device-types", {
      slug: "x1",
      manufacturer: await create("manufacturers", { slug: "acme" }),
    }),
    local_context_data: { array: "san-1" },
  });
  return netbox;
}
