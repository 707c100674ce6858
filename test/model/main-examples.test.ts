import { MAIN_EXAMPLES, testExamples } from "./example-suite.ts";

testExamples(MAIN_EXAMPLES);
