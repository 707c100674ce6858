/** The catalog of profiles that the build writes, against resolving their files. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { profileCatalog } from "../../../plan/device/profile/profile-catalog.ts";
import { builtInCatalog, compiledCatalog, readBuiltInProfiles } from "../../../runtime/built-in-profiles.ts";
import { packageRoot } from "../../../runtime/package-root.ts";
import { testFolder } from "../../support/graph-bodies.ts";

const BUILT = join(packageRoot, "dist", "profile-catalog");
const texts = await readBuiltInProfiles();
const resolve = (): string => "resolved";

test("the built catalog equals the resolved files", async () => {
  expect(await builtInCatalog(resolve, BUILT)).toStrictEqual(profileCatalog(texts));
});

test("the files are resolved if the catalog is missing, incomplete or made from other files", async () => {
  const file = join(testFolder(), "catalog");
  expect(await builtInCatalog(resolve, file)).toBe("resolved");
  const others = [
    texts.slice(1),
    texts.map((each) => ({ ...each, text: `${each.text}\n` })),
    texts.map((each) => ({ ...each, patterns: each.patterns.slice(1) })),
  ];
  const outdated = others.map((each) => compiledCatalog(each, () => ({})));
  for (const content of [readFileSync(BUILT, "utf8").slice(0, 1000), ...outdated]) {
    writeFileSync(file, content);
    expect(await builtInCatalog(resolve, file)).toBe("resolved");
  }
});
