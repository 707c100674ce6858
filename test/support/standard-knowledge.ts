import { knowledgeDocument } from "../../graph/documents/device-knowledge.ts";
import { emptyMemory } from "../../plan/device/device-memory.ts";
import { standardProfile } from "../../plan/device/profile/standard-profile.ts";

/** The document that the `profile` of a plan section names, for a NETCONF device without quirks. */
export const STANDARD_KNOWLEDGE = knowledgeDocument(standardProfile("netconf"), emptyMemory);
