import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { PAGES, ROOT, captures, problemsOf } from "./pages.ts";

/** `plan/p-...` is a workflow id. */
const SOURCE_PATH =
  /`((?:activities|analysis|hosts|api|bench|client|codec|console|contract|docs|examples|goal|graph|model|plan|providers|resources|runtime|scripts|server|services|simulator|test|worker|workflows)\/(?!p-)[a-z0-9./-]+)`/gu;

const prose = (text: string): string => text.replace(/^```.*?^```/gmsu, "");

function linksOf(page: string): readonly { readonly file: string; readonly anchor: string | undefined }[] {
  return captures(prose(PAGES.get(page) ?? ""), /\]\(((?!https?:)[^)\s]+)\)/gu).map((link) => {
    const [path = "", anchor] = link.split("#");
    return { file: path === "" ? page : join(dirname(page), path), anchor };
  });
}

function anchorsOf(page: string): readonly string[] {
  const headings = captures(prose(PAGES.get(page) ?? ""), /^#+ (.*)/gmu);
  return headings.map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/gu, "")
      .replaceAll(" ", "-"),
  );
}

test("every link leads to a file and heading that exist", () => {
  const broken = problemsOf((page) =>
    linksOf(page)
      .filter(({ file, anchor }) =>
        anchor === undefined ? !existsSync(join(ROOT, file)) : !anchorsOf(file).includes(anchor),
      )
      .map(({ file, anchor = "" }) => `${file}#${anchor}`),
  );
  expect(broken).toEqual([]);
});

test("every source path that a page names exists", () => {
  expect(problemsOf((_, text) => captures(text, SOURCE_PATH).filter((path) => !existsSync(join(ROOT, path))))).toEqual(
    [],
  );
});

test.each(["docs", "docs/development/design"])("the index of %s lists every page", (folder) => {
  const index = join(folder, "README.md");
  const listed = [index, ...linksOf(index).map(({ file }) => file)];
  expect([...PAGES.keys()].filter((page) => dirname(page) === folder && !listed.includes(page))).toEqual([]);
});
