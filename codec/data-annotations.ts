/** Classifies annotations (RFC 7952) and plain XML attributes. Both are matched by local name. */

export interface DeactivationMark {
  readonly name: string;
  readonly value: string;
}

export interface AnnotationRules {
  /** Annotations that are dropped without a warning. */
  readonly ignoredAnnotations?: readonly string[];
  /** In addition to the common ones. */
  readonly deactivationMarks?: readonly DeactivationMark[];
}

/** Recognised without a profile: reading a deactivated node as active is never safe. */
const COMMON_MARKS: readonly DeactivationMark[] = [
  { name: "inactive", value: "inactive" },
  { name: "inactive", value: "true" },
  { name: "inactive", value: "1" },
  { name: "active", value: "false" },
  { name: "active", value: "0" },
];

export function classifyAnnotation(
  { ignoredAnnotations = [], deactivationMarks = [] }: AnnotationRules,
  { name, value }: DeactivationMark,
): "deactivates" | "harmless" | "unknown" {
  const matches = (mark: DeactivationMark): boolean => mark.name === name && mark.value === value.trim();
  if (COMMON_MARKS.some(matches) || deactivationMarks.some(matches)) return "deactivates";
  return ignoredAnnotations.includes(name) ? "harmless" : "unknown";
}
