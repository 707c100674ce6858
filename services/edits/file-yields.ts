/** Reads the configuration file of `tenure load`. */
import { looksLikeXml } from "../../codec/input/saved-session.ts";
import { withoutTerminalLines } from "../../codec/input/terminal-capture.ts";
import { itemsOf } from "../../codec/items.ts";
import { readYamlDocument, type PositionedEntry } from "../../codec/yaml/read-yaml.ts";
import {
  type Diagnostic,
  type Result,
  type SourcePosition,
  allOk,
  failure,
  mapOk,
  ok,
} from "../../model/diagnostic.ts";
import { type Item, isConfigured } from "../../model/item.ts";
import { formatInstancePath, isInSubtree } from "../../model/path.ts";
import { parseInstancePath } from "../../model/paths/parse-path.ts";
import type { Steps } from "../../model/steps.ts";
import type { UnmanagedNode } from "../../model/unmanaged.ts";
import { displayValue } from "../../model/value.ts";
import { type DeviceProfile, isSecretLeaf } from "../../plan/device/device-profile.ts";
import { type FileReading, isCliText, readDataOrGoal } from "../../plan/device/read-data-file.ts";
import { withoutVolatile } from "../../plan/device/without-nodes.ts";
import { schemaAlong } from "../../plan/schema-along.ts";
import { type YieldBase, bareYield, inListedOrder, memberYields } from "../compile/node-yields.ts";
import { ruleProblem } from "../compile/rule-problem.ts";
import type { CompileTarget, Yield } from "../compile/yield.ts";
import type { DesiredDevice } from "../desired-state.ts";
import { itemValue } from "../ownership/draft/assert-yields.ts";
import type { CompiledEdit, LoadEdit } from "./edit.ts";
import { parseDevicePath } from "./device-path.ts";
import { dialectOf } from "../../codec/cli/dialect.ts";
import { loadedLines } from "../lines/loaded-lines.ts";
import type { Identify } from "../../codec/cli/line-identity.ts";
import type { ReadTree } from "../../codec/data-scope.ts";
import { deactivateAdvice } from "../../codec/set-text/activation-advice.ts";
import { setSyntaxFor } from "../../codec/set-text/detect.ts";
import type { SetSyntax } from "../../codec/set-text/syntax.ts";
import { deletedPaths, lineNote, runSetText, statedYields } from "./set-text-yields.ts";
import { unpredictedLines } from "./unpredicted-lines.ts";

export interface EditTarget extends CompileTarget {
  readonly desired: DesiredDevice;
  readonly profile: DeviceProfile;
  readonly identify?: Identify | undefined;
}

type Yields = Result<readonly Yield[]>;

export interface FileYields extends Omit<CompiledEdit, "clear"> {
  readonly clear?: readonly string[];
}

const FINGERPRINT = /^secret [^\s:]+:[0-9a-f]{12}$/u;

/** Needs full paths in `replace`. */
export function* fileYields(load: LoadEdit, base: YieldBase, target: EditTarget): Steps<Result<FileYields>> {
  const read = yield* readFile(load, base, target);
  if (read.kind === "error") return read;
  const unpredicted = load.refusesUnpredicted ? unpredictedLines(read.value.yields, load.replace ?? [], target) : [];
  if (unpredicted.length > 0) return failure(unpredicted);
  const kept = allOk(read.value.yields.map((each) => withStoredSecret(each, target)));
  return mapOk(kept, (yields) => ({ ...read.value, yields }));
}

function* readFile(
  { file, replace = [], refusesUnmatched, isStrict }: LoadEdit,
  base: YieldBase,
  target: EditTarget,
): Steps<Result<FileYields>> {
  const isYaml = /\.ya?ml$/iu.test(file.name);
  const dialect = isYaml ? undefined : dialectOf(target.schema);
  if (dialect !== undefined && isCliText(file.text)) {
    // Whether another device has a rollback timer shows only when it is planned.
    const unknownLines = refusesUnmatched && (isStrict || target.profile.shell?.write === "terminal") ? "all" : "none";
    return yield* loadedLines(dialect, { file, base, replaced: replace, unknownLines }, target);
  }
  const syntax = isYaml ? undefined : setSyntaxFor(target.schema, file.text);
  if (syntax !== undefined) return setTextYields(syntax, { kind: "load", file, replace }, base, target);
  if (!isYaml && (looksLikeXml(file.text) || /^\s*[{[]/u.test(withoutTerminalLines(file.text))))
    return treeYields(file, base, target);
  return mapOk(yamlYields(file, base, target), (yields) => ({ yields }));
}

function yamlYields({ name, text }: LoadEdit["file"], base: YieldBase, target: EditTarget): Yields {
  const data = readYamlDocument(name, text);
  if (data.kind === "error") return data;
  if (data.value.kind === "map")
    return memberYields(
      { path: [], schema: undefined },
      data.value.entries.map((each) => withModule(each, target)),
      { base, target },
    );
  return failure([
    ruleProblem(
      "rule-value",
      "not a YANG-modelled configuration",
      base.writer,
      "XML, JSON or a YAML map of top-level nodes; CLI syntax is not supported by this device's provider",
    ),
  ]);
}

function withModule(member: PositionedEntry, { schema, desired }: EditTarget): PositionedEntry {
  const parsed = /^[\w.-]+$/u.test(member.key) ? parseDevicePath(schema, desired, member.key) : undefined;
  return parsed?.kind === "ok" ? { ...member, key: parsed.value.schema?.id ?? member.key } : member;
}

function strictReading(format: FileReading["format"], { profile }: EditTarget): FileReading {
  return {
    format,
    nodes: "config",
    keepsPositions: true,
    profile: { ...profile, unknownNodes: "error", invalidValues: "error" },
  };
}

function treeYields(file: LoadEdit["file"], base: YieldBase, target: EditTarget): Result<FileYields> {
  const tree = readDataOrGoal(target.schema, file, strictReading(looksLikeXml(file.text) ? "xml" : "json", target));
  if (tree.kind === "error") return tree;
  return mapOk(loadableItems(tree.value, base, target), ({ items, skipped }) => ({
    yields: items.filter(isConfigured).map((item) => itemYield(item, base, target)),
    skipped,
  }));
}

function setTextYields(syntax: SetSyntax, load: LoadEdit, base: YieldBase, target: EditTarget): Result<FileYields> {
  const tree = runSetText(syntax, load, target.desired, strictReading("cli", target));
  if (tree.kind === "error") return tree;
  return mapOk(loadableItems(tree.value, base, target), ({ items, skipped }) => ({
    yields: statedYields(tree.value, items, target.desired, (item) => itemYield(item, base, target)),
    clear: deletedPaths(tree.value),
    notes: tree.warnings.map(lineNote),
    missed: tree.value.misses.map(lineNote),
    skipped,
  }));
}

function loadableItems(
  tree: ReadTree,
  base: YieldBase,
  target: EditTarget,
): Result<{ readonly items: readonly Item[]; readonly skipped: readonly string[] }> {
  const { unmanaged = [], ignoredEdit, positions } = tree;
  const positionOf = (path: string): SourcePosition => positions?.get(path) ?? base.writer;
  // Ignoring `operation="delete"`, or the `delete="delete"` of Junos, would create the node.
  if (ignoredEdit !== undefined)
    return failure([
      ruleProblem(
        "rule-value",
        `${ignoredEdit} has an edit attribute, which load does not apply`,
        positionOf(ignoredEdit),
        "plain configuration; use --replace or tenure delete",
      ),
    ]);
  if (unmanaged.length > 0) return failure(unmanaged.map((node) => unloadable(node, positionOf(node.path), target)));
  const { profile } = target;
  const skipped: string[] = [];
  const items = itemsOf(withoutVolatile(tree, profile.quirks, (path) => skipped.push(formatInstancePath(path))));
  return ok({ items, skipped });
}

function unloadable({ path, reason, message }: UnmanagedNode, writer: SourcePosition, target: EditTarget): Diagnostic {
  const unmanaged = `${path} is unmanaged: ${message}`;
  if (reason === "secret-key")
    return { ...ruleProblem("rule-not-writable", unmanaged, writer), remedy: secretKeyAdvice(path, target) };
  if (reason !== "deactivated") return ruleProblem("rule-not-writable", unmanaged, writer, "a file without this node");
  const parsed = parseInstancePath(target.schema, path);
  const isDesired = [...target.desired.items.keys()].some((each) => isInSubtree(each, path));
  const state = isDesired ? "It stays active in" : "It is not in";
  const text = `Tenure cannot deactivate a node, and the file has ${path} ${message}. ${state} the desired configuration`;
  const remedy = isDesired
    ? deactivateAdvice(parsed.kind === "ok" ? parsed.value.schema : undefined)
    : "remove the node from the file, or load it as active";
  return { ...ruleProblem("rule-not-writable", text, writer), remedy };
}

function secretKeyAdvice(list: string, { schema, profile }: EditTarget): string {
  const parsed = parseInstancePath(schema, list);
  const node = parsed.kind === "ok" ? schemaAlong(schema, parsed.value.path).at(-1) : undefined;
  const key = node?.kind === "list" ? node.keys.find((each) => isSecretLeaf(profile, each)) : undefined;
  const leaf = key === undefined ? "LIST/KEY" : `${node?.name ?? ""}/${key.name}`;
  return (
    "change this list on the device. Or let Tenure store it in clear text: " +
    `add { leaf: ${leaf}, returned: clear } to the secrets of the device's profile, and run tenure import`
  );
}

export function itemYield(item: Item, base: YieldBase, target: EditTarget): Yield {
  const parsed = parseInstancePath(target.schema, item.path);
  if (parsed.kind === "error" || parsed.value.schema === undefined)
    throw new RangeError("an item of a tree is in its schema");
  const made = bareYield({ path: parsed.value.path, schema: parsed.value.schema }, base);
  return inListedOrder(item.kind === "anydata" ? { ...made, opaque: item } : { ...made, value: itemValue(item) });
}

/** `tenure show` prints fingerprints for secrets. Loading its output keeps the secrets, and never sends a fingerprint. */
function withStoredSecret(made: Yield, { desired }: EditTarget): Result<Yield> {
  const shown = made.value === undefined ? "" : displayValue(made.value);
  if (!FINGERPRINT.test(shown)) return ok(made);
  const item = desired.items.get(made.text)?.item;
  const value = item && itemValue(item);
  if (value !== undefined && displayValue(value) === shown) return ok({ ...made, value });
  return failure([
    ruleProblem(
      "rule-value",
      `${made.text} is a redacted secret that the device does not have there`,
      made.writer,
      "the secret itself",
    ),
  ]);
}
