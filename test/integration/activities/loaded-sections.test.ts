import { expect, onTestFinished, test } from "vitest";
import { LoadedSections } from "../../../activities/device/loaded-sections.ts";
import { forgetTrees } from "../../../graph/documents/content-trees.ts";
import { SchemaCache } from "../../../graph/documents/typed-documents.ts";
import { emptyTree } from "../../../model/tree.ts";
import { loadSectionBase } from "../../../server/inventory/transactions/section-base.ts";
import { PlanningLab } from "../../support/planning-lab.ts";

const MODULE = `module box { namespace "urn:box"; prefix b; container box { leaf size { type uint8; } } }`;
const SERVICE = `{kind: definition, name: box, version: 1, rules: [{path: /box:box/size, value: 9}]}
---
{kind: service, name: box, definition: box, targets: [r1]}`;

test("a later step gets the same section without reading it, and the section holds no trees", async () => {
  const lab = await PlanningLab.open({ modules: [{ name: "box", text: MODULE }] }, emptyTree);
  onTestFinished(() => lab.close());
  const { header, section } = await lab.plan({ kind: "put", yaml: SERVICE });
  const [digest] = Object.values(header.sections);
  const reads: string[] = [];
  const read = (document: string): Promise<string> => {
    reads.push(document);
    return lab.store.documents.getText(document);
  };
  const schemas = new SchemaCache(read);
  const direct = await loadSectionBase(read, await schemas.get(section.moduleSet), section);
  const sections = new LoadedSections(read, schemas);
  expect(await sections.get(digest)).toEqual(direct);

  reads.length = 0;
  forgetTrees();
  expect(await sections.get(digest)).toEqual(direct);
  expect(reads).toEqual([direct.plannedContent, section.expectedState]);
});
