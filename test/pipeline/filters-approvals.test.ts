/** What a plan says about filters is part of its approval. */
import { afterAll, expect, test } from "vitest";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine } from "../support/cli/lab.ts";
import { eventually } from "../support/eventually.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";

const CONFIG = `hostname r1
route-map PREFER permit 10
   set local-preference 200
router bgp 64500
   neighbor ISP peer group
   neighbor 192.0.2.9 remote-as 64501
`;

const site = await startSite({ skipsPauses: true });
afterAll(() => site.stop());
const cli = commandLine(site);
const shell = await ShellSimulator.start({ platform: "eos", config: CONFIG, user: LOGIN });
site.atEnd(() => shell.stop());
const login = { username: LOGIN.name, password: LOGIN.password };
await cli.add("r1", shell.port, login, "--provider cli --provider-option writeUntested=true");

test("a plan without an effect on filters loses its approval when it gains one", async () => {
  const joining = await cli.plan("load r1 @", "router bgp 64500\n neighbor 192.0.2.9 peer group ISP\n");
  await cli.ok(`plan approve ${joining.plan} --digest ${joining.digest} --hold`);
  await cli.apply("load r1 @", "router bgp 64500\n neighbor ISP route-map PREFER in\n");
  const outcome = await eventually("the decision on the new plan", async () => {
    const next = (await site.api.get("/plans")).find(({ follows }) => follows === joining.plan);
    if (next?.state === "held") return "the approval was carried over";
    const { spoiled = [] } = await site.api.get("/status");
    return spoiled.find(({ plan }) => plan === next?.plan)?.message;
  });
  expect(outcome).toContain("route-map PREFER");
});
