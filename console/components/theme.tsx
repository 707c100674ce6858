import { type ReactNode, useLayoutEffect, useState } from "react";

const KEY = "tenure-theme";

export function ThemeSelect(): ReactNode {
  const [theme, setTheme] = useState(() => localStorage.getItem(KEY) ?? "system");
  useLayoutEffect(() => {
    document.documentElement.dataset["theme"] = theme;
    localStorage.setItem(KEY, theme);
  }, [theme]);
  return (
    <select aria-label="Theme" value={theme} onChange={({ target }) => setTheme(target.value)}>
      <option value="system">System theme</option>
      <option value="light">Light</option>
      <option value="dark">Dark</option>
    </select>
  );
}
