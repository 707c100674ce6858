/** The schemas of a contract decide where they are at hand. These are tiny ones of our own; `test/site` asks the real ones. */
import { expect, it } from "vitest";
import { compileSite } from "../../../hosts/compile-site.ts";
import { readContractSchemas } from "../../../hosts/contract-schemas.ts";
import { problemsOf, valueOf } from "../../support/results.ts";
import { type Site, changed, errorsOf } from "../../support/site-lab.ts";
import { TINY_CONTRACT } from "../../support/tiny-contract.ts";

const contract = valueOf(readContractSchemas(TINY_CONTRACT));

it("with schemas no note says that nothing was validated", () => {
  const compiled = compileSite(changed(() => undefined, contract));
  expect(compiled).toMatchObject({ kind: "ok", warnings: [] });
});

it.each<readonly [name: string, change: (site: Site) => void, errors: readonly (readonly string[])[]]>([
  ["a value", ({ services }) => (services.contract_version = 3), [["site-schema", 'services: "contract_version": 3']]],
  [
    "a name",
    ({ roles }) => (roles.roles["elevenchars"] = { description: "x", main: "attic" }),
    [["site-schema", 'roles: "elevenchars": {']],
  ],
  [
    "a field of the trust, where the caller wrote it",
    ({ deviceTrust }) => (deviceTrust.entries["advisor-key"] = {}),
    [["site-schema", 'trust: "advisor-key": {}']],
  ],
])("what only the schemas refuse is refused with its place: %s", (_name, change, errors) => {
  expect(errorsOf(changed(change, contract))).toEqual(errors);
});

it("the goal is held to them as well", () => {
  const third = ({ services }: Site) =>
    services.services.push({
      ...services.services[0]!,
      name: "third",
      provides: [],
      launchd: { label: "net.harbour.c" },
    });
  expect(errorsOf(changed(third, contract))).toEqual([["site-schema", "/domains/supervision/entries/service"]]);
});

const without = (name: string) => TINY_CONTRACT.filter((each) => each.name !== name);

it.each([
  ["one is missing", without("roles.schema.json")],
  ["one refers to nothing", without("shared.schema.json")],
  ["one is no JSON", [...without("roles.schema.json"), { name: "roles.schema.json", text: "{" }]],
  ["one has no $id", [...without("roles.schema.json"), { name: "roles.schema.json", text: "{}" }]],
  ["two have one $id", [...TINY_CONTRACT, { ...TINY_CONTRACT[0]!, name: "again.schema.json" }]],
])("a folder is no contract when %s", (_name, files) => {
  expect(problemsOf(readContractSchemas(files))).toEqual(["site-contract"]);
});
