/** Puts a router's earlier configuration back through vtysh. */
import type { Network } from "./network.ts";

/** Each line of the running configuration, below its headers. A port without settings is left out. */
export async function configuredLines(network: Network, router: string): Promise<readonly string[]> {
  const headers: string[] = [];
  return (await network.show(router, "running-config")).split("\n").flatMap((line) => {
    if (/^\s*(?:!|exit|end$|$)/u.test(line)) return [];
    headers.splice(line.search(/\S/u), Infinity, line.trim());
    return line.startsWith("interface ") ? [] : headers.join("\n");
  });
}

const negated = (lines: string): string =>
  lines.replace(/^(no )?(.*)$(?!\n)/mu, (_, no, command) => (no ? command : `no ${command}`));

/** Whether it has succeeded. One removal can delete several lines, so it takes up to three rounds. */
export async function retype(network: Network, router: string, wanted: readonly string[]): Promise<boolean> {
  for (let round = 0; round < 3; round += 1) {
    const present = await configuredLines(network, router);
    const surplus = present.filter((line) => !wanted.includes(line));
    const commands = [...surplus.toReversed().map(negated), ...wanted.filter((line) => !present.includes(line))];
    if (commands.length === 0) return true;
    // The next round sees what a refused line has left.
    await network.type(router, commands.join("\n")).catch(() => {});
  }
  return false;
}
