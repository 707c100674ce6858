/** Loads the devices of test cases. Cases share most of their modules and bases, so each is read once. */
import type { Diagnostic } from "../../../../model/diagnostic.ts";
import type { Session } from "../../session.ts";
import type { OfflineDevice } from "../compile-offline.ts";
import { loadProfile } from "../profile-file.ts";
import type { SchemaOptions } from "../schema-options.ts";
import { type SavedFeatures, loadSchema } from "../schema.ts";
import { readBase } from "../services/read-base.ts";
import type { TestDevice } from "./test-file.ts";

export interface LoadedDevice extends OfflineDevice {
  readonly name: string;
  /** About its base. */
  readonly warnings: readonly Diagnostic[];
}

export type DeviceLoader = (device: TestDevice) => Promise<LoadedDevice>;

export function deviceLoader(session: Session): DeviceLoader {
  const schemaOf = cached((given: readonly [SchemaOptions, SavedFeatures]) => loadSchema(session, ...given));
  const profileOf = cached(loadProfile);
  const baseOf = cached(async ({ schema, base, profile: name }: Pick<TestDevice, "schema" | "base" | "profile">) => {
    const profile = name === undefined ? undefined : await profileOf(name);
    return { profile, ...(await readBase((features) => schemaOf([schema, features]), { base }, profile)) };
  });
  return async ({ name, metadata, ...files }) => ({ name, metadata, ...(await baseOf(files)) });
}

function cached<Key, Value>(load: (key: Key) => Value): (key: Key) => Value {
  const values = new Map<string, Value>();
  return (key) => {
    const text = JSON.stringify(key);
    const value = values.get(text) ?? load(key);
    values.set(text, value);
    return value;
  };
}
