/** Ansible's INI inventory. It is not general INI: host lines are split like shell words, and values are Python literals. */
import { readYamlDocument } from "../../../codec/yaml/read-yaml.ts";
import type { Variable } from "../../../model/device-metadata.ts";
import { type TextFile, checkedFile } from "../../text-file.ts";
import { invalidInventory } from "../host.ts";
import type { Vars } from "../../../model/inventory/variables.ts";
import { layered, numberOrText, variableOf } from "../variables.ts";
import type { AnsibleGroups } from "./groups.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

const SECTION = /^\[([^:\]\s]+)(?::(\w+))?\]\s*(?:#.*)?$/u;
/** No setting contains a space, so the rest of its line is a comment. */
const COMMENTED_SETTING = /^((?:ansible_(?:host|port|connection|network_os)|tenure_\w+)\s*=\s*\S+)\s+[#;].*/u;
const WORD = /(?:[^\s"'\\#]|\\.|"(?:\\.|[^"\\])*"|'[^']*')+|#.*|\S/gu;

export function readIni(file: TextFile, groups: AnsibleGroups): void {
  const { name, text } = checkedFile(file, INPUT_LIMITS.inventoryRows);
  let [group, kind] = ["ungrouped", "hosts"];
  for (const [index, line] of text
    .split(/\r\n?|\n/u)
    .map((each) => each.trim())
    .entries()) {
    const source = `${name}:${String(index + 1)}`;
    if (/^(?:[#;]|$)/u.test(line)) continue;
    const section = SECTION.exec(line);
    if (section !== null) {
      [, group = "", kind = "hosts"] = section;
      if (!["hosts", "vars", "children"].includes(kind))
        throw invalidInventory(source, "expected [GROUP], [GROUP:vars] or [GROUP:children]");
    } else if (kind === "vars")
      groups.addGroup(group, source, assignment(line.replace(COMMENTED_SETTING, "$1"), source));
    else {
      const [first = "", ...rest] = wordsOf(line, source);
      if (kind === "children") groups.addGroup(first, source, {}, group);
      else groups.addHosts(first, source, layered(rest.map((word) => assignment(word, source))), group);
    }
  }
}

function wordsOf(line: string, source: string): readonly string[] {
  const words = (line.match(WORD) ?? []).filter((word) => !word.startsWith("#"));
  if (words.some((word) => /^["'\\]$/u.test(word))) throw invalidInventory(source, "a quote is not closed");
  return words.map((word) =>
    word.replace(
      /\\(.)|'([^']*)'|"((?:\\.|[^"\\])*)"/gu,
      (_, escaped?: string, single?: string, double?: string) =>
        escaped ?? single ?? double?.replace(/\\(["\\])/gu, "$1") ?? "",
    ),
  );
}

/** Outside its strings, a Python literal differs from YAML in None and tuples. Any other word makes it a string. */
function asYaml(text: string): string {
  const parts = text.split(/('[^']*'|"(?:\\.|[^"\\])*"?)/u);
  const isLiteral = parts.every((part, at) => at % 2 === 1 || /^(?:[^\p{L}]|True|False|None)*$/u.test(part));
  if (!isLiteral) return text.startsWith("(") ? JSON.stringify(text) : text;
  return parts
    .map((part, at) =>
      at % 2 === 1 ? part : part.replaceAll("None", "null").replaceAll("(", "[").replaceAll(")", "]"),
    )
    .join("");
}

function assignment(text: string, source: string): Vars {
  const at = text.indexOf("=");
  if (at < 1) throw invalidInventory(source, "expected NAME=VALUE");
  return { [text.slice(0, at).trim()]: literal(text.slice(at + 1).trim()) };
}

/** A comment may follow a literal, but is part of any other value. */
function literal(given: string): Variable | undefined {
  const text = given.replace(/^(-?\d+|True|False|None)\s*#.*/u, "$1");
  if (text === "None") return undefined;
  if (text === "True" || text === "False") return text === "True";
  const read = /^[[{"']|^\([^,]*,.*\)$/u.test(text) ? readYamlDocument("", asYaml(text), { foreign: true }) : undefined;
  return read?.kind === "ok" ? variableOf(read.value) : numberOrText(text);
}
