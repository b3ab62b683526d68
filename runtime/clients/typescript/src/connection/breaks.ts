const BREAKS = 3;
const MILLIS = 60_000;

/** Notices that the streams to a coordinator keep breaking after their Welcome. */
export class Breaks {
  #times: number[] = [];
  #frequentUntil = 0;

  /** True from the third break within a minute, until a minute has passed without one. */
  areFrequent(time: number): boolean {
    return time < this.#frequentUntil;
  }

  add(time: number): void {
    this.#times = [...this.#times, time].filter((each) => time - each <= MILLIS).slice(-BREAKS);
    if (this.areFrequent(time) || this.#times.length === BREAKS) this.#frequentUntil = time + MILLIS;
  }
}

export function breaksWarning(address: string, reason: string): string {
  return (
    `The stream to the coordinator at ${address} keeps breaking: ${reason}. Probably a proxy limits the size or the ` +
    "duration of a request (nginx: set client_max_body_size 0), or the network is unstable. " +
    "The worker keeps reconnecting, and does not log each break"
  );
}
