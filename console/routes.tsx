/** The address of each page. A page that needs the editor, the table or the date picker loads on demand. */
import { type ComponentType, type ReactNode, lazy } from "react";
import { Route, Routes } from "react-router";
import { Layout } from "./components/layout.tsx";
import { PageHeader } from "./components/page-header.tsx";
import { CompliancePage } from "./pages/compliance/compliance-page.tsx";
import { RulePage } from "./pages/compliance/rule-page.tsx";
import { AuditPage } from "./pages/identity/audit-page.tsx";
import { PoolPage } from "./pages/pools/pool-page.tsx";
import { PoolsPage } from "./pages/pools/pools-page.tsx";
import { SearchPage } from "./pages/queries/search-page.tsx";
import { DefinitionPage } from "./pages/services/definition-page.tsx";
import { DefinitionsPage } from "./pages/services/definitions-page.tsx";
import { OverviewPage } from "./pages/system/overview-page.tsx";
import { DevicePage } from "./pages/devices/device-page.tsx";
import { ChangePage } from "./pages/plans/change-page.tsx";
import { InboxPage, PlansPage } from "./pages/plans/plans-page.tsx";
import { SubmissionPage } from "./pages/changes/submission-page.tsx";
import { RevisionDiffPage } from "./pages/history/diff-page.tsx";
import { RevisionsPage } from "./pages/history/revisions-page.tsx";
import { EditServicePage, NewServicePage } from "./pages/services/form-pages.tsx";
import { ServicePage } from "./pages/services/service-page.tsx";
import { ServicesPage } from "./pages/services/services-page.tsx";

function onDemand(load: () => Promise<ComponentType>): ComponentType {
  return lazy(async () => ({ default: await load() }));
}

const AddDevicePage = onDemand(async () => (await import("./pages/devices/add/add-device-page.tsx")).AddDevicePage);
const CalendarPage = onDemand(async () => (await import("./pages/calendar/calendar-page.tsx")).CalendarPage);
const FreezePage = onDemand(async () => (await import("./pages/calendar/freeze-page.tsx")).FreezePage);
const DevicesPage = onDemand(async () => (await import("./pages/devices/devices-page.tsx")).DevicesPage);
const ProposePage = onDemand(async () => (await import("./pages/propose/propose-page.tsx")).ProposePage);
const RestorePage = onDemand(async () => (await import("./pages/propose/restore-page.tsx")).RestorePage);
const ReportsPage = onDemand(async () => (await import("./pages/history/reports-page.tsx")).ReportsPage);

export function Pages(): ReactNode {
  return (
    <Routes>
      <Route element={<Layout />}>
        <Route index element={<OverviewPage />} />
        <Route path="inbox" element={<InboxPage />} />
        <Route path="plans" element={<PlansPage />} />
        <Route path="plans/:name" element={<ChangePage />} />
        <Route path="plans/:name/plan" element={<ChangePage isOnePlan />} />
        <Route path="submissions/:name" element={<SubmissionPage />} />
        <Route path="devices" element={<DevicesPage />} />
        <Route path="devices/:name" element={<DevicePage />} />
        <Route path="devices/:name/restore/:version" element={<RestorePage />} />
        <Route path="propose" element={<ProposePage />} />
        <Route path="services" element={<ServicesPage />} />
        <Route path="services/new" element={<NewServicePage />} />
        <Route path="services/:name/edit" element={<EditServicePage />} />
        <Route path="services/:name" element={<ServicePage />} />
        <Route path="definitions" element={<DefinitionsPage />} />
        <Route path="definitions/:name" element={<DefinitionPage />} />
        <Route path="pools" element={<PoolsPage />} />
        <Route path="pools/:name" element={<PoolPage />} />
        <Route path="add-device" element={<AddDevicePage />} />
        <Route path="calendar" element={<CalendarPage />} />
        <Route path="calendar/freeze" element={<FreezePage />} />
        <Route path="search" element={<SearchPage />} />
        <Route path="compliance" element={<CompliancePage />} />
        <Route path="compliance/:name" element={<RulePage />} />
        <Route path="reports" element={<ReportsPage />} />
        <Route path="audit" element={<AuditPage />} />
        <Route path="revisions" element={<RevisionsPage />} />
        <Route path="revisions/diff" element={<RevisionDiffPage />} />
        <Route path="*" element={<PageHeader title="Page not found" />} />
      </Route>
    </Routes>
  );
}
