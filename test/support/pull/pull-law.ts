/** The seeded property of the pull: two adopted devices change, their files are edited, and rules 1 to 4 must hold. */
import { isDeepStrictEqual } from "node:util";
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { isWithin, listPathText } from "../../../model/path.ts";
import { overridesOf } from "../../../services/overrides/overrides.ts";
import { mergeFindings } from "../../../services/discovery/merge-findings.ts";
import { Random } from "../../fuzz/random.ts";
import { PATIENCE_MS } from "../eventually.ts";
import { drawSetting } from "../resources/edits/draw-setting.ts";
import { labWith, samplesOf } from "../resources/edits/sample-edits.ts";
import { namesOn, shapeOf } from "../resources/edits/shapes.ts";
import { drawEdits } from "../resources/edits/spec-edits.ts";
import { changesOf, newFindings, refusalOf } from "../resources/edits/trial.ts";
import type { FamilyCase } from "../resources/family-suite.ts";
import { ResourceLab } from "../resources/lab.ts";
import { compileSet } from "../resources/module-set.ts";
import { putAccepted, valuesOf } from "../resources/rebuild.ts";
import { policyService } from "../resources/samples.ts";
import { runCount, testSeed } from "../seed.ts";
import { type Files, pullInMemory, unpulledPaths } from "./pull-in-memory.ts";
import { parseCanonicalPath } from "../../../model/values/canonical-value.ts";
import { valueOf } from "../results.ts";

const ROUNDS = Number(process.env["TENURE_PULL_ROUNDS"] ?? runCount(3, 40));
const DRAWS = 20;
const DEVICES = ["r1", "r2"];

type Pull = Awaited<ReturnType<typeof pullInMemory>>;

export function familyPullLaw(set: FamilyCase): void {
  pullLaw(set, async () => {
    const empty = new ResourceLab(await compileSet(set));
    if (set.family !== "ietf") await empty.put(policyService(set.family));
    return labWith(empty, samplesOf(set));
  });
}

/** `start` gives a device without services. It gets a twin, so most documents start as shared ones. */
export function pullLaw(limits: Pick<FamilyCase, "lacks" | "moduleFaults">, start: () => Promise<ResourceLab>): void {
  test("the files follow the devices", { timeout: PATIENCE_MS * ROUNDS }, async () => {
    const story = await Story.adopted(await start(), limits);
    for (let round = 0; round < ROUNDS; round += 1) await story.round(round % 3 === 2);
  });
}

function joined(files: Files): string {
  return files.map(({ text }) => text).join("---\n");
}

/** By service name. */
function documentsOf(files: Files): Map<string, string> {
  const texts = joined(files).split(/^---\n/mu);
  return new Map(texts.map((text) => [parse(text).name, text.replace(/^# =====.*\n/mu, "")]));
}

function replaced(files: Files, from: string, to: string): Files {
  return files.map(({ name, text }) => ({ name, text: text.replace(from, () => to) }));
}

async function discovered(lab: ResourceLab, targets: readonly string[]): Promise<Files> {
  const unowned = lab.fork();
  unowned.forgetServices();
  const findings = await unowned.discover();
  const { files } = mergeFindings(
    targets.map((device) => ({ device, ...findings })),
    [],
  );
  return files.map(({ path, text }) => ({ name: path, text }));
}

function documentsOn(files: Files, device: string): string[] {
  return [...documentsOf(files).values()].filter((text) => parse(text).targets.includes(device));
}

function withTarget(text: string, device: string): string {
  return text.replace(/^targets: .*/mu, `targets: [${device}]`);
}

/** The names of a document and of the copies that the pull has split from it. */
function withCopies(name: string, before: Files, after: Files): string[] {
  const old = documentsOf(before);
  const isCopy = (each: string): boolean => !old.has(each) && each.replace(/-r\d(?:-\d+)?$/u, "") === name;
  return [name, ...[...documentsOf(after).keys()].filter(isCopy)];
}

/** Whether the pull has deleted a copy whose original stays, and the document is one of the two. */
function isJoined(name: string, before: Files, after: Files): boolean {
  const now = documentsOf(after);
  return [...documentsOf(before).keys()].some((copy) => {
    const original = copy.replace(/-r\d$/u, "");
    return !now.has(copy) && now.has(original) && [copy, original].includes(name);
  });
}

function changedDevices(before: ResourceLab, after: ResourceLab) {
  const all = DEVICES.map((device) => ({ device, changes: changesOf(before.fork(device), after.fork(device)) }));
  return all.filter(({ changes }) => changes.length > 0);
}

class Story {
  readonly #lab: ResourceLab;
  readonly #limits: Pick<FamilyCase, "lacks" | "moduleFaults">;
  readonly #random = new Random(testSeed());
  /** The documents whose objects were deleted, and may return. */
  readonly #deleted: string[] = [];
  #files: Files;
  #steps: string[] = [];
  /** The targets of the document whose field the last step changed. */
  #editedTargets: readonly string[] = [];

  static async adopted(lab: ResourceLab, limits: Pick<FamilyCase, "lacks" | "moduleFaults">): Promise<Story> {
    lab.addTwin("r2");
    const files = (await discovered(lab, DEVICES)).map(({ name, text }) => ({
      name,
      text: text.replace(/^name: (.*)$/gmu, "$& # about $1"),
    }));
    await lab.put(joined(files));
    expect((await pullInMemory(lab, files, files)).files, "a pull after the adoption").toEqual([]);
    return new Story(lab, limits, files);
  }

  constructor(lab: ResourceLab, limits: Pick<FamilyCase, "lacks" | "moduleFaults">, files: Files) {
    this.#lab = lab;
    this.#limits = limits;
    this.#files = files;
  }

  /** `converges`: one device gets the configuration of the other. */
  async round(converges: boolean): Promise<void> {
    const lab = this.#lab;
    const applied = this.#files;
    const start = lab.fork();
    this.#steps = [`seed ${testSeed()}`];
    const count = converges ? 0 : 1 + this.#random.below(3);
    if (converges) this.#converge();
    for (let left = count; left > 0; left -= 1) await this.#drift();
    const changed = changedDevices(start, lab);
    const lines = changed.flatMap(({ device, changes }) =>
      changes.map(({ path, after }) => `${device} ${after ? "+" : "-"} ${path}`),
    );
    const context = [...this.#steps, ...lines].join("\n");

    const pulled = await pullInMemory(lab, applied, applied);
    expect(pulled.notes, context).toEqual([]);
    if (pulled.files.length > 0) await this.#expectBehind(start.state.revision, context);
    this.#expectCarefulEdits(applied, pulled, context);
    expectNoRepeats(applied, pulled.after, context);
    if (count === 1 && isOneValue(changed, this.#editedTargets))
      expect(addedLines(applied, pulled.after), `one line\n${context}`).toHaveLength(1);
    await this.#expectEditsKept(applied, pulled.after, context);
    await this.#expectFieldsMerged(applied, pulled.after, context);
    if (changed.length > 0) await this.#expectRebuild(pulled.after, this.#random.of(changed).device, context);

    const drifted = lab.fork();
    lab.prune = true;
    await lab.put(joined(pulled.after));
    expect(changedDevices(drifted, lab), `a put has no operation\n${context}`).toEqual([]);
    const inconsistent = [...lab.state.services.keys()].filter((name) => lab.status(name) !== "consistent");
    expect(inconsistent, context).toEqual([]);
    const rest = new Set(pulled.rests.flatMap((each) => each.rest.map(({ path }) => path)));
    const isRest = (path: string): boolean => isWithin(path, rest) || rest.has(listPathText(path));
    const unpulled = (await this.#unpulled(lab.state.revision)).filter((path) => !isRest(path));
    expect(unpulled, `status is up to date, unless no document can state a value\n${context}`).toEqual([]);
    expect((await pullInMemory(lab, pulled.after, pulled.after)).files, `a pull after the put\n${context}`).toEqual([]);
    this.#files = pulled.after;
  }

  #unpulled(lastPut: number): Promise<string[]> {
    const adopted = Math.min(...[...this.#lab.state.services.values()].map(({ revision }) => revision));
    return unpulledPaths(this.#lab, { adopted, lastPut });
  }

  /** Also after an unrelated put. */
  async #expectBehind(lastPut: number, context: string): Promise<void> {
    const { services, revision } = this.#lab.state;
    if ([...services.values()].some((each) => overridesOf(each).length > 0)) return;
    for (const each of [lastPut, revision])
      expect(await this.#unpulled(each), `status is not up to date\n${context}`).not.toEqual([]);
  }

  #expectCarefulEdits(before: Files, { files, after }: Pull, context: string): void {
    const changes = new Map(files.flatMap(({ documents }) => documents.map(({ name, change }) => [name, change])));
    const now = documentsOf(after);
    for (const [name, text] of documentsOf(before)) {
      if (!changes.has(name)) expect(now.get(name), context).toBe(text);
      if (changes.get(name) === "changed")
        expect(now.get(name)!.match(/# .*/gu), context).toEqual(text.match(/# .*/gu));
    }
  }

  /** One document gets a field that no device has. The pull must give the same files, with that field in it and its copies, or a conflict. An edited document is not joined. */
  async #expectEditsKept(applied: Files, plain: Files, context: string): Promise<void> {
    const after = documentsOf(plain);
    const all = [...documentsOf(applied)];
    const touched = all.filter(([name, text]) => after.get(name) !== text);
    const [name] = this.#random.of(touched.length > 0 ? touched : all);
    const editOne = (files: Files, each: string): Files => {
      const text = documentsOf(files).get(each)!;
      return replaced(files, text, text.replace(/^kind: .*\n/mu, "$&team: netops\n"));
    };
    const edit = (files: Files): Files => withCopies(name, applied, files).reduce(editOne, files);
    const pulled = await pullInMemory(this.#lab, edit(applied), applied);
    if (isJoined(name, applied, plain)) expect(pulled.notes, context).toEqual([]);
    else if (after.has(name)) expect(documentsOf(pulled.after), context).toEqual(documentsOf(edit(plain)));
    else expect(pulled.notes, context).toMatchObject([{ reason: "conflict", subject: `service ${name}` }]);
    expect(documentsOf(pulled.after).get(name), context).toContain("team: netops");
    expect((await pullInMemory(this.#lab, pulled.after, applied)).files, `a second pull\n${context}`).toEqual([]);
  }

  /** A document that the pull changes also has an edit of its spec. Each field keeps the edit, or gets the change. */
  async #expectFieldsMerged(applied: Files, plain: Files, context: string): Promise<void> {
    const after = documentsOf(plain);
    const changed = [...documentsOf(applied)].filter(([name, text]) => (after.get(name) ?? text) !== text);
    const [name, text] = changed.find(([, each]) => parse(each).kind !== "Native") ?? [];
    if (name === undefined || text === undefined) return;
    const base = parse(text);
    const shape = shapeOf(base.kind, namesOn(this.#lab.fork(base.targets[0]), base.spec), this.#limits.lacks);
    const edits = drawEdits(base.kind, base.spec, shape, this.#random);
    if (edits.length === 0) return;
    const file = this.#random.of(edits).spec;
    const edited = replaced(applied, text, stringify({ ...base, spec: file }, { aliasDuplicateObjects: false }));
    const pulled = await pullInMemory(this.#lab, edited, applied);
    const details = `${JSON.stringify([file, pulled.notes])}\n${context}`;
    for (const each of withCopies(name, applied, plain)) {
      const desired = parse(after.get(each)!);
      if (desired.kind !== base.kind) continue;
      expect([...documentsOf(pulled.after).keys()], details).toContain(each);
      const merged = parse(documentsOf(pulled.after).get(each)!).spec;
      expectMerge({ base: base.spec, file, desired: desired.spec, merged }, pulled.notes.length > 0, details);
    }
  }

  async #expectRebuild(files: Files, device: string, context: string): Promise<void> {
    const lab = this.#lab.fork(device);
    const present = valuesOf(lab);
    const rebuiltBy = async (some: Files): Promise<string[]> => {
      const text = documentsOn(some, device)
        .map((each) => withTarget(each, "r1"))
        .join("---\n");
      const empty = new ResourceLab(lab.tree().schema);
      await putAccepted(empty, text.replaceAll("secretRef: existing", "secretRef: env:NEW"));
      return [...valuesOf(empty)].flatMap(([path, value]) => (present.get(path) === value ? path : []));
    };
    const rebuilt = new Set(await rebuiltBy(files));
    const lacking = (await rebuiltBy(await discovered(lab, [device]))).filter((path) => !rebuilt.has(path));
    expect(lacking, `the files rebuild as much as new ones\n${context}`).toEqual([]);
  }

  #converge(): void {
    const [model, device] = this.#random.below(2) === 0 ? DEVICES : DEVICES.toReversed();
    this.#lab.acceptOverrides(this.#lab.fork(model), device);
    this.#steps.push(`${device} gets the configuration of ${model}`);
  }

  /** Accepts one valid change, on one device or on each that it reaches. */
  async #drift(): Promise<void> {
    const lab = this.#lab;
    for (let draw = 0; draw < DRAWS; draw += 1) {
      const device = this.#random.of(DEVICES);
      const running = lab.fork(device);
      const step = await this.#change(running, device);
      const reached = changedDevices(lab, running).map((each) => each.device);
      if (step === undefined || !reached.includes(device)) continue;
      const devices = this.#random.below(3) === 0 ? reached : [device];
      if (devices.some((each) => newFindings(lab.fork(each), running.fork(each), this.#limits).length > 0)) continue;
      for (const each of devices) lab.acceptOverrides(running.fork(each));
      this.#steps.push(`${devices.join()}: ${step}`);
      return;
    }
    throw new RangeError(`no valid change in ${DRAWS} draws`);
  }

  /** Undefined if the change is refused. */
  async #change(running: ResourceLab, device: string): Promise<string | undefined> {
    const text = this.#random.of(documentsOn(this.#files, device));
    const document = parse(text);
    const choice = this.#random.below(6);
    this.#editedTargets = [];
    if (choice === 0) return this.#delete(running, text);
    if (choice === 1 && this.#deleted.length > 0) {
      const again = withTarget(this.#deleted.pop()!, device).replace(/^name: \S+/mu, "name: returned");
      return (await refusalOf(running, again)) === undefined ? `create ${again}` : undefined;
    }
    if (choice === 2 || document.kind === "Native") return this.#addSetting(running, document.name);
    const shape = shapeOf(document.kind, namesOn(running, document.spec), this.#limits.lacks);
    const edits = drawEdits(document.kind, document.spec, shape, this.#random);
    if (edits.length === 0) return undefined;
    const { label, spec } = this.#random.of(edits);
    if (label.startsWith("change")) this.#editedTargets = document.targets;
    const refusal = await refusalOf(running, stringify({ ...document, spec }, { aliasDuplicateObjects: false }));
    return refusal === undefined ? `${label} of ${document.name}: ${JSON.stringify(spec)}` : undefined;
  }

  #delete(running: ResourceLab, text: string): string | undefined {
    const { name } = parse(text);
    try {
      running.remove(name);
    } catch {
      return undefined;
    }
    if (!text.includes("secretRef")) this.#deleted.push(text);
    return `delete ${name}`;
  }

  #addSetting(running: ResourceLab, service: string): string | undefined {
    const tree = running.tree();
    const entries = running.desired.links.filter(
      (link) =>
        link.service === service &&
        link.path.endsWith("]") &&
        running.desired.items.get(link.path)?.item.kind === "entry",
    );
    const paths = entries.map(({ path }) => valueOf(parseCanonicalPath(tree.schema, path)).path);
    const drawn = paths.length === 0 ? undefined : drawSetting(tree, paths, this.#random);
    if (drawn !== undefined) running.load(drawn.tree);
    return drawn && `add ${drawn.path}`;
  }
}

/** One leaf got another value, on each of the targets. */
function isOneValue(changed: ReturnType<typeof changedDevices>, targets: readonly string[]): boolean {
  const isOneLeaf = changed.every(
    ({ changes: [only, other] }) => !other && only!.before?.kind === "leaf" && only!.after,
  );
  return isOneLeaf && changed.length === targets.length;
}

/** A device joins a shared document that says the same, and leaves it only if it differs. One that is named after its device is not shared. */
function expectNoRepeats(before: Files, after: Files, context: string): void {
  const old = documentsOf(before);
  const contents = [...documentsOf(after)].map(([name, text]) => ({
    name,
    content: { ...parse(text), name: "", targets: [] },
  }));
  const shared = contents.filter(({ name }) => old.has(name) && !/-r\d(?:-\d+)?$/u.test(name));
  const repeats = contents.filter(
    ({ name, content }) => !old.has(name) && shared.some((each) => isDeepStrictEqual(each.content, content)),
  );
  expect(repeats, `no new document repeats a shared one\n${context}`).toEqual([]);
}

function expectMerge(
  { base, file, desired, merged }: Record<"base" | "file" | "desired" | "merged", Record<string, unknown>>,
  hasConflict: boolean,
  details: string,
): void {
  for (const field of Object.keys({ ...base, ...file, ...desired })) {
    if (isDeepStrictEqual(base[field], desired[field])) expect(merged[field], details).toEqual(file[field]);
    else if (isDeepStrictEqual(base[field], file[field])) expect(merged[field], details).toEqual(desired[field]);
    else if (!hasConflict && !hasSameItems(file[field], desired[field]))
      expect([file[field], desired[field]], details).not.toContainEqual(merged[field]);
  }
}

/** Both sides may add the same item to a list, in different places. */
function hasSameItems(one: unknown, other: unknown): boolean {
  const items = (value: unknown): string[] => [value].flat().map((each) => JSON.stringify(each));
  return isDeepStrictEqual(one, other) || isDeepStrictEqual(items(one).toSorted(), items(other).toSorted());
}

function addedLines(before: Files, after: Files): string[] {
  const old = documentsOf(before);
  return [...documentsOf(after)].flatMap(([name, text]) =>
    text.split("\n").filter((line) => !old.get(name)?.split("\n").includes(line)),
  );
}
