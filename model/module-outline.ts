/**
 * The top-level facts of a YANG text, from one scan that builds no statement tree and never fails on a mistake. This is
 * what selecting modules out of a vendor's folder needs.
 */
export interface ModuleOutline {
  readonly name: string;
  /** The newest one. */
  readonly revision: string | undefined;
  /** The semantic version of an OpenConfig or vendor extension. */
  readonly version: string | undefined;
  /** Set for a submodule. */
  readonly belongsTo: string | undefined;
  /** Imports and includes. */
  readonly dependencies: readonly { readonly name: string; readonly revision: string | undefined }[];
  readonly features: readonly string[];
  /** Whether it can add data nodes, itself or through a submodule. */
  readonly hasData: boolean;
  readonly hasDeviations: boolean;
}

interface Statement {
  readonly keyword: string;
  readonly argument: string;
  revisionDate?: string;
}

const TOKEN =
  /\/\/[^\n]*|\/\*[^]*?(?:\*\/|$)|"[^"\\]*(?:\\[^][^"\\]*)*"?|'[^']*'?|[{};]|(?:[^\s{};"/]+|(?<=:)\/\/|\/(?![/*]))+/g;
const DATA_KEYWORDS = [
  "container",
  "list",
  "leaf",
  "leaf-list",
  "choice",
  "anydata",
  "anyxml",
  "uses",
  "augment",
  "include",
];

/** Undefined if the text is neither a module nor a submodule. */
export function outlineModule(text: string): ModuleOutline | undefined {
  const [root, ...statements] = topStatements(text);
  if (root?.keyword !== "module" && root?.keyword !== "submodule") return undefined;
  const named = (...keywords: string[]): Statement[] => statements.filter(({ keyword }) => keywords.includes(keyword));
  return {
    name: root.argument,
    revision: named("revision")
      .map(({ argument }) => argument)
      .sort()
      .at(-1),
    version: statements.find(({ keyword }) => /:(openconfig|module)-version$/u.test(keyword))?.argument,
    belongsTo: named("belongs-to")[0]?.argument,
    dependencies: named("import", "include").map((each) => ({ name: each.argument, revision: each.revisionDate })),
    features: named("feature").map(({ argument }) => argument),
    hasData: named(...DATA_KEYWORDS).length > 0,
    hasDeviations: named("deviation").length > 0,
  };
}

/** The root statement, followed by its children. */
function topStatements(text: string): Statement[] {
  const statements: Statement[] = [];
  let words: string[] = [];
  let depth = 0;
  for (const [token] of text.matchAll(TOKEN)) {
    if (token === "}") depth -= 1;
    else if (token === "{" || token === ";") {
      if (depth <= 2) addStatement(statements, words, depth);
      words = [];
      if (token === "{") depth += 1;
    } else if (depth <= 2 && !/^(\/[/*]|\+$)/u.test(token)) words.push(token);
  }
  return statements;
}

function addStatement(statements: Statement[], [keyword = "", ...parts]: readonly string[], depth: number): void {
  const argument = parts.map((part) => (/^["']/u.test(part) ? part.slice(1, -1) : part)).join("");
  const parent = statements.at(-1);
  if (depth < 2) statements.push({ keyword, argument });
  else if (keyword === "revision-date" && parent !== undefined) parent.revisionDate = argument;
}
