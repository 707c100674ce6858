import { expect, it } from "vitest";
import { FIRST, box, boxSchema, connect, contentOf } from "../support/gnmi/lab.ts";
import { gnmiConformance } from "../support/gnmi/conformance.ts";
import { startYgot, ygotMissing } from "../support/gnmi/ygot-server.ts";
import { describePeer } from "../support/peer-suite.ts";

describePeer("the gNMI provider against ygot", ygotMissing, () => {
  gnmiConformance((rootGet) => startYgot({}, rootGet === "refused" ? ["-refuse-root"] : []));

  it("reads ygot's plain JSON, and warns that it loses the order of a list", async () => {
    const { connection } = await connect(await startYgot(FIRST), { options: { encoding: "json" } });
    const read = await connection.readConfig(boxSchema);
    const rule = [{ name: "a", permit: true }, { name: "m" }, { name: "z", permit: false }];
    expect(contentOf(read)).toEqual(box({ ...FIRST["tenure-peer:box"], rules: { rule } }));
    expect(read.warnings).toMatchObject([{ code: "order-unknown" }]);
  });
});
