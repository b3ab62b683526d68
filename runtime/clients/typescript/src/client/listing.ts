/** One page of a list. `next` is the cursor of the following page, or null after the last one. */
export interface Page<T> {
  items: T[];
  next: string | null;
}

/** A list for `for await`. It requests each page when it needs it. */
export class Listing<T> implements AsyncIterable<T> {
  /** Reads the page at a cursor, or the first one. */
  readonly page: (cursor?: string) => Promise<Page<T>>;

  constructor(page: (cursor?: string) => Promise<Page<T>>) {
    this.page = page;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<T, void> {
    let cursor: string | undefined;
    do {
      const { items, next } = await this.page(cursor);
      yield* items;
      cursor = next ?? undefined;
    } while (cursor !== undefined);
  }

  /** Reads all pages. */
  async toArray(): Promise<T[]> {
    const all: T[] = [];
    for await (const item of this) all.push(item);
    return all;
  }
}
