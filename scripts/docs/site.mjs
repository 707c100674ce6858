// `npm run docs`: builds the manual as a static site with search.
//
//   node scripts/docs/site.mjs [--out FOLDER] [--base /PATH/] [--serve]
import { existsSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { SetupError, root, runCommand, setUp } from "../lib/setup.mjs";

const OPTIONS = {
  out: { type: "string", default: join(root, ".cache", "site") },
  base: { type: "string", default: "/" },
  serve: { type: "boolean", default: false },
};

/** VitePress's own preview server would listen on every interface. */
async function serve(folder, base) {
  await setUp(["packages"]);
  const { fastify } = await import("fastify");
  const server = fastify();
  await server.register(import("@fastify/static"), { root: folder, prefix: base });
  const address = await server.listen({ host: "127.0.0.1", port: 0 });
  console.log(`Serving the site at ${address}${base} until Ctrl-C.`);
}

/** VitePress empties the folder that it builds into. */
function refuseForeignFolder(folder) {
  const isEmpty = !existsSync(folder) || readdirSync(folder).length === 0;
  const isEarlierSite = ["hashmap.json", "vp-icons.css"].every((name) => existsSync(join(folder, name)));
  if (isEmpty || isEarlierSite) return;
  throw new SetupError(`${folder} has files that the build would delete. Give --out a new or empty folder.`);
}

await runCommand(async () => {
  const { values } = parseArgs({ options: OPTIONS });
  const outDir = resolve(values.out);
  if (values.out !== OPTIONS.out.default) refuseForeignFolder(outDir);
  await setUp(["docs"]);
  // Imported only now, because it needs the packages that were just installed.
  const { buildSite } = await import("./build-site.mjs");
  await buildSite({ outDir, base: values.base });
  if (values.serve) await serve(outDir, values.base);
  else console.log(`The site is in ${outDir}. To read it: npm run docs -- --serve`);
  return 0;
});
