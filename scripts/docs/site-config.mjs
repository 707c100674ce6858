// The VitePress configuration of the site.
import { slug } from "github-slugger";

/** These mark blocks that tests read. The highlighter does not know them. */
const OWN_LANGUAGES = new Set(["change", "patterns", "session", "tenure"]);

/** `contents` is docs/README.md with the site's links. `base` is the path at which the site is served. */
export function siteConfig({ contents, base }) {
  return {
    title: "Tenure",
    description: "Network configuration as desired state, changed through approved plans",
    lang: "en",
    base,
    // Without an icon, browsers request /favicon.ico.
    head: [["link", { rel: "icon", href: "data:," }]],
    // The manual names addresses of a local server. collectPages has checked the links to files.
    ignoreDeadLinks: "localhostLinks",
    markdown: { anchor: { slugify: (heading) => slug(heading) }, attrs: { disable: true }, config: renderLikeGitHub },
    // The search index is one large chunk.
    vite: { build: { chunkSizeWarningLimit: 5000 } },
    themeConfig: {
      nav: [{ text: "Manual", link: "/docs/" }],
      sidebar: sidebarOf(contents),
      search: { provider: "local", options: { detailedView: true } },
      outline: [2, 3],
    },
  };
}

/** Each `##` section is a group. A table row or list item that starts with a link is an entry. */
function sidebarOf(contents) {
  const [, ...sections] = contents.split(/^## /mu);
  return sections.map((section) => {
    const [heading] = section.split("\n");
    const entries = [...section.matchAll(/^[|-] \[(?<text>.+?)\]\((?<link>.+?)\)/gmu)];
    return { text: heading, collapsed: false, items: entries.map(({ groups }) => ({ ...groups })) };
  });
}

function renderLikeGitHub(markdown) {
  // `:100:` is part of a route target, not an emoji.
  markdown.disable("emoji");
  const { highlight } = markdown.options;
  markdown.options.highlight = (code, language, ...rest) =>
    highlight(code, OWN_LANGUAGES.has(language) ? "text" : language, ...rest);
  // Without v-pre, Vue would evaluate `{{ }}` in a code span.
  const renderCode = markdown.renderer.rules.code_inline;
  markdown.renderer.rules.code_inline = (tokens, index, ...rest) => {
    tokens[index].attrSet("v-pre", "");
    return renderCode(tokens, index, ...rest);
  };
}
