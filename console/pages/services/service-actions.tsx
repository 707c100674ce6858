import type { ReactNode } from "react";
import { Link } from "react-router";
import type { ServiceDetail } from "../../../contract/api/services/views.ts";
import { api, url } from "../../api/request.ts";
import { RequestButton } from "../changes/request-button.tsx";
import { useRoleOnAll } from "../identity/session.ts";

export function ServiceActions({ service }: { readonly service: ServiceDetail }): ReactNode {
  const { name, definition, targets, repairable, outdated = [] } = service;
  if (!useRoleOnAll("operator", targets)) return null;
  return (
    <>
      {definition.name !== "Native" && (
        <Link className="button primary" to={url`/services/${name}/edit`}>
          Edit
        </Link>
      )}
      {(repairable === true || outdated.some(({ remedy }) => remedy === "refresh")) && (
        <RequestButton
          label={repairable === true ? "Restore its values" : "Refresh"}
          about="Undoes the changes that have overridden this service, and uses its present inputs."
          send={(options) =>
            api.call("POST /v1/service-refreshes", { body: { ...options, mode: "plan", services: [name] } })
          }
        />
      )}
      <RequestButton
        label="Remove"
        about="Removes the service. The plan shows which configuration is deleted with it."
        send={(options) =>
          api.call("POST /v1/services/:service/removal", {
            params: { service: name },
            body: { ...options, mode: "plan" },
          })
        }
      />
    </>
  );
}
