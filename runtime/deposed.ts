/** The exit code of a server process that has lost its claim. `tenure up` and `tenure worker` start it again. */
export const DEPOSED_EXIT_CODE = 75;
