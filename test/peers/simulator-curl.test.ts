import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { FIRST, TLS, USER, box } from "../support/gnmi/lab.ts";
import { testFolder } from "../support/graph-bodies.ts";
import { describePeer } from "../support/peer-suite.ts";
import { type CurlReply, curl, curlMissing, sending } from "../support/restconf/curl.ts";
import { simulated } from "../support/restconf/lab.ts";

const BOX = "/restconf/data/tenure-peer:box";
const rule = (name: string): object => ({ "tenure-peer:rule": [{ name }] });

async function client(): Promise<(path: string, ...args: readonly string[]) => Promise<CurlReply>> {
  const { port } = await simulated();
  const ca = join(testFolder(), "ca.pem");
  await writeFile(ca, TLS.ca);
  return (path, ...args) =>
    curl("--cacert", ca, "-u", `${USER.name}:${USER.password}`, ...args, `https://127.0.0.1:${String(port)}${path}`);
}

describePeer("curl against the simulator", curlMissing, () => {
  it("discovers the API, and reads in JSON and XML what it wrote", async () => {
    const send = await client();
    expect((await send("/.well-known/host-meta")).body).toContain('href="/restconf"');
    expect(JSON.parse((await send("/restconf")).body)).toMatchObject({ "ietf-restconf:restconf": { data: {} } });
    expect(await send(BOX, ...sending("PUT", FIRST))).toMatchObject({ status: 201 });
    expect(JSON.parse((await send("/restconf/data?content=config")).body)).toEqual({ "ietf-restconf:data": FIRST });
    const { body } = await send(`${BOX}/gain`, "-H", "Accept: application/yang-data+xml");
    expect(body).toBe('<gain xmlns="urn:tenure:peer">-0.07</gain>');
  });

  it("gets the statuses of RFC 8040 (case 40, case 86)", async () => {
    const send = await client();
    const steps: readonly (readonly [number, string, ...string[]])[] = [
      [404, ""],
      [401, "", "-u", "admin:guess"],
      [201, "/rules", ...sending("POST", rule("a"))],
      [409, "/rules", ...sending("POST", rule("a"))],
      [201, "/rules?insert=first", ...sending("POST", rule("b"))],
      [204, "", ...sending("PATCH", box({ hostname: "r1" }))],
      [400, "", ...sending("PATCH", box({ limit: -1 }))],
      [400, "/rules/rule=a", ...sending("PUT", rule("other"))],
      [400, "/rules/rule", "-X", "DELETE"],
      [404, "/rules/rule=", "-X", "DELETE"],
      [412, "/hostname", "-X", "DELETE", "-H", 'If-Match: "old"'],
      [415, "", "--data-raw", "a=b"],
    ];
    for (const [status, path, ...args] of steps)
      expect(await send(BOX + path, ...args), args.join(" ")).toMatchObject({ status });
    expect(JSON.parse((await send(BOX)).body)).toEqual(
      box({ hostname: "r1", rules: { rule: [{ name: "b" }, { name: "a" }] } }),
    );
  });

  it("applies a YANG Patch as a whole or not at all (case 85)", async () => {
    const send = await client();
    const edit = [
      { "edit-id": "add", operation: "create", target: "/rules/rule=a%2Fb", value: rule("a/b") },
      { "edit-id": "bad", operation: "delete", target: "/hostname" },
    ];
    const patch = (count: number): Promise<CurlReply> =>
      send(
        BOX,
        ...sending(
          "PATCH",
          { "ietf-yang-patch:yang-patch": { "patch-id": "p", edit: edit.slice(0, count) } },
          "yang-patch",
        ),
      );
    expect((await patch(2)).body).toMatch(/"edit-id":"bad".*"data-missing"/u);
    expect(await send(BOX)).toMatchObject({ status: 404 });
    expect((await patch(1)).body).toContain('"ok":[null]');
  });
});
