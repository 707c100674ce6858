import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import type { DeviceDetail } from "../../../contract/api/devices/views.ts";
import type { ConfigurationQuery } from "../../../contract/api/history/requests.ts";
import { ApiError, api } from "../../api/request.ts";
import { ConfigurationText, type Format, useFormat } from "../../components/configuration-text.tsx";
import { Loaded } from "../../components/feedback.tsx";
import { RevisionLink } from "../../components/links.tsx";
import { Card } from "../../components/page-header.tsx";
import { desiredRevision } from "./device-status.tsx";

export function DesiredConfiguration({ device }: { readonly device: DeviceDetail }): ReactNode {
  const [as, formatChoice] = useFormat(device);
  const revision = desiredRevision(device);
  const query = useQuery({
    queryKey: ["desired configuration", device.id, revision, as],
    queryFn: () => desiredText(device.id, revision, as),
    refetchOnWindowFocus: false,
  });
  return (
    <Card title="Desired configuration" tools={formatChoice}>
      {revision !== undefined && (
        <p className="about">
          <span>
            As of <RevisionLink revision={revision} />.
          </span>
        </p>
      )}
      <Loaded query={query}>
        {(text) => <ConfigurationText text={text} format={as} name={`${device.name}-desired-${revision}`} />}
      </Loaded>
    </Card>
  );
}

/** As for a version, `text` is the vendor's own if the device has one. Otherwise the server refuses `cli`. */
async function desiredText(device: string, revision: number | undefined, format: Format): Promise<string> {
  const read = (as: ConfigurationQuery["as"]): Promise<string> =>
    api.text("GET /v1/devices/:device/config", { params: { device }, query: { as, revision } });
  if (format !== "text") return read(format);
  return read("cli").catch((error: unknown) => {
    if (error instanceof ApiError && error.status === 400) return read("tree");
    throw error;
  });
}
