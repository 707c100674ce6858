/** `--prune` must not take an instance for deleted because its file was not read. */
import { mkdir, mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readServiceFiles } from "../../../client/cli/services/service-files.ts";
import { prunedInstances, withOrigins } from "../../../services/documents/origins.ts";
import type { PutInstance } from "../../../services/ownership/propose.ts";
import { at } from "../../support/ownership-network.ts";
import { OwnershipStory } from "../../support/ownership-story.ts";

test("a linked directory is read once, and a broken link is an error", async () => {
  const root = await mkdtemp(join(tmpdir(), "tenure-links-"));
  onTestFinished(() => rm(root, { recursive: true }));
  const [site, shared] = [join(root, "site"), join(root, "shared")];
  await Promise.all([mkdir(site), mkdir(shared)]);
  await writeFile(join(shared, "ntp.yaml"), "kind: NTP");
  await symlink(shared, join(site, "common"));
  await symlink(site, join(shared, "cycle"));
  const options = { prune: true, origin: "site" } as const;
  expect(await readServiceFiles([site], options)).toMatchObject({ files: [{ directory: "site/common" }] });
  await rm(shared, { recursive: true });
  await expect(readServiceFiles([site], options)).rejects.toThrow("common cannot be read");
});

test.each([
  ["/net", "/net/edge", 1],
  ["/net", "/network", 0],
  ["/net", "/net/.lab/edge", 0],
  ["/net/.lab", "/net/.lab/edge", 1],
])("pruning %s with an instance from %s removes %i", (directory, origin, count) => {
  const { state } = new OwnershipStory().putOne("a", { path: at.vlan("1") });
  const services = [...state.services.values()].map((each) => ({ ...each, details: { origin } }));
  expect(prunedInstances({ files: [], directories: [directory], prune: true }, [], services)).toHaveLength(count);
});

test.each([
  [undefined, undefined],
  ["/net", "/checkout/edge"],
  ["network/edge", "network/edge"],
])("a put of one file changes the origin %s to %s", (origin, expected) => {
  const { state } = new OwnershipStory().putOne("a", { path: at.vlan("1") });
  const details = origin === undefined ? {} : { origin };
  const services = new Map([...state.services].map(([name, each]) => [name, { ...each, details }]));
  const change = { name: "a", position: { source: "a.yaml", line: 1, column: 1 } } as PutInstance;
  const files = [{ name: "a.yaml", text: "", directory: "/checkout/edge" }];
  expect(withOrigins({ files }, [change], services)[0]?.details?.origin).toBe(expected);
});
