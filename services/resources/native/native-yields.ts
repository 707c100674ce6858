/** Adds the native settings of a mapped resource to its yields. */
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { pathsAndAncestors } from "../../../model/path.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import type { ConfigView, ResourceNote } from "../../../resources/mapping/mapping.ts";
import type { CompileTarget, Yield } from "../../compile/yield.ts";
import type { DesiredDevice } from "../../desired-state.ts";
import { inListedOrder } from "../listed-order.ts";
import type { ExpandedResource, Predecessor } from "../resource-edit.ts";
import { type MappedResource, type MappingContext, resourceError, wholeItem, yieldOf } from "../resource-yields.ts";
import { clearSecrets } from "./clear-secrets.ts";
import { commitFailures } from "./commit-failures.ts";
import { KeptSettings } from "./kept-settings.ts";
import { type MappedObject, type MappedSetting, mapSettings } from "./map-settings.ts";
import { movedSettings } from "./moved-settings.ts";
import type { NativeSettings, PlacedSetting } from "./native-template.ts";
import { changedParts } from "./shared-parts.ts";

/** `view` has the yields of the resource's fields. `stored` is the configuration before the put. */
export function withNativeSettings(
  given: MappedResource,
  { view, stored }: Readonly<Record<"view" | "stored", ConfigView>>,
  { target, readings }: Pick<MappingContext, "target" | "readings">,
): MappedResource {
  const { resource, edit, presentNodes: present, entry } = given;
  if (edit === undefined) return given;
  const { native, spec, rule } = resource;
  const { family, providerConfig, bridgeIds } = edit;
  const config = { schema: target.schema, desired: view, bridgeIds };
  const object = { kind: rule.kind, spec, family, providerConfig, config, present, entry, yields: given.yields };
  const yields = withoutEarlierSettings(object, edit.predecessors);
  const mapped = yields === given.yields ? given : { ...given, yields };
  if (native === undefined) return mapped;
  const secrets = clearSecrets(native.settings, family.name);
  if (secrets.length > 0) return { ...mapped, errors: secrets };
  const own = native.settings.filter((each) => each.family === family.name);
  if (own.length === 0)
    return { ...mapped, edit: { ...edit, warnings: [...edit.warnings, ...leftOut(native, family.name)] } };

  const kept = new KeptSettings(spec, edit, stored);
  const settings = mapSettings(own, { kept, readings, ...object, yields });
  const results = settings.map((each) => settingYields(each, resource, target));
  const added = results.flatMap((each) => each.yields);
  const replaced = new Set(settings.flatMap((each) => each.replaced));
  const holders = settings.flatMap(({ holder, setting }) =>
    holder === undefined ? [] : { holder: holder.text, setting },
  );
  // An object that was mapped only in part says nothing about its settings. But a document that waits is stored.
  const isComplete = mapped.errors.length + mapped.preconditions.length === 0;
  const moved = edit.predecessors.flatMap((each) => movedSettings(own, spec, each));
  const shared = present === undefined ? changedParts(settings, added, stored) : [];
  const all = [...yields.filter((each) => !replaced.has(each)), ...added];
  const conflicts = commitFailures({ ...object, yields: all }, added, stored);
  const errors = [...results.flatMap((each) => each.errors), ...conflicts.map((each) => resourceError(resource, each))];
  return {
    ...mapped,
    edit: { ...edit, warnings: [...edit.warnings, ...moved, ...shared] },
    yields: all,
    errors: isComplete ? errors : [...mapped.errors, ...results.flatMap((each) => each.secretErrors)],
    native: { yields: added, holders: isComplete ? holders : [] },
  };
}

/** A mapping preserves some settings that it finds. Those of the previous document must be free to be deleted. */
function withoutEarlierSettings(object: MappedObject, predecessors: readonly Predecessor[]): readonly Yield[] {
  const earlier = predecessors
    .flatMap(({ native = [] }) => native)
    .filter(({ family }) => family === object.family.name);
  if (earlier.length === 0 || object.yields.every(({ once }) => !once)) return object.yields;
  const stated = new Set(mapSettings(earlier, object).flatMap(({ items }) => items.map(({ text }) => text)));
  return object.yields.filter(({ text, once }) => !once || !stated.has(text));
}

function leftOut({ families, settings }: NativeSettings, family: string): readonly ResourceNote[] {
  const [first] = settings;
  if (first === undefined || families.includes(family)) return [];
  const paths = settings.map((each) => `${each.family} ${each.path}`).join(", ");
  return [{ field: first.field, message: `native settings are left out, because the family is ${family}: ${paths}` }];
}

function settingYields(
  { setting: { field }, items, errors, listItems, objection }: MappedSetting<PlacedSetting>,
  resource: ExpandedResource,
  target: CompileTarget,
): Pick<MappedResource, "yields" | "errors"> & { readonly secretErrors: readonly Diagnostic[] } {
  const results = items.map((item) =>
    yieldOf({ ...(listItems.has(item.text) ? wholeItem(item) : item), field }, resource, target),
  );
  const yields = results.flatMap((each) => (each.kind === "ok" ? each.value : []));
  const messages = new Set([...errors.map(({ message }) => message), ...(objection === undefined ? [] : [objection])]);
  const refusals = results.flatMap((each) => (each.kind === "error" ? each.diagnostics : []));
  return {
    yields: inListedOrder(yields, () => true, new Set(), []),
    errors: [
      ...[...messages].map((message) => resourceError(resource, { reason: "InvalidArgument", field, message })),
      ...refusals,
    ],
    secretErrors: refusals,
  };
}

/**
 * A setting must not create the entry that holds it: BFD for an interface would put that interface into IS-IS.
 * A later kind may state the entry, so this needs all resources of the device. `ruled` are the yields of rules.
 */
export function missingHolders(
  all: readonly MappedResource[],
  ruled: readonly Yield[],
  stored: DesiredDevice["items"],
): readonly Diagnostic[] {
  if (all.every(({ native }) => native === undefined || native.holders.length === 0)) return [];
  const settings = new Set(all.flatMap(({ native }) => native?.yields ?? []));
  const others = [...ruled, ...all.flatMap(({ yields }) => yields)].filter(
    (each) => !each.absent && !settings.has(each),
  );
  const stated = new Set([
    ...pathsAndAncestors(others.map(({ text }) => text)),
    ...[...settings].map(({ text }) => text),
  ]);
  const leaving = new Set(all.flatMap(({ edit }) => (edit ? [...edit.earlierItems.keys(), ...edit.drops] : [])));
  const exists = (entry: string): boolean => stated.has(entry) || (stored.has(entry) && !leaving.has(entry));
  return all.flatMap(({ resource, native }) =>
    (native?.holders ?? []).flatMap(({ holder, setting: { field } }) => {
      if (exists(holder)) return [];
      const message = `${pathWords(holder)} would not exist; configure it in the same put, or delete this setting`;
      return resourceError(resource, { reason: "InvalidArgument", field, message });
    }),
  );
}
