import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { resolveEndpoint } from "../../../activities/device/contact/resolve-endpoint.ts";
import { testFolder } from "../../support/graph-bodies.ts";

/** Its user name is the number of its arguments, and its password is the variable. */
function command(): string {
  const path = join(testFolder(), "login");
  const script = `#!/bin/sh\nprintf '{"username":"%s","password":"%s"}' "$#" "$TENURE_DEVICE"\n`;
  writeFileSync(path, script, { mode: 0o700 });
  return `command:${path}`;
}

const loginOf = (password: string) => ({ username: "0", proof: { kind: "password", password } });
const DEVICE = { name: "r1", host: "192.0.2.1", hostKey: { kind: "unknown" } };

test.each([
  ["SSH", {}],
  ["TLS", { tls: {} }],
])("over %s, a credentials command gets the device's name in a variable, and no argument", async (_name, more) => {
  const { credentials } = await resolveEndpoint({ ...DEVICE, ...more, credentials: command() }, undefined);
  expect(credentials).toEqual(loginOf("r1"));
});

test("the command of a jump host gets that host, so that it does not give it the device's password", async () => {
  const credentials = command();
  const jumpHosts = [{ host: "bastion.example.net", credentials, hostKey: DEVICE.hostKey }];
  const { endpoint } = await resolveEndpoint({ ...DEVICE, credentials, ssh: { jumpHosts } }, undefined);
  expect(endpoint).toMatchObject({ jumpHosts: [{ credentials: loginOf("bastion.example.net") }] });
});
