/** The laws that a reviewer relies on: what a plan says is exactly what makes the device as desired, in every form of it. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { dataFromXml } from "../../../codec/xml/data-from-xml.ts";
import { dataToXml } from "../../../codec/xml/data-to-xml.ts";
import { formatXml } from "../../../codec/xml/format-xml.ts";
import { parseXml } from "../../../codec/xml/read-xml.ts";
import { type XmlElement, childElements, xmlElement } from "../../../codec/xml/xml-element.ts";
import type { DataTree } from "../../../model/tree.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { type CompareOptions, compare } from "../../../plan/compare/compare.ts";
import { operationToDocument, operationsFromDocuments } from "../../../plan/documents/operation-json.ts";
import { orderOperations } from "../../../plan/order/order.ts";
import { renderEditConfig } from "../../../plan/render/render-edit-config.ts";
import { applyEdit } from "../../../simulator/datastore/apply-edit.ts";
import { readEdit } from "../../../simulator/protocols/netconf/read-edit.ts";
import { pair } from "../../support/arbitrary-pair.ts";
import { valueOf } from "../../support/results.ts";
import { runCount } from "../../support/seed.ts";
import { outlineOf } from "../../support/tree-outline.ts";

const numRuns = Number(process.env["PLAN_RUNS"] ?? runCount(100, 300));
const pin: CompareOptions = { defaultsMode: "explicit", explicitness: "pin" };

describe("plan forms", () => {
  it("ordering keeps the outcome and does not depend on the order of reading", async () => {
    await fc.assert(
      fc.property(pair(["set"]), ([desired, observed]) => {
        const ordered = orderOperations(desired.schema, compare(desired, observed, pin).operations);
        expect(outlineOf(applyOperations(observed, ordered.operations))).toEqual(outlineOf(desired));
        const reread = { ...observed, roots: new Map([...observed.roots].reverse()) };
        const userOrdered = [...observed.roots.values()].some(
          ({ schema }) => "orderedBy" in schema && schema.orderedBy === "user",
        );
        if (userOrdered) return;
        const again = orderOperations(desired.schema, compare(desired, reread, pin).operations);
        expect(again.operations.map(operationToDocument)).toEqual(ordered.operations.map(operationToDocument));
      }),
      { numRuns },
    );
  });

  it("operations survive their documents", async () => {
    await fc.assert(
      fc.property(pair(["set"]), ([desired, observed]) => {
        const { operations } = compare(desired, observed, pin);
        const documents = JSON.parse(JSON.stringify(operations.map(operationToDocument))) as ReturnType<
          typeof operationToDocument
        >[];
        const read = valueOf(operationsFromDocuments(desired.schema, documents));
        expect(read.map(operationToDocument)).toEqual(documents);
        expect(outlineOf(applyOperations(observed, read))).toEqual(outlineOf(desired));
      }),
      { numRuns },
    );
  });

  it("a server that follows the RFCs makes the desired tree of the edit-config", async () => {
    let rendered = 0;
    await fc.assert(
      fc.property(pair(["set"]), ([desired, observed]) => {
        // Prefixes can make the text of an instance-identifier one of another member of its union: XML cannot carry it.
        fc.pre(survivesXml(desired) && survivesXml(observed));
        const { operations } = orderOperations(desired.schema, compare(desired, observed, pin).operations);
        const edits = renderEditConfig(desired.schema, operations);
        if (edits.kind === "error") {
          expect(edits.diagnostics.map(({ code }) => code)).toContain("anchor-not-expressible");
          return;
        }
        expect(edits.value.length).toBeLessThanOrEqual(1);
        const result = edits.value.reduce((tree, edit) => serve(tree, edit), observed);
        expect(outlineOf(result)).toEqual(outlineOf(desired));
        rendered += 1;
      }),
      { numRuns },
    );
    expect(rendered).toBeGreaterThan(numRuns / 2);
  });
});

function survivesXml(tree: DataTree): boolean {
  const options = { unknown: "error", nodes: "all", defaultsMode: "explicit" } as const;
  const read = dataFromXml(tree.schema, valueOf(dataToXml(tree)), options);
  return read.kind === "ok" && JSON.stringify(outlineOf(read.value)) === JSON.stringify(outlineOf(tree));
}

/** The edit over the wire, carried out by the simulator's rules for edit-config. */
function serve(tree: DataTree, edit: readonly XmlElement[]): DataTree {
  const wire = formatXml(
    xmlElement({ namespace: "urn:ietf:params:xml:ns:netconf:base:1.0", name: "config", children: edit }),
  );
  if (wire.kind === "failed") throw new Error(wire.error.message);
  const read = parseXml(wire.value);
  if (read.kind === "failed") throw new Error(read.error.message);
  const { edits, errors } = readEdit(tree.schema, childElements(read.value), "merge");
  expect(errors, wire.value).toEqual([]);
  const served = applyEdit(tree, edits, { errorOption: "rollback-on-error", basicMode: "explicit" });
  expect(served.errors, wire.value).toEqual([]);
  return served.tree;
}
