// Collects the pages of the site by following links from the README.
//
// The repository has no public address to link to, so a linked source file or folder becomes a page too.
import { existsSync, readFileSync, readdirSync, statSync } from "node:fs";
import { basename, dirname, extname, join } from "node:path";
import { SetupError } from "../lib/setup.mjs";

const FIRST_PAGES = ["README.md", "docs/README.md", "CONTRIBUTING.md", "CHANGELOG.md", "SECURITY.md"];

/** Code is matched first, so that link syntax inside it stays as it is. */
const CODE_OR_LINK = /^ *(?<fence>`{3,}).*?^ *\k<fence>$|`[^`\n]*`|(?<=\]\()(?<link>[^)\s]+)(?=\))/gmsu;

const LANGUAGES = new Set(["json", "mjs", "py", "sh", "ts", "tsx", "xml", "yaml", "yml"]);
const NOT_SEARCHED = "---\nsearch: false\naside: false\n---\n\n";

const isImage = (path) => /\.(?:png|svg|gif)$/u.test(path);
const isFolder = (root, path) => statSync(join(root, path)).isDirectory();

/** Returns the content of each file of the site by its name. Throws a SetupError that lists the dead links. */
export function collectPages(root) {
  const files = new Map();
  const deadLinks = [];
  // A Set also iterates over the entries that are added meanwhile.
  const paths = new Set(FIRST_PAGES);
  for (const path of paths) {
    if (isImage(path)) {
      files.set(path, readFileSync(join(root, path)));
      continue;
    }
    const page = replaceLinks(markdownOf(root, path), (link) => {
      const [relative, anchor] = link.split("#");
      const target = resolveTarget(root, join(dirname(path), relative));
      if (target === undefined) {
        deadLinks.push(`${path}: ${link}`);
        return link;
      }
      paths.add(target);
      return anchor === undefined ? `/${siteName(target)}` : `/${siteName(target)}#${anchor}`;
    });
    files.set(siteName(path), page);
  }
  if (deadLinks.length > 0) throw new SetupError(`Dead links:\n${deadLinks.join("\n")}`);
  return files;
}

/** Replaces each link to another file of the repository. */
function replaceLinks(markdown, replace) {
  return markdown.replace(CODE_OR_LINK, (text, _fence, link) => {
    const isLocal = link !== undefined && !/^(?:[a-z]+:|#)/u.test(link);
    return isLocal ? replace(link) : text;
  });
}

/** As on a Git host, a folder with a README stands for that README. */
function resolveTarget(root, path) {
  if (path.startsWith("..") || !existsSync(join(root, path))) return undefined;
  const readme = join(path, "README.md");
  if (existsSync(join(root, readme))) return readme;
  return path.replace(/\/$/u, "");
}

function siteName(path) {
  if (isImage(path)) return path;
  if (path.endsWith(".md")) return path.replace(/README\.md$/u, "index.md");
  // VitePress skips hidden files, and takes a name such as `a.json` for a download.
  return `source/${path.replaceAll(".", "-")}.md`;
}

function markdownOf(root, path) {
  if (isFolder(root, path)) return folderPage(root, path);
  const text = readFileSync(join(root, path), "utf8");
  return path.endsWith(".md") ? text : sourcePage(path, text);
}

function sourcePage(path, text) {
  const extension = extname(path).slice(1);
  const language = LANGUAGES.has(extension) ? extension : "text";
  const fence = "`".repeat(8);
  return `${NOT_SEARCHED}# ${path}\n\n${fence}${language}\n${text.trimEnd()}\n${fence}\n`;
}

/** Only examples and schemas are linked in turn. Otherwise one link would pull in a whole source tree. */
function folderPage(root, path) {
  const isLinked = /^(?:examples|docs)\b/u.test(path);
  const names = readdirSync(join(root, path)).sort();
  const items = names.map((name) => (isLinked ? `- [\`${name}\`](${basename(path)}/${name})` : `- \`${name}\``));
  return `${NOT_SEARCHED}# ${path}/\n\n${items.join("\n")}\n`;
}
