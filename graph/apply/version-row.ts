import { canonicalJson } from "../canonical-json.ts";
import { type Overflow, storedText } from "../database/stored-text.ts";
import { OPEN_END } from "../schema/migrations.ts";
import type { NodeRow } from "./change.ts";
import { type DeletedForm, type ItemForm, type WholeDeviceForm, schemaHash, schemaPathOf, versionId } from "./forms.ts";

interface NewVersion {
  /** The id of the item. */
  readonly item: string;
  readonly path: string;
  readonly form: ItemForm | DeletedForm | WholeDeviceForm;
  readonly from: number;
  readonly previous: number;
}

export function versionRow({ item, path, form, from, previous }: NewVersion, overflow: Overflow): NodeRow<"Version"> {
  return {
    id: versionId(item, from),
    state: "item" in form ? "present" : "path" in form ? "deleted" : "device",
    form: storedText(canonicalJson(form), overflow),
    valid_from: from,
    valid_to: OPEN_END,
    previous,
    schema_hash: schemaHash(schemaPathOf(path)),
  };
}
