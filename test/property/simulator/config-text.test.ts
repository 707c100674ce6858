import * as fc from "fast-check";
import { expect, it } from "vitest";
import { formatXml } from "../../../codec/xml/format-xml.ts";
import { type XmlElement, xmlElement } from "../../../codec/xml/xml-element.ts";
import { configText, openElement, withContent } from "../../../simulator/protocols/netconf/config-text.ts";
import { baseNamespace } from "../../../simulator/protocols/netconf/netconf-names.ts";
import { reportXml } from "../../../simulator/report.ts";
import { arbitraryData } from "../../support/arbitrary-data.ts";
import { runCount } from "../../support/seed.ts";

function replyText(data: XmlElement): string {
  const text = formatXml(xmlElement({ namespace: baseNamespace, name: "rpc-reply", children: [data] }));
  if (text.kind === "failed") throw new Error(text.error.message);
  return text.value;
}

it("writes the bytes of the whole report, also from remembered nodes", async () => {
  const trees = arbitraryData({ origins: ["set", "default"], opaque: "xml" });
  await fc.assert(
    fc.property(trees, (tree) => {
      const empty = openElement(baseNamespace, "data");
      const slow = replyText(xmlElement({ ...empty, children: [...empty.children, ...reportXml(tree, "explicit")] }));
      expect(withContent(replyText(empty), 2, configText(tree))).toBe(slow);
      expect(withContent(replyText(empty), 2, configText(tree))).toBe(slow);
    }),
    { numRuns: runCount(50, 200) },
  );
});
