/** Compares `tenure search` with a search of each device's exported text, in desired and running configuration. */
import type { SearchResult } from "../../contract/api/queries/views.ts";
import type { RunningText } from "../../contract/api/running/views.ts";
import { tableFaults } from "./laws.ts";
import { CLI, DEVICES } from "./reference.ts";
import type { Table } from "./tables.ts";
import { type Trial, expectNone } from "./trial.ts";

/** Each spans a keyword and a value. Numbers match whole, so `vlan 10` is never found. */
export const PHRASES = [
  ...["a", "c", "action", "description", "name"].flatMap((keyword) => [`${keyword} 1`, `${keyword} 2`]),
  "vlan 10",
  "vlan 100",
  "rule x",
  "server 192.0.2.100",
];

export async function search(trial: Trial, phrases: readonly string[]): Promise<void> {
  for (const running of [false, true]) {
    const texts = await exportedTexts(trial, running);
    for (const text of phrases) {
      const { rows } = await trial.product.api.get<SearchResult>("/search", { text, running });
      const found = DEVICES.map((name) => [
        name,
        rows.filter(({ device, match }) => device === name && match !== "covers").length,
      ]);
      const expected = DEVICES.map((name) => [name, grepCount(text, texts[name] ?? "")]);
      const command = `search ${text}${running ? " --running" : ""}`;
      trial.note(`${command}: ${rows.length} lines`);
      expectNone(tableFaults(command, Object.fromEntries(found), Object.fromEntries(expected)));
    }
  }
}

async function exportedTexts({ network, product: { api } }: Trial, isRunning: boolean): Promise<Table<string>> {
  const texts: Record<string, string> = {};
  for (const name of DEVICES.filter((each) => each !== network.decommissioned))
    texts[name] = isRunning
      ? (await api.get<RunningText>(`/devices/${name}/running/config`, { as: "text" })).text
      : await api.getText(`/devices/${name}/config`, { as: name === CLI ? "cli" : "tree" });
  return texts;
}

function grepCount(phrase: string, text: string): number {
  const pattern = new RegExp(`${phrase.replaceAll(".", "\\.")}(?!\\d)`, "u");
  return text.split("\n").filter((line) => pattern.test(line.replaceAll('"', ""))).length;
}
