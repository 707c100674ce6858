/** The values for which `tenure status` asks for a pull. */
import { expect, test } from "vitest";
import { pullInMemory, unpulledPaths } from "../../../support/pull/pull-in-memory.ts";
import { cliLab } from "../../../support/resources/cli-lab.ts";

const BGP = "kind: BGP\nname: bgp\ntargets: [r1]\nspec: { asn: 64500, routerId: 192.0.2.1 }\n";
const PEER =
  "kind: BGPPeer\nname: peer\ntargets: [r1]\nspec: { address: 192.0.2.9, peerAs: 64501, importPolicy: PREFER }\n";
const ROUTE = "ip route 198.51.100.0/24 192.0.2.9\n";

/** A router with this configuration, and a directory that has only the BGP document. */
async function adoptedRouter(config: string) {
  const { lab, model, text } = await cliLab("frr", config);
  await lab.put(BGP);
  const revisions = { adopted: lab.state.revision, lastPut: lab.state.revision };
  return {
    lab,
    paste(lines: string): void {
      const running = lab.fork();
      running.load(model.read(lines + text()));
      lab.acceptOverrides(running);
    },
    async put(documents: string): Promise<void> {
      await lab.put(documents);
      revisions.lastPut = lab.state.revision;
    },
    unpulled: () => unpulledPaths(lab, revisions),
  };
}

test("a pasted object counts although a document refers to it, until it is pulled and put", async () => {
  const router = await adoptedRouter("!\n");
  router.paste("route-map PREFER permit 10\n");
  const files = [{ name: "all.yaml", text: `${BGP}---\n${PEER}` }];
  await router.put(files[0]!.text);
  expect(await router.unpulled()).toEqual([expect.stringContaining("PREFER")]);
  const { after } = await pullInMemory(router.lab, files, files);
  const pulled = after.map(({ text }) => text).join("---\n");
  expect(pulled).toContain("kind: RoutingPolicy");
  await router.put(pulled);
  expect(await router.unpulled()).toEqual([]);
});

test("a value that was left out at the adoption does not count, and does not hide a later one", async () => {
  const router = await adoptedRouter("hostname r1\n");
  expect(await router.unpulled()).toEqual([]);
  router.paste(ROUTE);
  await router.put(BGP);
  expect(await router.unpulled()).toEqual([expect.stringContaining("198.51.100.0/24")]);
});

test("a put accepts the pasted values of a device that the directory mostly leaves out", async () => {
  const routes = Array.from({ length: 20 }, (_, at) => `ip route 10.${at}.0.0/16 192.0.2.9\n`);
  const router = await adoptedRouter(routes.join(""));
  router.paste(ROUTE);
  expect(await router.unpulled()).toEqual([expect.stringContaining("198.51.100.0/24")]);
  await router.put(BGP);
  expect(await router.unpulled()).toEqual([]);
});
