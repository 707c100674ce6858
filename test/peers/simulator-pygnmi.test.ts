import { expect, it } from "vitest";
import { FIRST, box, startDevice } from "../support/gnmi/lab.ts";
import { get, pygnmi, pygnmiMissing, set, valueIn } from "../support/gnmi/pygnmi.ts";
import { startYgot, ygotMissing } from "../support/gnmi/ygot-server.ts";
import { describePeer } from "../support/peer-suite.ts";

describePeer("pygnmi against the simulator", pygnmiMissing ?? ygotMissing, () => {
  it("runs Capabilities, Set, Get and Subscribe", async () => {
    const { device, port } = await startDevice();
    const subscribe = { mode: "once", encoding: "proto", subscription: [{ path: "/box/rules/rule[name=a]/permit" }] };
    const [capabilities, written, whole, plain, subscribed] = await pygnmi(
      port,
      ["capabilities", {}],
      set({ update: [["/box", FIRST["tenure-peer:box"]]] }),
      get("/"),
      get("/box/rules/rule[name=z]", "json"),
      ["subscribe", { subscribe }],
    );
    expect(capabilities).toHaveProperty(
      "supported_models",
      expect.arrayContaining([expect.objectContaining({ name: "tenure-peer", version: "2026-01-01" })]),
    );
    expect(written).toMatchObject({ response: [{ path: "box", op: "UPDATE" }] });
    expect(valueIn(whole)).toEqual(FIRST);
    expect(valueIn(plain)).toEqual({ name: "z", permit: false });
    expect(subscribed).toMatchObject([{ update: { update: [{ val: true }] } }, { sync_response: true }]);
    expect(device.configXml("running")).toContain("<limit>unlimited</limit>");
  });

  it("gets the same results for Set as from ygot: delete, replace, update, all or nothing (case 72)", async () => {
    const rules = { rule: [{ name: "only" }] };
    const steps = [
      [{ replace: [["/box", FIRST["tenure-peer:box"]]] }, FIRST],
      [{ update: [["/box", { limit: 1 }]], replace: [["/box", { rules }]] }, box({ limit: 1, rules })],
      [{ update: [["/box", { hostname: "x" }]], delete: ["/box"] }, box({ hostname: "x" })],
      [
        {
          replace: [
            ["/box/rules", rules],
            ["/box", { limit: 2 }],
          ],
        },
        box({ limit: 2 }),
      ],
      [{ delete: ["/box/limit"], update: [["/box", { unknown: 1 }]] }, box({ limit: 2 })],
      [{ delete: ["/box/rules/rule[name=absent]"], update: [["/box", { limit: 3 }]] }, box({ limit: 3 })],
    ] as const;
    for (const port of [(await startDevice()).port, await startYgot({})]) {
      const results = await pygnmi(port, ...steps.flatMap(([request]) => [set(request), get("/")]));
      expect(results.filter((_, index) => index % 2 === 1).map(valueIn)).toEqual(steps.map(([, content]) => content));
    }
  });
});
