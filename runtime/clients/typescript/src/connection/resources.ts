import { availableParallelism, hostname } from "node:os";
import { now } from "../threads.js";
import type { Resources } from "./protocol.js";

const INTERVAL_MILLIS = 1000;

/** Measures the CPU use of the process, at most once a second. */
export class ResourceSampler {
  /** Of the thread that runs the tasks. Only that thread can measure it. */
  heap = { limit: 0, used: 0 };
  readonly #cores = availableParallelism();
  readonly #hostName = hostname();
  #sampledAt = now();
  #cpuMicros = cpuMicros();
  #millicores = 0;

  sample(): Resources {
    const time = now();
    if (time - this.#sampledAt >= INTERVAL_MILLIS) {
      const micros = cpuMicros();
      // One microsecond of CPU time in each millisecond is a thousandth of a core.
      this.#millicores = Math.round((micros - this.#cpuMicros) / (time - this.#sampledAt));
      this.#sampledAt = time;
      this.#cpuMicros = micros;
    }
    const { limit, used } = this.heap;
    return {
      cores: this.#cores,
      cpuUsedMillicores: this.#millicores,
      memoryLimitBytes: limit,
      memoryUsedBytes: used,
      hostName: this.#hostName,
    };
  }
}

function cpuMicros(): number {
  const { user, system } = process.cpuUsage();
  return user + system;
}
