/** A real FRR router that is given the configurations of a lab, through Tenure's planner and provider. */
import type { DataTree } from "../../../model/tree.ts";
import { cliProvider } from "../../../providers/cli/cli-provider.ts";
import { cliModel } from "../cli/dialects.ts";
import { startFrr } from "../cli/frr-releases.ts";

export async function startJudge(release: string) {
  const router = await startFrr(release, "r1", ["zebra", "staticd", "bgpd", "bfdd"]);
  const frr = await cliModel("frr", (await router.vtysh("show daemons")).trim().split(/\s+/u));
  const lab = await cliModel("frr");
  const connection = await cliProvider.connect({
    endpoint: { kind: "ssh", host: "127.0.0.1", port: router.port, hostKey: { kind: "accept-new" } },
    credentials: { username: "lab", proof: { kind: "private-key", privateKey: router.login.key } },
    ...{ profile: frr.profile, signal: new AbortController().signal, deadline: Infinity },
  });
  const factory = lab.read(frr.print((await connection.readConfig(frr.schema)).tree));
  let shown = "";

  /** Sends the difference, and gives the lines in which the router then differs from the lab. */
  async function converge(tree: DataTree): Promise<string[]> {
    // The secrets of the lab are their own fingerprints.
    const goal = frr.read(lab.print(tree).replaceAll("secret test:", ""));
    if (frr.print(goal) === shown) return [];
    const base = await connection.readConfig(frr.schema);
    const operations = frr.operations(base.tree, goal);
    shown = "";
    if (operations.length > 0) await connection.writer(frr.profile).commit({ id: "law", base, operations });
    shown = frr.print((await connection.readConfig(frr.schema)).tree);
    return differingLines(shown, frr.print(goal));
  }

  return {
    router,
    converge,
    factory: () => Promise.resolve(factory),
    problems: async (before: DataTree, after: DataTree) => {
      try {
        return [...(await converge(before)), ...(await converge(after))];
      } catch (error) {
        return [String(error)];
      }
    },
    stop: async () => {
      await connection.close();
      await router.stop();
    },
  };
}

function differingLines(shown: string, planned: string): string[] {
  if (shown === planned) return [];
  const only = (own: string, other: string): string[] =>
    own.split("\n").filter((line) => !other.split("\n").includes(line));
  return [`the router has ${JSON.stringify(only(shown, planned))}, and lacks ${JSON.stringify(only(planned, shown))}`];
}
