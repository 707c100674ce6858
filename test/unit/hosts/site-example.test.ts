/** `examples/site` compiles as it stands in the documentation. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { compileSite } from "../../../hosts/compile-site.ts";
import { valueOf } from "../../support/results.ts";
import { HOST_KEY } from "../../support/site-lab.ts";

const file = (name: string) => ({
  name,
  text: readFileSync(new URL(`../../../examples/site/${name}.yaml`, import.meta.url), "utf8"),
});
const texts = {
  services: file("services"),
  roles: file("roles"),
  writers: file("launchd-writers"),
  deviceTrust: file("device-trust"),
};

it.each([
  ["studio", ["photo-inbox", "photo-library", "resolver"], ["library-is-mounted"]],
  ["attic", ["resolver"], []],
])("host %s gets its services, and the interlocks of their bundles", (host, services, interlocks) => {
  const { goal } = valueOf(compileSite({ texts, host, platform: "macos", hostKey: HOST_KEY, contract: undefined }));
  const { service = {}, interlock = {} } = goal.domains.supervision?.entries ?? {};
  expect(Object.keys(service).sort()).toEqual(services.map((name) => `house.example.${name}`));
  expect(Object.keys(interlock)).toEqual(interlocks);
});
