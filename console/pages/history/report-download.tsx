/** Saves the report of `tenure changes --since`. */
import { useMutation } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { api } from "../../api/request.ts";
import { download } from "../../components/download.ts";
import { Failure } from "../../components/feedback.tsx";
import { FilterField, FilterForm } from "../../components/filter-form.tsx";
import { orUndefined } from "../../components/url-state.ts";

const FORMATS = { html: "HTML", csv: "CSV" };

export function ReportDownload(): ReactNode {
  const [since, setSince] = useState("-30d");
  const [until, setUntil] = useState("");
  const [format, setFormat] = useState("html");
  const { mutate, error } = useMutation({
    mutationFn: async () => {
      const as = format === "csv" ? "csv" : "html";
      const query = { since, until: orUndefined(until.trim()), as } as const;
      download(`changes.${as}`, await api.text("GET /v1/change-report/file", { query }));
    },
  });
  return (
    <>
      <FilterForm label="Change report" action="Download change report" onSubmit={mutate}>
        <FilterField
          label="Since"
          placeholder="-30d, or a date"
          value={since}
          onChange={setSince}
          error={null}
          required
        />
        <FilterField label="Until" placeholder="now" value={until} onChange={setUntil} error={null} />
        <FilterField label="Format" options={FORMATS} value={format} onChange={setFormat} error={null} />
      </FilterForm>
      <Failure error={error} />
    </>
  );
}
