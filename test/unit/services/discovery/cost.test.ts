/** The work of a discovery, counted in mappings, readings and list entries. */
import { expect, onTestFinished, test, vi } from "vitest";
import { Lexer } from "yaml";
import { leafConfiguration } from "../../../../bench/fleet/junos-leaf.ts";
import { dataFromXmlText } from "../../../../codec/xml/data-from-xml-text.ts";
import { interfaceCapability } from "../../../../resources/families/junos/kinds/interface.ts";
import { vlanCapability } from "../../../../resources/families/junos/kinds/vlan.ts";
import { ConfigNode } from "../../../../resources/mapping/config-node.ts";
import { emptyLab } from "../../../support/resources/imported.ts";
import type { ResourceLab } from "../../../support/resources/lab.ts";
import { valueOf } from "../../../support/results.ts";

const VLANS = 10;

async function leafWith(vlans: number): Promise<ResourceLab> {
  const lab = await emptyLab("junos");
  const options = { source: "leaf", unknown: "error", nodes: "config", defaultsMode: "explicit" } as const;
  lab.load(valueOf(dataFromXmlText(lab.tree().schema, leafConfiguration(1, vlans), options)));
  return lab;
}

test("a discovery maps each VLAN of a leaf at most four times", async () => {
  const lab = await leafWith(VLANS);
  const ensure = vi.spyOn(vlanCapability, "ensure");
  onTestFinished(() => ensure.mockRestore());
  const { share } = await lab.discover();
  expect(share.rest).toEqual([]);
  expect(ensure.mock.calls.length / VLANS).toBeLessThanOrEqual(4);
});

test("a discovery reads a gateway at most twice to check its native settings", async () => {
  const read = vi.spyOn(interfaceCapability, "read");
  onTestFinished(() => read.mockRestore());
  const readingsOf = async (vlans: number): Promise<number> => {
    const lab = await leafWith(vlans);
    read.mockClear();
    await lab.discover();
    return read.mock.calls.length;
  };
  const few = await readingsOf(VLANS);
  const many = await readingsOf(2 * VLANS);
  expect((many - few) / VLANS).toBeLessThanOrEqual(2);
});

test("a discovery parses each document once, and a gateway again with its native settings", async () => {
  const parse = vi.spyOn(Lexer.prototype, "lex");
  onTestFinished(() => parse.mockRestore());
  const lab = await leafWith(VLANS);
  parse.mockClear();
  await lab.discover();
  const texts = parse.mock.calls.map(([text]) => text);
  expect(texts.filter((text) => text.startsWith("kind: VLAN"))).toHaveLength(VLANS);
  expect(texts.filter((text) => text.includes("  name: irb."))).toHaveLength(2 * VLANS);
});

test("twice the VLANs make a discovery list at most twice the entries", async () => {
  const entries = vi.spyOn(ConfigNode.prototype, "entries");
  onTestFinished(() => entries.mockRestore());
  const entriesOf = async (vlans: number): Promise<number> => {
    const lab = await leafWith(vlans);
    entries.mockClear();
    await lab.discover();
    return entries.mock.results.flatMap(({ value }) => value).length;
  };
  const few = await entriesOf(VLANS);
  const many = await entriesOf(2 * VLANS);
  expect(many).toBeLessThanOrEqual(2 * few);
});
