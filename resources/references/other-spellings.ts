/** Values that may mean an interface or address without being its name. */
import { type DataNode, hasChildren, pathText } from "../../model/tree.ts";

/** Searches the node and all below it. */
export function hasOtherSpelling(node: DataNode | undefined, name: string): boolean {
  if (node === undefined) return false;
  const values = [...("value" in node ? [node.value] : []), ...(node.kind === "entry" ? node.keys : [])];
  if (values.some((value) => mayMean(pathText(value), name))) return true;
  return hasChildren(node) && [...node.children.values()].some((child) => hasOtherSpelling(child, name));
}

/** A wildcard, a parent or subinterface, a part of a longer value, a port's number alone, or an abbreviation such as `Gi1/0/5`. */
export function mayMean(value: string, name: string): boolean {
  if (value === name) return false;
  const text = value.toLowerCase().replaceAll(" ", "");
  const wanted = name.toLowerCase();
  if (text.includes("*") || wanted.startsWith(`${text}.`)) return true;
  const followers = text.split(wanted).slice(1);
  if (followers.some((rest) => !/^\d/u.test(rest))) return true;
  const [[type, number], [wantedType, wantedNumber]] = [typeAndNumber(text), typeAndNumber(wanted)];
  if (number === "" || (number !== wantedNumber && !number.startsWith(`${wantedNumber}.`))) return false;
  return type === "" ? /\D/u.test(number) : isAbbreviation(type, wantedType) || isAbbreviation(wantedType, type);
}

function typeAndNumber(name: string): readonly [string, string] {
  const at = name.search(/\d|$/u);
  return [name.slice(0, at), name.slice(at)];
}

function isAbbreviation(short: string, long: string): boolean {
  return short !== "" && long.startsWith(short);
}
