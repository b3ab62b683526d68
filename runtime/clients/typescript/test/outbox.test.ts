// Tests how reports pass broken streams, with a clock that the test advances.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Connection } from "#internal/connection/connection";
import { Outbox } from "#internal/connection/outbox";
import type { Report, WorkerMessage } from "#internal/connection/protocol";

/** The path to a leader. Like nginx, it breaks a stream after a number of bytes. */
class Path {
  time = 0;
  readonly stored: Report[] = [];
  /** The batches that are on their way. */
  sent: { id: number; reports: Report[] }[] = [];
  leader = this.connection();
  readonly outbox = new Outbox(
    () => this.leader,
    () => this.time,
  );
  #bytes = 0;

  connection(): Connection {
    const send = (message: WorkerMessage) => "reports" in message && this.sent.push(message.reports);
    return { address: "proxy:9090", heardAt: this.time, welcomedAt: this.time, send } as unknown as Connection;
  }

  add(...sizes: number[]): void {
    for (const size of sizes) {
      this.outbox.add(0, { task: Buffer.alloc(16), attempt: 1, log: undefined, completed: Buffer.alloc(size) });
    }
    this.outbox.send();
  }

  advance(millis: number): void {
    this.leader.heardAt = this.time += millis;
    this.outbox.send();
  }

  cut(): void {
    this.outbox.broken(this.leader);
    this.sent = [];
    this.#bytes = 0;
    this.leader.welcomedAt = this.time;
    this.outbox.send();
  }

  deliverAll(streamBytesMax = Infinity): void {
    while (!this.outbox.isEmpty) {
      assert.ok(this.time < 60_000);
      this.advance(50);
      const batch = this.sent.shift();
      for (const { completed } of batch?.reports ?? []) this.#bytes += completed?.length ?? 0;
      if (this.#bytes > streamBytesMax) this.cut();
      else if (batch) {
        this.stored.push(...batch.reports);
        this.outbox.acknowledged(batch.id, true);
      }
    }
  }

  get counts(): number[] {
    return this.sent.map(({ reports }) => reports.length);
  }

  get outcomes(): (number | string | undefined)[] {
    return this.stored.map(({ completed, failed }) => completed?.length ?? failed?.code);
  }
}

test("a lost batch is split, its parts follow each other, and full speed returns", () => {
  const path = new Path();
  path.add(10, 10, 10, 10);
  path.add(10, 10);

  path.cut();

  assert.deepEqual(path.counts, [2]);
  path.deliverAll();
  path.add(10, 10, 10, 10);
  path.add(10);
  assert.deepEqual([path.stored.length, path.counts], [6, [4, 1]]);
});

test("many lost batches of one report are joined", () => {
  const path = new Path();
  for (let count = 0; count < 100; count++) path.add(10);

  path.cut();

  assert.deepEqual(path.counts, [50]);
});

test("reports that each fit into a stream all pass", () => {
  const path = new Path();
  const sizes = Array.from({ length: 30 }, (_, at) => (at % 2 ? 900_000 : 100_000));

  path.add(...sizes);
  path.deliverAll(1 << 20);

  assert.deepEqual(path.outcomes.toSorted(), sizes.toSorted());
});

test("reports that cannot pass fail with the cause, and the others complete", () => {
  const path = new Path();

  path.add(700_000, 600_000, 10, 800_000, 200_000, 500_000);
  path.deliverAll(300_000);

  assert.deepEqual(path.outcomes.toSorted(), [10, 200_000, ...Array<string>(4).fill("result_too_large")]);
  const failure = path.stored.find(({ failed }) => failed)?.failed;
  assert.match(failure?.message ?? "", /report of \d{6} bytes .* proxy .*client_max_body_size 0/);
  assert.equal(failure?.retryable, false);
  assert.ok(path.time < 10_000);
});

test("small reports pass while a large one is tested", () => {
  const path = new Path();
  path.add(500_000);
  path.cut();
  path.cut();

  path.add(10);

  assert.equal(path.sent[0]?.reports[0]?.completed?.length, 10);
});

for (const millis of [50, 400, 900, 1900, 2100, 4500]) {
  test(`a network that breaks every ${millis} ms fails no report`, () => {
    const path = new Path();
    path.add(500_000);

    for (let cuts = 0; cuts < 12; cuts++) {
      for (let waited = 0; waited < millis; waited += 50) path.advance(50);
      path.cut();
    }

    path.deliverAll();
    assert.deepEqual(path.outcomes, [500_000]);
  });
}

test("changes of the leader fail no report", () => {
  const path = new Path();
  path.add(500_000);

  for (let cuts = 0; cuts < 12; cuts++) {
    path.cut();
    path.leader = path.connection();
    path.advance(50);
  }

  path.deliverAll();
  assert.deepEqual(new Set(path.outcomes), new Set([500_000]));
});
