/** `tenure device restore` in the browser. */
import { type ReactNode, useEffect, useState } from "react";
import { Link, useParams } from "react-router";
import type { DeviceDetail } from "../../../contract/api/devices/views.ts";
import { useRoute } from "../../api/queries.ts";
import { api, url } from "../../api/request.ts";
import { Loaded } from "../../components/feedback.tsx";
import { Card, PageHeader } from "../../components/page-header.tsx";
import type { RequestDetails } from "../changes/request-fields.tsx";
import { useRoleOn } from "../identity/session.ts";
import { useCheckedRequest } from "./checked-request.ts";
import { PermissionFields } from "./permission-fields.tsx";
import { Problems, problemsOf } from "./problems.tsx";
import { ChangesCard, CheckRow, SubmitCard } from "./request-cards.tsx";

export function RestorePage(): ReactNode {
  const { name = "", version = "" } = useParams();
  const query = useRoute("GET /v1/devices/:device", { params: { device: name } });
  const isOwn = useRoleOn("operator");
  if (!/^[1-9]\d{0,14}$/u.test(version)) return <PageHeader title="Page not found" />;
  return (
    <>
      <PageHeader
        title={`Restore version ${version} of ${name}`}
        about="Nothing is sent to the device until the change is approved."
      >
        <Link className="button" to={url`/devices/${name}?view=versions`}>
          All versions
        </Link>
      </PageHeader>
      <Loaded query={query}>
        {(device) =>
          isOwn(device) ? (
            <Restore device={device} version={Number(version)} />
          ) : (
            <p className="notice busy">You need the operator role on this device to restore a version.</p>
          )
        }
      </Loaded>
    </>
  );
}

function Restore({ device, version }: { readonly device: DeviceDetail; readonly version: number }): ReactNode {
  const [details, setDetails] = useState<RequestDetails>({});
  const request = useCheckedRequest({ device: device.id, version }, (subject, options) =>
    api.call("POST /v1/devices/:device/restore", {
      params: { device: subject.device },
      body: { ...options, version: subject.version },
    }),
  );
  useEffect(() => request.check(), []);
  return (
    <>
      <Card title="Version">
        <div className="stack padded">
          <p>
            The whole configuration returns to{" "}
            <Link to={url`/devices/${device.name}?view=running&version=${version}`}>version {version}</Link>, which also
            becomes the desired configuration. Later changes and drift are undone.
          </p>
          <Problems title="Errors" problems={problemsOf(request.checkError)} />
          <PermissionFields request={request} names={["managementPath", "unmatchedLines"]} />
          <CheckRow request={request} />
        </div>
      </Card>
      <ChangesCard request={request} unchanged="Restoring this version changes nothing." />
      <SubmitCard request={request} details={details} onChange={setDetails} />
    </>
  );
}
