import { QueryClientProvider } from "@tanstack/react-query";
import { createRoot } from "react-dom/client";
import { BrowserRouter, Route, Routes } from "react-router";
import { queryClient } from "./api/queries.ts";
import { Layout } from "./components/layout.tsx";
import { PageHeader } from "./components/page-header.tsx";
import { DevicePage } from "./pages/device/device-page.tsx";
import { DevicesPage } from "./pages/device/devices-page.tsx";
import { PlanPage } from "./pages/plan/plan-page.tsx";
import { InboxPage, PlansPage } from "./pages/plan/plans-page.tsx";
import { SubmissionPage } from "./pages/plan/submission-page.tsx";
import { RevisionDiffPage } from "./pages/revision/diff-page.tsx";
import { RevisionsPage } from "./pages/revision/revisions-page.tsx";
import { ServicePage } from "./pages/service/service-page.tsx";
import { ServicesPage } from "./pages/service/services-page.tsx";
import { RequireSession } from "./session/require-session.tsx";

createRoot(document.getElementById("root") ?? document.body).render(
  <QueryClientProvider client={queryClient}>
    <BrowserRouter basename="/console">
      <RequireSession>
        <Routes>
          <Route element={<Layout />}>
            <Route index element={<InboxPage />} />
            <Route path="plans" element={<PlansPage />} />
            <Route path="plans/:name" element={<PlanPage />} />
            <Route path="submissions/:name" element={<SubmissionPage />} />
            <Route path="devices" element={<DevicesPage />} />
            <Route path="devices/:name" element={<DevicePage />} />
            <Route path="services" element={<ServicesPage />} />
            <Route path="services/:name" element={<ServicePage />} />
            <Route path="revisions" element={<RevisionsPage />} />
            <Route path="revisions/diff" element={<RevisionDiffPage />} />
            <Route path="*" element={<PageHeader title="Page not found" />} />
          </Route>
        </Routes>
      </RequireSession>
    </BrowserRouter>
  </QueryClientProvider>,
);
