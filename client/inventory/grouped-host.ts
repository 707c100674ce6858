/** What Ansible and Nornir hosts have in common: groups, variables, and `tenure_*` variables for settings. */
import { GROUP_LABEL } from "../../contract/api/protocol.ts";
import { LABEL_KEY, LABEL_VALUE, VARIABLE_NAME } from "../../model/device-metadata.ts";
import { type Host, SETTINGS, USUAL_LABELS } from "./host.ts";
import { type InventoryFilter, isTemplate } from "../../model/inventory/secret-filter.ts";
import { isSecretName } from "../../model/inventory/secret-patterns.ts";
import { type Vars, definedOf, mapOf, scalarText } from "../../model/inventory/variables.ts";

export interface GroupedHost extends Pick<Host, "source" | "name" | "settings"> {
  readonly groups: readonly string[];
  readonly platform: string | undefined;
  readonly vars: Vars;
  /** The tool's own settings, with its passwords. Not imported. */
  readonly connection: Vars;
}

export function hostOf(
  { source, name, groups, platform, vars, connection, ...host }: GroupedHost,
  filter: InventoryFilter,
): Host {
  const { skip } = filter;
  const valid = (pattern: RegExp, key: string): boolean => {
    if (!pattern.test(key)) skip("invalid name", key);
    return pattern.test(key);
  };
  for (const key of Object.keys(connection).filter(isSecretName)) skip("secret", key);
  const own = Object.entries(vars).filter(([key]) => !key.startsWith("tenure_") && valid(VARIABLE_NAME, key));
  const all = { ...vars, ...connection };
  const variables = filter.clean(Object.fromEntries(own), all);
  const usual = [
    ["platform", platform] as const,
    ...USUAL_LABELS.map((key) => [key, scalarText(variables[key])] as const),
  ];
  const given = Object.entries(filter.clean(mapOf(vars["tenure_labels"]), all));
  const isLabel = (key: string, value: string): boolean => {
    const isValid = LABEL_VALUE.test(value) && !isTemplate(value);
    if (!isValid) skip("invalid label value", key);
    return isValid;
  };
  const labels = [
    ...groups.map((group) => [GROUP_LABEL + group, "true"] as const).filter(([key]) => valid(LABEL_KEY, key)),
    ...usual.filter(([key, value]) => value !== undefined && isLabel(key, value)),
    ...given.map(([key, value]) => [key, scalarText(value)] as const),
  ];
  const settings = SETTINGS.map((key) => {
    const text = scalarText(vars[`tenure_${key}`]) ?? host.settings[key];
    return [key, text && substituted(text, { ...variables, inventory_hostname: name })] as const;
  });
  const open = settings.find(([, text = ""]) => isTemplate(text) || text.includes("$ANSIBLE_VAULT"))?.[0];
  const problem = open && `its ${open} is a Jinja expression or encrypted; set tenure_${open}`;
  return {
    source,
    name,
    variables,
    labels: definedOf(Object.fromEntries(labels)),
    settings: Object.fromEntries(settings),
    problem,
  };
}

/** No setting is longer, and substitution multiplies lengths. */
const MAX_SETTING_LENGTH = 1_000;

/** Only `{{ NAME }}`. */
function substituted(text: string, vars: Vars): string {
  let length = text.length;
  return text.replace(/\{\{\s*(\w+)\s*\}\}/gu, (found, name: string) => {
    const value = Object.hasOwn(vars, name) ? (scalarText(vars[name]) ?? found) : found;
    length += value.length;
    return length > MAX_SETTING_LENGTH ? found : value;
  });
}
