// Two lint rules that oxlint lacks. `.oxlintrc.json` says where they apply.
const rule = (messages) => ({
  create: (context) =>
    Object.fromEntries(
      Object.entries(messages).map(([selector, message]) => [selector, (node) => context.report({ node, message })]),
    ),
});

const CURRENT_DATE =
  "The current date differs from run to run. Take it as an argument: pure folders must replay identically.";

export default {
  meta: { name: "tenure" },
  rules: {
    "named-exports": rule({
      ExportAllDeclaration: "Name what you export; `export *` hides the public surface.",
      ExportDefaultDeclaration: "Use a named export.",
    }),
    "no-current-date": rule({
      "NewExpression[callee.name='Date'][arguments.length=0]": CURRENT_DATE,
      "CallExpression[callee.name='Date']": CURRENT_DATE,
    }),
  },
};
