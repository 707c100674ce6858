/** Pulls the model's files of one directory, and compares the result with its desired state. The files stay as they are. */
import { parse } from "yaml";
import type { PulledFiles } from "../../contract/api/pulls/routes.ts";
import { instanceDocument } from "./documents.ts";
import type { Instance } from "./reference.ts";
import { type Table, same } from "./tables.ts";
import { type Trial, expectNone } from "./trial.ts";

const ORIGIN = "ams";

export async function pull(trial: Trial): Promise<void> {
  const { files, desired } = trial.network;
  if (!Object.values(desired.services).some(({ origin }) => origin === ORIGIN)) return;
  const instances = Object.values(files).flatMap(({ instance, directory }) => (directory === ORIGIN ? instance : []));
  const texts = Object.fromEntries(
    instances.map((each) => [`${each.name}.json`, JSON.stringify(instanceDocument(each))]),
  );
  const first = await pulled(trial, texts);
  trial.note(`pull: ${first.files.length} files, ${first.notPulled.length} differences left`);
  const second = await pulled(trial, first.texts);
  const named = new Set(first.notPulled.map(({ subject }) => subject));
  const settled = instances.filter((each) => !named.has(`service ${each.name}`) && each.renamedFrom === undefined);
  expectNone(
    second.files.map(({ path }) => `a second pull changes ${path}`),
    settled.flatMap((each) => leafFaults(trial, each, first.texts[`${each.name}.json`])),
  );
}

async function pulled({ product }: Trial, before: Table<string>): Promise<PulledFiles & { texts: Table<string> }> {
  const files = Object.entries(before).map(([name, text]) => ({ name, text }));
  const run = await product.run<{ files: string }>("/pulls", { files, origin: ORIGIN });
  const reply = await product.api.get<PulledFiles>(`/pulls/${run.files}`);
  const texts = Object.entries({ ...before, ...Object.fromEntries(reply.files.map(({ path, text }) => [path, text])) });
  return { ...reply, texts: Object.fromEntries(texts.filter(([, text]) => text !== undefined)) };
}

/** A file that has the stored document, and that the pull does not name, states the desired value of each of its leafs. */
function leafFaults({ network: { desired } }: Trial, instance: Instance, text: string | undefined): string[] {
  const { name, values, targets } = instance;
  const stored = desired.services[name]?.instance;
  if (text === undefined || !same(stored?.values, values) || !same(stored?.targets, targets)) return [];
  const { parameters = {} } = parse(text);
  const places = ["a", "b", "c"]
    .filter((leaf) => leaf in parameters)
    .flatMap((leaf) => targets.map((device) => ({ device, leaf })));
  return places
    .filter(({ device, leaf }) => String(parameters[leaf]) !== desired.nodes[`${device} ${leaf}`])
    .map(({ device, leaf }) => `after a pull, ${name} has ${leaf}: ${parameters[leaf]}, which ${device} does not have`);
}
