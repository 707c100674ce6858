export { cutOutcomes, cutText } from "../contract/cut-outcomes.ts";
