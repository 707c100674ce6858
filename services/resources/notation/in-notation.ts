/**
 * Maps a new object, or the new list entries of an adopted one, in the notation of its document.
 *
 * A mapping edits whatever notation it finds. So it runs again, on a view in which the nodes of `use` exist, and only the
 * nodes that it then yields are written. For example, a Junos VRF gets `vrf-target import` and `export`. With
 * `vrf-target/community` in `use`, the mapping sets that leaf instead, to the value of the fields. If the document has no
 * targets, it yields neither.
 */
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { pathsAndAncestors } from "../../../model/path.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import type { ConfigView, ResourceItem, ResourceNote } from "../../../resources/mapping/mapping.ts";
import type { CompileTarget } from "../../compile/yield.ts";
import { clearSecrets } from "../native/clear-secrets.ts";
import { type MappedObject, type MappedSetting, mapSetting } from "../native/map-settings.ts";
import type { PlacedSetting } from "../native/native-template.ts";
import { objectEntry } from "../native/object-entry.ts";
import { readAlone } from "../native/read-alone.ts";
import { fieldError } from "../resource-spec.ts";
import { type MappedResource, keysAbove } from "../resource-yields.ts";
import { withEditedValues } from "./edited-values.ts";
import { type Views, inNewEntries, keepsTheRest } from "./new-entries.ts";
import { type NotationNodes, NotationView } from "./notation-view.ts";
import { omitNodes } from "./omit-nodes.ts";
import { hasSameFields } from "./same-fields.ts";
import { takesSparePort } from "./spare-port.ts";

type Mapper = (view: ConfigView) => MappedResource;

/** The object as its mapping writes it without a notation. */
interface Usual {
  readonly mapped: MappedResource;
  readonly object: MappedObject;
  /** As it is read from its own nodes. */
  readonly spec: unknown;
}

interface Noted {
  readonly mapped: MappedResource;
  /** Paths of the nodes that the mapping itself omitted. */
  readonly omitted: readonly string[];
}

export function inNotation(map: Mapper, views: Views, target: CompileTarget): MappedResource {
  const { view } = views;
  const mapped = map(view);
  const { resource, edit, yields, presentNodes: present } = mapped;
  const { notation, rule, spec } = resource;
  if (notation === undefined || edit === undefined) return mapped;
  const { family, providerConfig, bridgeIds } = edit;
  const secrets = clearSecrets([...notation.use, ...notation.omit], family.name);
  if (secrets.length > 0) return { ...mapped, errors: secrets };

  const config = { schema: target.schema, desired: view, bridgeIds };
  const object = { kind: rule.kind, spec, family, providerConfig, config, present, yields };
  const alone = readAlone(object, yields);
  const entry = objectEntry(rule.kind, alone?.nodes ?? present ?? []);
  const located = (settings: readonly PlacedSetting[]): readonly MappedSetting<PlacedSetting>[] =>
    settings.filter((each) => each.family === family.name).map((each) => mapSetting(each, entry, object));
  const use = located(notation.use);
  const omit = located(notation.omit);
  // A document that waits is stored too.
  const secretErrors = [...use, ...omit].flatMap((each) => secretError(each, target));
  if (secretErrors.length > 0) return { ...mapped, errors: secretErrors };
  if (!isComplete(mapped)) return mapped;
  const errors = [...use, ...omit].flatMap(errorsOf);
  if (errors.length > 0) return { ...mapped, errors };

  const wasSpare = takesSparePort(mapped, view);
  const isNew = mapped.summary.origin === "created" || wasSpare;
  const all = { entry, use: use.flatMap(({ items }) => items), omit: omit.flatMap(({ items }) => items) };
  const nodes = isNew ? all : inNewEntries(all, yields, views);
  if (nodes === undefined) return withEditedValues(mapped, use, { ...object, entry });
  const noted = withUsedNodes(map, { mapped, object, spec: alone?.spec }, nodes);
  const summary = { ...noted.mapped.summary, ...(wasSpare && { wasSpare }) };
  return withEditedValues({ ...withOmissions(noted, object, nodes), entry, summary }, use, { ...object, entry });
}

function isComplete({ errors, preconditions }: MappedResource): boolean {
  return errors.length + preconditions.length === 0;
}

function secretError({ setting, items }: MappedSetting<PlacedSetting>, target: CompileTarget): Diagnostic | [] {
  const isSecret = ({ schema }: ResourceItem): boolean =>
    [schema, ...(schema.kind === "list" ? schema.keys : []), ...keysAbove(schema)].some((each) =>
      target.isSecret(each),
    );
  const message = "a notation cannot have a secret; state it in spec or native";
  return items.some(isSecret)
    ? fieldError("InvalidArgument", `notation.${setting.family}`, setting.position, message)
    : [];
}

/** A relative path has no error if the object has no entry, because an edit may have taken its last node. */
function errorsOf({ setting, errors }: MappedSetting<PlacedSetting>): Diagnostic[] {
  const messages = new Set(errors.map(({ message }) => message));
  return [...messages].map((message) => fieldError("InvalidArgument", setting.field, setting.position, message));
}

/** After an edit, a node that the mapping no longer yields may mislead it. The second attempt is without those. */
function withUsedNodes(map: Mapper, usual: Usual, nodes: NotationNodes): Noted {
  const { schema, desired } = usual.object.config;
  const attempt = (use: NotationNodes["use"]): Noted & { readonly fits: boolean } => {
    const view = new NotationView(schema, desired, { ...nodes, use });
    const all = map(view);
    const mapped = { ...all, yields: all.yields.filter((each) => each.absent !== true || !view.adds(each)) };
    const isConfined = nodes.newEntries === undefined || keepsTheRest(mapped, usual.mapped, nodes.newEntries, desired);
    return { mapped, omitted: [...view.asked], fits: isConfined && fits(mapped, usual, view) };
  };
  const first = attempt(nodes.use);
  if (first.fits) return first;
  const yielded = pathsAndAncestors(first.mapped.yields.flatMap(({ text, absent }) => (absent ? [] : text)));
  const second = attempt(nodes.use.filter(({ text }) => yielded.has(text)));
  if (second.fits) return second;
  const message =
    "notation does not fit the fields, so the object is written in Tenure's own; update or delete notation";
  return { mapped: withEdit(usual.mapped, [{ field: "", message }], []), omitted: [] };
}

/** The result has the same fields, and deletes all that the usual one deletes. The read-back checks it again. */
function fits(noted: MappedResource, { mapped, object, spec }: Usual, view: NotationView): boolean {
  if (!isComplete(noted)) return false;
  const deleted = ({ yields, edit }: MappedResource): string[] => [
    ...yields.flatMap((each) => (each.absent && object.config.desired.has(each) ? each.text : [])),
    ...(edit?.drops ?? []),
  ];
  const stillDeleted = new Set(deleted(noted));
  if (!deleted(mapped).every((path) => stillDeleted.has(path))) return false;
  const read = readAlone({ ...object, config: { ...object.config, desired: view } }, noted.yields)?.spec;
  return spec === undefined || read === undefined || hasSameFields(object.spec, spec, read);
}

function withOmissions(noted: Noted, object: MappedObject, nodes: NotationNodes): MappedResource {
  const { yields, omitted, changesFilters } = omitNodes(object, noted.mapped.yields, nodes);
  const paths = omitted.map(({ text }) => text);
  const isPolicy = (path: string): boolean => /polic|\/(?:im|ex)port\[/u.test(path);
  const filters = changesFilters ? paths : paths.filter((path) => object.kind.startsWith("BGP") && isPolicy(path));
  const message = `notation omits ${filters.map(pathWords).join(", ")}; check which routes are accepted and advertised`;
  const warnings = filters.length === 0 ? [] : [{ field: "", message }];
  return withEdit({ ...noted.mapped, yields }, warnings, [...noted.omitted, ...paths]);
}

function withEdit(mapped: MappedResource, notes: readonly ResourceNote[], omitted: readonly string[]): MappedResource {
  const { edit } = mapped;
  return edit === undefined
    ? mapped
    : { ...mapped, edit: { ...edit, warnings: [...edit.warnings, ...notes], omitted } };
}
