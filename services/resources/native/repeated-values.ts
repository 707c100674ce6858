/** A copy of a document keeps its native settings, but an ESI is unique on a device, and a gateway address in a VRF. */
import type { Diagnostic } from "../../../model/diagnostic.ts";
import type { Item } from "../../../model/item.ts";
import { innermostOwner, parentPathText, schemaPathOf } from "../../../model/path.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import type { Found } from "../../../resources/family.ts";
import { readResources } from "../../../resources/read-resources.ts";
import { valuesAt } from "../../../resources/lists.ts";
import type { DeviceChange } from "../../ownership/apply-changes.ts";
import { itemValue } from "../../ownership/draft/assert-yields.ts";
import type { DeviceDraft } from "../../ownership/draft/device-draft.ts";
import { draftView } from "../draft-view.ts";
import type { ResourceEdit } from "../resource-edit.ts";
import { resourceError } from "../resource-yields.ts";

interface UniqueValue {
  readonly noun: string;
  /** Of the node's path without keys, in all families. */
  readonly path: RegExp;
  /** Other values, such as `auto` or a link-local address, may be repeated. */
  readonly value: RegExp;
  readonly scope: "device" | "vrf";
}

const UNIQUE: readonly UniqueValue[] = [
  {
    noun: "ESI",
    path: /[/:](?:esi|(?:esi|evpn-ethernet-segment)\/identifier|evpn-mh-es-id)$/u,
    value: /^(?![0:.]+$)(?:[\da-f]{2}[:.]?){10}$/u,
    scope: "device",
  },
  {
    noun: "virtual address",
    path: /[/:](?:vrrp|standby|glbp)(?!.*(?:track|peer))/u,
    value: /^(?:\d+(?:\.\d+){3}|(?!fe80:)[\da-f]*:[\da-f]*:[\da-f:]*)$/u,
    scope: "vrf",
  },
];

/** Needs a draft with the changes applied. A value that the object has already is adopted, even if it is repeated. */
export function repeatedValues(
  draft: DeviceDraft,
  changes: readonly DeviceChange[],
  guarded: ReadonlySet<string> = new Set(),
): readonly Diagnostic[] {
  return changes
    .flatMap(({ service, edits }) => (guarded.has(service) ? edits : []))
    .flatMap((edit) => edit.yields.flatMap(({ text }) => repetitionAt(draft, edit, text) ?? []));
}

function repetitionAt(draft: DeviceDraft, edit: ResourceEdit, path: string): Diagnostic | undefined {
  const node = schemaPathOf(path);
  const unique = UNIQUE.find((each) => each.path.test(node));
  if (unique === undefined) return undefined;
  const valueIn = (item: Item | undefined): string | undefined =>
    valuesOf(item)
      .map((each) => each.toLowerCase().replace(/\/\d+$/u, ""))
      .find((each) => unique.value.test(each));
  const value = valueIn(draft.item(path)?.item);
  if (value === undefined || value === valueIn(draft.base.items.get(path)?.item)) return undefined;
  const [firstList = ""] = path.split("[");
  const others = draft
    .startingWith(`${firstList}[`)
    .filter((each) => each !== path && schemaPathOf(each) === node && valueIn(draft.item(each)?.item) === value);
  const other = unique.scope === "device" ? others[0] : inSameVrf(draft, edit, path, others);
  if (other === undefined) return undefined;
  const message = `the ${unique.noun} ${value} is already used by ${pathWords(other)}`;
  const remedy = `give this document its own ${unique.noun}, or delete that setting`;
  return { ...resourceError(edit.resource, { reason: "InvalidArgument", field: "", message }), remedy };
}

/** The value of a leaf, or the keys of an entry. */
function valuesOf(item: Item | undefined): readonly string[] {
  if (item?.kind === "entry") return item.path.slice(parentPathText(item.path).length).split("'");
  const value = item && itemValue(item);
  return value?.kind === "plain" ? [value.text] : [];
}

/** The first of `others` that is on another interface of the VRF. An interface that cannot be read is in no known VRF. */
function inSameVrf(
  draft: DeviceDraft,
  { family, bridgeIds }: ResourceEdit,
  path: string,
  others: readonly string[],
): string | undefined {
  if (others.length === 0) return undefined;
  const { found } = readResources("Interface", family, { schema: draft.schema, desired: draftView(draft), bridgeIds });
  const portOf = innermostOwner(found.values(), ({ nodes }) => nodes.map(({ text }) => text));
  const vrfOf = ({ spec }: Found): unknown => valuesAt(spec, "vrf")[0];
  const own = portOf(path);
  return others.find((other) => {
    const port = portOf(other);
    return own !== undefined && port !== undefined && port !== own && vrfOf(port) === vrfOf(own);
  });
}
