import { useMutation } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { download } from "./download.ts";
import { Failure } from "./feedback.tsx";

const FORMATS = ["csv", "html"] as const;
type Format = (typeof FORMATS)[number];

interface DownloadsProps {
  /** Of the file, without the extension. */
  readonly name: string;
  readonly load: (as: Format) => Promise<string>;
}

export function ReportDownloads({ name, load }: DownloadsProps): ReactNode {
  const { mutate, error, isPending } = useMutation({
    mutationFn: async (as: Format) => download(`${name}.${as}`, await load(as)),
  });
  return (
    <>
      {FORMATS.map((as) => (
        <button key={as} type="button" aria-disabled={isPending} onClick={() => isPending || mutate(as)}>
          Download {as.toUpperCase()}
        </button>
      ))}
      <Failure error={error} />
    </>
  );
}
