/** The seeded property of the pull: an adopted device changes, its files are edited, and rules 1 to 4 must hold. */
import { isDeepStrictEqual } from "node:util";
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { mergeFindings } from "../../../services/discovery/merge-findings.ts";
import { Random } from "../../fuzz/random.ts";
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
import { type Files, pullInMemory } from "./pull-in-memory.ts";
import { parseCanonicalPath } from "../../../model/values/canonical-value.ts";
import { valueOf } from "../results.ts";

const ROUNDS = Number(process.env["TENURE_PULL_ROUNDS"] ?? runCount(3, 40));
const DRAWS = 20;

export function familyPullLaw(set: FamilyCase): void {
  pullLaw(set, async () => {
    const empty = new ResourceLab(await compileSet(set));
    if (set.family !== "ietf") await empty.put(policyService(set.family));
    return labWith(empty, samplesOf(set));
  });
}

/** `start` gives a device without services. */
export function pullLaw(limits: Pick<FamilyCase, "lacks" | "moduleFaults">, start: () => Promise<ResourceLab>): void {
  test("the files follow the device", { timeout: 60_000 * ROUNDS }, async () => {
    const story = await Story.adopted(await start(), limits);
    for (let round = 0; round < ROUNDS; round += 1) await story.round();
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

async function discovered(lab: ResourceLab): Promise<Files> {
  const unowned = lab.fork();
  unowned.forgetServices();
  const { files } = mergeFindings([{ device: "r1", ...(await unowned.discover()) }], []);
  return files.map(({ path, text }) => ({ name: path, text }));
}

class Story {
  readonly #lab: ResourceLab;
  readonly #limits: Pick<FamilyCase, "lacks" | "moduleFaults">;
  readonly #random = new Random(testSeed());
  /** The documents whose objects were deleted, and may return. */
  readonly #deleted: string[] = [];
  #files: Files;
  #steps: string[] = [];

  static async adopted(lab: ResourceLab, limits: Pick<FamilyCase, "lacks" | "moduleFaults">): Promise<Story> {
    const files = (await discovered(lab)).map(({ name, text }) => ({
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

  async round(): Promise<void> {
    const lab = this.#lab;
    const applied = this.#files;
    const start = lab.fork();
    this.#steps = [`seed ${testSeed()}`];
    const count = 1 + this.#random.below(3);
    for (let left = count; left > 0; left -= 1) lab.acceptOverrides(await this.#changedDevice());
    const changes = changesOf(start, lab);
    const context = [...this.#steps, ...changes.map(({ path, after }) => `${after ? "+" : "-"} ${path}`)].join("\n");

    const pulled = await pullInMemory(lab, applied, applied);
    expect(pulled.notes, context).toEqual([]);
    this.#expectCarefulEdits(applied, pulled, context);
    const [only] = changes;
    if (
      changes.length === 1 &&
      only?.before?.kind === "leaf" &&
      only.after !== undefined &&
      this.#steps[1]!.startsWith("change")
    )
      expect(addedLines(applied, pulled.after), `one line\n${context}`).toHaveLength(1);
    await this.#expectEditsKept(applied, pulled.after, context);
    await this.#expectFieldsMerged(applied, pulled.after, context);
    await this.#expectRebuild(pulled.after, context);

    const drifted = lab.fork();
    lab.prune = true;
    await lab.put(joined(pulled.after));
    expect(changesOf(drifted, lab), `a put has no operation\n${context}`).toEqual([]);
    const inconsistent = [...lab.state.services.keys()].filter((name) => lab.status(name) !== "consistent");
    expect(inconsistent, context).toEqual([]);
    expect((await pullInMemory(lab, pulled.after, pulled.after)).files, `a pull after the put\n${context}`).toEqual([]);
    this.#files = pulled.after;
  }

  #expectCarefulEdits(
    before: Files,
    { files, after }: Awaited<ReturnType<typeof pullInMemory>>,
    context: string,
  ): void {
    const changes = new Map(files.flatMap(({ documents }) => documents.map(({ name, change }) => [name, change])));
    const now = documentsOf(after);
    for (const [name, text] of documentsOf(before)) {
      if (!changes.has(name)) expect(now.get(name), context).toBe(text);
      if (changes.get(name) === "changed")
        expect(now.get(name)!.match(/# .*/gu), context).toEqual(text.match(/# .*/gu));
    }
  }

  /** One document gets a field that no device has. The pull must give the same files, with that field or a conflict. */
  async #expectEditsKept(applied: Files, plain: Files, context: string): Promise<void> {
    const after = documentsOf(plain);
    const all = [...documentsOf(applied)];
    const touched = all.filter(([name, text]) => after.get(name) !== text);
    const [name] = this.#random.of(touched.length > 0 ? touched : all);
    const edit = (files: Files): Files => {
      const text = documentsOf(files).get(name)!;
      return replaced(files, text, text.replace(/^kind: .*\n/mu, "$&team: netops\n"));
    };
    const pulled = await pullInMemory(this.#lab, edit(applied), applied);
    if (after.has(name)) expect(documentsOf(pulled.after), context).toEqual(documentsOf(edit(plain)));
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
    const desired = parse(after.get(name)!);
    const shape = shapeOf(base.kind, namesOn(this.#lab, base.spec), this.#limits.lacks);
    const edits = drawEdits(base.kind, base.spec, shape, this.#random);
    if (edits.length === 0 || desired.kind !== base.kind) return;
    const file = this.#random.of(edits).spec;
    const edited = replaced(applied, text, stringify({ ...base, spec: file }, { aliasDuplicateObjects: false }));
    const pulled = await pullInMemory(this.#lab, edited, applied);
    const merged = parse(documentsOf(pulled.after).get(name)!).spec;
    const details = `${JSON.stringify([file, pulled.notes])}\n${context}`;
    for (const field of Object.keys({ ...base.spec, ...file, ...desired.spec })) {
      if (isDeepStrictEqual(base.spec[field], desired.spec[field])) expect(merged[field], details).toEqual(file[field]);
      else if (isDeepStrictEqual(base.spec[field], file[field]))
        expect(merged[field], details).toEqual(desired.spec[field]);
      else if (pulled.notes.length === 0 && !isDeepStrictEqual(file[field], desired.spec[field]))
        expect([file[field], desired.spec[field]], details).not.toContainEqual(merged[field]);
    }
  }

  async #expectRebuild(files: Files, context: string): Promise<void> {
    const present = valuesOf(this.#lab);
    const rebuiltBy = async (some: Files): Promise<string[]> => {
      const empty = new ResourceLab(this.#lab.tree().schema);
      await putAccepted(empty, joined(some).replaceAll("secretRef: existing", "secretRef: env:NEW"));
      return [...valuesOf(empty)].flatMap(([path, value]) => (present.get(path) === value ? path : []));
    };
    const rebuilt = new Set(await rebuiltBy(files));
    const lacking = (await rebuiltBy(await discovered(this.#lab))).filter((path) => !rebuilt.has(path));
    expect(lacking, `the files rebuild as much as new ones\n${context}`).toEqual([]);
  }

  /** The device after one valid change. */
  async #changedDevice(): Promise<ResourceLab> {
    const documents = [...documentsOf(this.#files).values()];
    for (let draw = 0; draw < DRAWS; draw += 1) {
      const running = this.#lab.fork();
      const step = await this.#change(running, this.#random.of(documents));
      if (step === undefined || changesOf(this.#lab, running).length === 0) continue;
      if (newFindings(this.#lab, running, this.#limits).length > 0) continue;
      this.#steps.push(step);
      return running;
    }
    throw new RangeError(`no valid change in ${DRAWS} draws`);
  }

  /** Undefined if the change is refused. */
  async #change(running: ResourceLab, text: string): Promise<string | undefined> {
    const document = parse(text);
    const choice = this.#random.below(6);
    if (choice === 0) return this.#delete(running, text);
    if (choice === 1 && this.#deleted.length > 0) {
      const again = this.#deleted.pop()!.replace(/^name: \S+/mu, "name: returned");
      return (await refusalOf(running, again)) === undefined ? `create ${again}` : undefined;
    }
    if (choice === 2 || document.kind === "Native") return this.#addSetting(running, document.name);
    const shape = shapeOf(document.kind, namesOn(running, document.spec), this.#limits.lacks);
    const edits = drawEdits(document.kind, document.spec, shape, this.#random);
    if (edits.length === 0) return undefined;
    const { label, spec } = this.#random.of(edits);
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

function addedLines(before: Files, after: Files): string[] {
  const old = documentsOf(before);
  return [...documentsOf(after)].flatMap(([name, text]) =>
    text.split("\n").filter((line) => !old.get(name)?.split("\n").includes(line)),
  );
}
