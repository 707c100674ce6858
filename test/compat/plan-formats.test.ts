/** The released CLIs parse plan documents, so the published schemas may grow only in ways that they tolerate. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { LATER_MEMBERS } from "../../plan/documents/early-format.ts";
import { packageRoot } from "../../runtime/package-root.ts";
import { type Release, lacksHistory, releasedFile } from "./released-cli.ts";
import { missingFrom } from "./surface.ts";

/** Every member and listed value of a JSON Schema, such as `/scope/kind` and `/scope/kind=host`. */
function pathsOf(root, schema = root, path = ""): string[] {
  if (typeof schema !== "object") return [];
  if (schema.$ref !== undefined) return pathsOf(root, root.$defs[schema.$ref.split("/").at(-1)], path);
  return [
    path,
    ...[schema.enum ?? schema.const ?? []].flat().map((value) => `${path}=${value}`),
    ...(schema.oneOf ?? schema.anyOf ?? []).flatMap((variant) => pathsOf(root, variant, path)),
    ...Object.entries(schema.properties ?? {}).flatMap(([name, member]) => pathsOf(root, member, `${path}/${name}`)),
    ...pathsOf(root, schema.items ?? schema.additionalProperties ?? false, `${path}/*`),
  ];
}

describe.skipIf(lacksHistory).each(["header", "section"] as const)("a plan's %s", (document) => {
  const file = `docs/schemas/plan-${document}.schema.json`;
  const current = pathsOf(JSON.parse(readFileSync(join(packageRoot, file), "utf8")));
  const released = (release: Release) => pathsOf(JSON.parse(releasedFile(release, file)));

  test("has no member that 0.4.0 lacks, other than those in LATER_MEMBERS", () => {
    const { notes, terms } = LATER_MEMBERS[document];
    const handled = [...notes, ...terms, "/operations/*/causes/*/kind=implied"];
    const isHandled = (path: string) =>
      handled.some((each) => path === each || path.startsWith(`${each}/`) || path.startsWith(`${each}=`));
    expect(missingFrom(released("0.4.0"), current).filter((path) => !isHandled(path))).toEqual([]);
  });

  test("has no new value in a member that 0.11.3 knows", () => {
    const known = released("0.11.3");
    expect(missingFrom(known, current).filter((path) => known.includes(path.split("=")[0]))).toEqual([]);
  });
});
