import { OTHER_EXAMPLES, testExamples } from "./example-suite.ts";

testExamples(OTHER_EXAMPLES);
