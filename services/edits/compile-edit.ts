/** Types an edit against the schema of one device. */
import { pathMeanings } from "../../codec/path/short-path.ts";
import { isWordPath } from "../../codec/path/word-path.ts";
import { type PositionedValue, readYamlDocument } from "../../codec/yaml/read-yaml.ts";
import {
  type Diagnostic,
  type Result,
  type SourcePosition,
  allOk,
  failure,
  mapOk,
  ok,
  sourceError,
} from "../../model/diagnostic.ts";
import { formatInstancePath, isInSubtree } from "../../model/path.ts";
import { type DataSchemaNode, isParentSchema } from "../../model/schema.ts";
import type { Steps } from "../../model/steps.ts";
import { requotedWord } from "../../plan/review/path-words.ts";
import { scalarAt } from "../compile/data-template.ts";
import { withPlacement } from "../compile/entry-keys.ts";
import { type NodePlace, type YieldBase, type YieldContext, absentYield, nodeYields } from "../compile/node-yields.ts";
import type { Yield } from "../compile/yield.ts";
import { MANUAL_EDIT } from "../desired-state.ts";
import { parseDevicePath, parseEditedPath, storedNode } from "./device-path.ts";
import { type CompiledEdit, type Edit, type FixEdit, type LoadEdit, type SetEdit, fileOf } from "./edit.ts";
import { type EditTarget, type FileYields, fileYields } from "./file-yields.ts";
import { deletedWith, withKeyTargets } from "./key-target-edits.ts";
import { withNamedLines } from "../dialects/named-yields.ts";

export type EditDiagnosticCode = "edit-path" | "not-set";

export function* compileEdit(given: Edit, target: EditTarget): Steps<Result<CompiledEdit>> {
  if (given.kind === "fix") return yield* compileFix(given, target);
  if (given.kind === "load")
    return yield* compileLoad({ ...given, file: fileOf(given, target.desired.device) }, target);
  const edit = given.kind === "set" ? withLastWord(given, target) : given;
  const context = { target, base: editBase("PATH") };
  if (edit.kind === "delete") {
    const roots = allOk([edit.path, ...(edit.also ?? [])].map((text) => deletedRoot(text, context)));
    return mapOk(roots, (clear) => ({ yields: [], clear, isDeletion: true }));
  }
  const parsed = parseEditedPath(target.schema, target.desired, edit.path);
  if (parsed.kind === "error") return parsed;
  const { path, schema } = parsed.value;
  if (schema === undefined) return wholeConfiguration("set");
  const yields = setYields(edit, { path, schema, position: context.base.writer }, context);
  return yields.kind === "ok" ? withKeyTargets(namedEdit(yields.value, target), context) : yields;
}

function deletedRoot(text: string, context: YieldContext & { readonly target: EditTarget }): Result<string> {
  const { target, base } = context;
  const parsed = parseEditedPath(target.schema, target.desired, text);
  if (parsed.kind === "error") return parsed;
  const { path, schema } = storedNode(target.schema, target.desired, parsed.value);
  if (schema === undefined) return wholeConfiguration("delete");
  const deletable = absentYield({ path, schema, position: base.writer }, context);
  return mapOk(deletable, () => formatInstancePath(deletedWith(target.schema, path)));
}

function wholeConfiguration(verb: "set" | "delete"): Result<never> {
  return failure([
    editProblem("edit-path", `cannot ${verb} the whole configuration`, "tenure load DEVICE FILE --replace /"),
  ]);
}

function* compileFix({ rule, devices, ...options }: FixEdit, target: EditTarget): Steps<Result<CompiledEdit>> {
  const { text = "", remove = [] } = devices[target.desired.device] ?? {};
  if (text === "") return ok({ yields: [], clear: remove, written: [] });
  const file = { name: `fix of rule ${rule}`, text };
  const loaded = yield* compileLoad({ ...options, kind: "load", file }, target);
  return mapOk(loaded, (edit) => ({ ...edit, clear: [...edit.clear, ...remove] }));
}

/** A CLI line that states a default deletes its node. */
function namedEdit(given: readonly Yield[], { schema }: EditTarget): CompiledEdit {
  const yields = withNamedLines(given, schema);
  return {
    yields: yields.filter(({ absent }) => absent !== true),
    clear: yields.flatMap(({ absent, text }) => (absent === true ? text : [])),
  };
}

/** In `set r1 vlans vlan 20`, what looks like the value ends the path. A YAML map or list is always a value. */
function withLastWord(edit: SetEdit, { schema, desired }: EditTarget): SetEdit {
  const { path, value = "" } = edit;
  if (!isWordPath(`${path} `) || /^\s*(?:[[{]|- |$)|:(?:\s|$)|[\n\\]/u.test(value)) return edit;
  const shorter = parseDevicePath(schema, desired, path);
  const node = shorter.kind === "ok" ? shorter.value.schema : undefined;
  if (node !== undefined && !isParentSchema(node)) return edit;
  if (shorter.kind === "error" && shorter.diagnostics[0]?.code !== "path-missing-key") return edit;
  const longer = `${path} ${requotedWord(value)}`;
  return pathMeanings(schema, longer, {}).kind === "ok" ? { ...edit, path: longer, value: undefined } : edit;
}

function setYields(edit: SetEdit, place: NodePlace, context: YieldContext): Result<readonly Yield[]> {
  const data = valueOf(edit, place.schema);
  const yields = data.kind === "ok" ? nodeYields(place, data.value, context) : data;
  if (yields.kind === "error" || edit.insert === undefined) return yields;
  const { where, anchor } = edit.insert;
  const keys = argumentData(`--${where}`, anchor, place.schema.kind === "list" && anchor?.startsWith("{") === true);
  if (keys.kind === "error") return keys;
  return withPlacement(
    yields.value,
    place.schema,
    { where, anchor: keys.value, position: place.position },
    context.target,
  );
}

function valueOf({ value, secretRef }: SetEdit, schema: DataSchemaNode): Result<PositionedValue | undefined> {
  if (secretRef !== undefined) return argumentData("--secret-ref", JSON.stringify({ secretRef }), true);
  return argumentData(
    "VALUE",
    value,
    isParentSchema(schema) || (schema.kind === "leaf-list" && /^\[.*\]$/su.test(value ?? "")),
  );
}

function argumentData(name: string, text: string | undefined, isYaml: boolean): Result<PositionedValue | undefined> {
  if (text === undefined) return ok(undefined);
  return isYaml ? readYamlDocument(name, text) : ok(scalarAt(text, startOf(name)));
}

function* compileLoad(load: LoadEdit, target: EditTarget): Steps<Result<CompiledEdit>> {
  const base = editBase(load.file.name);
  const roots = allOk((load.replace ?? []).map((text) => parseDevicePath(target.schema, target.desired, text)));
  if (roots.kind === "error") return roots;
  const replace = roots.value.map(({ path }) => formatInstancePath(path));
  const read = yield* fileYields({ ...load, replace }, base, target);
  if (read.kind === "error") return read;
  const { skipped = [], clear: negated = [], written } = read.value;
  const { yields, clear: defaults } =
    written === undefined ? namedEdit(read.value.yields, target) : { ...read.value, clear: [] };
  const empty = replace.filter((root) => !yields.some((each) => isInSubtree(each.text, root)));
  const remedy = "correct --replace, or delete the subtree with tenure delete";
  if (empty.length > 0)
    return failure(empty.map((root) => editProblem("not-set", `${load.file.name} has nothing at ${root}`, remedy)));
  // Otherwise the other files of the request would be planned without this one.
  if (load.also !== undefined && isBlank(read.value))
    return failure([sourceError("not-set", "there is no configuration to load", base.writer)]);
  yield;
  const edit = withKeyTargets({ yields, clear: [...replace, ...negated, ...defaults] }, { base, target });
  return mapOk(edit, (complete) => ({ ...read.value, ...complete, skipped }));
}

function isBlank({ yields, clear = [], written, missed = [] }: FileYields): boolean {
  return written === undefined && yields.length + clear.length + missed.length === 0;
}

export function editBase(source: string): YieldBase {
  return { service: MANUAL_EDIT, relation: "owns", scope: undefined, onRemove: "delete", writer: startOf(source) };
}

function startOf(source: string): SourcePosition {
  return { source, line: 1, column: 1 };
}

export function editProblem(code: EditDiagnosticCode, message: string, remedy: string): Diagnostic {
  return { code, severity: "error", message, places: [], remedy };
}
