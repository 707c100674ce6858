import { compareNames } from "../../../plan/review/device-ranges.ts";
import { useRoute } from "../../api/queries.ts";

interface DeviceChoices {
  /** Selectors such as `site=ams`. */
  readonly labels: readonly string[];
  readonly names: readonly string[];
}

export function useDeviceChoices(): DeviceChoices {
  const devices = useRoute("GET /v1/devices", {}).data ?? [];
  const pairs = devices.flatMap(({ labels = {} }) => Object.entries(labels)).filter(([, value]) => value !== "");
  return {
    labels: [...new Set(pairs.map((pair) => pair.join("=")))].sort(compareNames),
    names: devices.map(({ name }) => name).sort(compareNames),
  };
}
