/** The files that an earlier discovery wrote to a directory, as far as the server has their services. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { type WrittenService, servicesIn } from "../../../services/discovery/shared-services.ts";
import { DOCUMENT_NAME, listFiles } from "../../list-files.ts";
import { readTextFileSync } from "../../text-file.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

interface AdoptedFiles {
  readonly shared: readonly WrittenService[];
  /** Whether the server has all services of this file of the directory. */
  readonly isAdopted: (path: string) => boolean;
}

export async function adoptedFiles(directory: string | undefined, services: readonly string[]): Promise<AdoptedFiles> {
  if (directory === undefined || services.length === 0) return { shared: [], isAdopted: () => false };
  const names = new Set(services);
  const exists = ({ service }: WrittenService): boolean => names.has(service);
  const folder = join(directory, "shared");
  const paths = existsSync(folder) ? await listFiles(folder, DOCUMENT_NAME, "follow") : [];
  return {
    shared: paths.flatMap(readServices).filter(exists),
    isAdopted: (path) => {
      const written = readServices(join(directory, path));
      return written.length > 0 && written.every(exists);
    },
  };
}

function readServices(path: string): readonly WrittenService[] {
  return existsSync(path) ? servicesIn(path, readTextFileSync(path, INPUT_LIMITS.serviceFiles).text) : [];
}
