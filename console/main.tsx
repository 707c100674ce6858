import { QueryClientProvider } from "@tanstack/react-query";
import { createRoot } from "react-dom/client";
import { BrowserRouter } from "react-router";
import { queryClient } from "./api/queries.ts";
import { RequireSession } from "./pages/identity/require-session.tsx";
import { Pages } from "./routes.tsx";

createRoot(document.getElementById("root") ?? document.body).render(
  <QueryClientProvider client={queryClient}>
    <BrowserRouter basename="/console">
      <RequireSession>
        <Pages />
      </RequireSession>
    </BrowserRouter>
  </QueryClientProvider>,
);
