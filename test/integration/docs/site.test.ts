/** Builds the manual's site as `npm run docs` does. A link to a missing file fails the build. */
import { execFile } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { packageRoot } from "../../../runtime/package-root.ts";
import { collectPages } from "../../../scripts/docs/pages.mjs";
import { inspectLock } from "../../../scripts/lib/lock-file.mjs";
import { testFolder } from "../../support/graph-bodies.ts";

const read = (...path: string[]): string => readFileSync(join(...path), "utf8");

function filesOf(site: string, pattern: RegExp): readonly string[] {
  return readdirSync(site, { recursive: true, encoding: "utf8" }).filter((name) => pattern.test(name));
}

/** The links, pictures, scripts and styles of a page that lead to no file or heading of the site. */
function deadLinksOf(site: string, page: string): readonly string[] {
  const links = [...read(site, page).matchAll(/<\w+ [^>]*?\b(?:href|src)="([/#][^"]*)"/gu)].map(([, link]) => link);
  const isAlive = (link: string): boolean => {
    const [path, anchor] = decodeURI(link).split("#");
    const file = join(site, path === "" ? page : path.replace(/\/$/u, "/index.html"));
    return existsSync(file) && (anchor === undefined || read(file).includes(` id="${anchor}"`));
  };
  return links.filter((link) => !isAlive(link)).map((link) => `${page}: ${link}`);
}

test("the site has navigation, a search index and no dead links, and loads nothing from other hosts", async () => {
  const site = testFolder();
  await promisify(execFile)(process.execPath, [join(packageRoot, "scripts/docs/site.mjs"), "--out", site]);

  const [, heading] = /^## (.*)/mu.exec(read(packageRoot, "docs/guides/backups.md"))!;
  const [searchIndex] = filesOf(site, /@localSearchIndex/u);
  expect(read(site, searchIndex)).toContain(heading);
  expect(read(site, searchIndex)).toContain("/docs/guides/backups.html#");

  // The README does not link to this guide, so the link is from the navigation.
  expect(read(site, "index.html")).toContain('href="/docs/guides/netbox.html"');

  const pages = filesOf(site, /\.html$/u);
  expect(pages.flatMap((page) => deadLinksOf(site, page))).toEqual([]);

  const external = /<(?:script|link|img)\b[^>]*"https?:|url\(["']?https?:/u;
  expect(filesOf(site, /\.(?:html|css)$/u).filter((name) => external.test(read(site, name)))).toEqual([]);
}, 600_000);

test("a folder with other files is refused, and keeps them", async () => {
  const folder = testFolder();
  writeFileSync(join(folder, "notes.txt"), "mine");
  const build = promisify(execFile)(process.execPath, [join(packageRoot, "scripts/docs/site.mjs"), "--out", folder]);
  await expect(build).rejects.toThrow("has files that the build would delete");
  expect(readdirSync(folder)).toEqual(["notes.txt"]);
});

function repositoryWith(readme: string): string {
  const root = testFolder();
  const empty = { "docs/README.md": "", "CONTRIBUTING.md": "", "CHANGELOG.md": "", "SECURITY.md": "" };
  for (const [name, text] of Object.entries({ ...empty, "README.md": readme, "examples/a.yaml": "kind: VLAN\n" })) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  return root;
}

test("a linked folder and its examples become pages, and code is not taken for a link", () => {
  const pages = collectPages(repositoryWith("[examples](examples/) `[a](b)`"));
  expect(pages.get("index.md")).toBe("[examples](/source/examples.md) `[a](b)`");
  expect(pages.get("source/examples.md")).toContain("(/source/examples/a-yaml.md)");
  expect(pages.get("source/examples/a-yaml.md")).toContain("kind: VLAN");
});

test("a dead link is named with its page", () => {
  expect(() => collectPages(repositoryWith("[gone](docs/gone.md)"))).toThrow("README.md: docs/gone.md");
});

test("the lock file of the site's tools is complete, and names no registry", () => {
  const lock = JSON.parse(read(packageRoot, "scripts/docs/package-lock.json"));
  expect(inspectLock(lock).findings).toEqual([]);
});
