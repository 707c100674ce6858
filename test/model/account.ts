/** Tenure's account on a central server. A simulated device reads `password` once for each login. */
import { USER } from "../support/pipeline-world.ts";

export class Account {
  readonly name = USER.name;
  /** Since the last rotation. */
  rejections = 0;
  #isRotated = false;

  get password(): string {
    if (!this.#isRotated) return USER.password;
    this.rejections += 1;
    return "a password that Tenure lacks";
  }

  rotate(): void {
    this.#isRotated = true;
    this.rejections = 0;
  }

  restore(): void {
    this.#isRotated = false;
  }
}
