// Hooks that connect components to requests.
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { identity } from './session.ts';

export interface Load<T> {
  /** The last answer. It stays while the next one loads, and if that fails. */
  readonly data: T | undefined;
  readonly error: unknown;
  readonly reload: () => void;
}

/**
 * Loads data, and again when `inputs` change, after a new login, and every `everyMillis` while the tab is visible.
 * At most one request runs at a time.
 */
export function useLoad<T>(request: () => Promise<T>, inputs: readonly unknown[], everyMillis?: number): Load<T> {
  const [, redraw] = useState({});
  const latest = useRef(request);
  latest.current = request;
  const load = useMemo(
    () =>
      new Loader(
        () => latest.current(),
        () => redraw({}),
      ),
    inputs,
  );
  useEffect(() => load.stop, [load]);
  useEffect(load.reload, [load, identity.value]);
  useEffect(() => {
    if (!everyMillis) return;
    const timer = setInterval(() => document.hidden || load.reload(), everyMillis);
    return () => clearInterval(timer);
  }, [load, everyMillis]);
  return { data: load.data, error: load.error, reload: load.reload };
}

class Loader<T> {
  data: T | undefined;
  error: unknown;
  private running = false;
  private wanted = false;
  private stopped = false;

  constructor(
    private readonly request: () => Promise<T>,
    private readonly changed: () => void,
  ) {}

  readonly reload = (): void => {
    this.wanted = true;
    if (!this.running) void this.run();
  };

  readonly stop = (): void => {
    this.stopped = true;
  };

  private async run(): Promise<void> {
    this.running = true;
    while (this.wanted && !this.stopped) {
      this.wanted = false;
      try {
        this.data = await this.request();
        this.error = undefined;
      } catch (error) {
        this.error = error;
      }
      if (!this.stopped) this.changed();
    }
    this.running = false;
  }
}

export interface Action<A extends unknown[]> {
  readonly run: (...parameters: A) => void;
  readonly busy: boolean;
  readonly error: unknown;
}

/** Runs a change that the user asks for. A second click has no effect while the first one runs. */
export function useAction<A extends unknown[]>(action: (...parameters: A) => Promise<unknown>): Action<A> {
  const [state, setState] = useState<{ busy: boolean; error?: unknown }>({ busy: false });
  const running = useRef(false);
  async function run(...parameters: A): Promise<void> {
    if (running.current) return;
    running.current = true;
    setState({ busy: true });
    try {
      await action(...parameters);
      setState({ busy: false });
    } catch (error) {
      setState({ busy: false, error });
    }
    running.current = false;
  }
  return { run: (...parameters) => void run(...parameters), busy: state.busy, error: state.error };
}

export interface PageOf<T> {
  readonly items: readonly T[];
  readonly next: string | null;
}

export interface Pages<T> extends Load<readonly T[]> {
  /** Loads the next page; undefined after the last one. */
  readonly more: (() => void) | undefined;
}

/** Maximum number of rows that a list keeps in the browser. */
export const ROWS_MAX = 50_000;

/** Loads a list page by page. `reload` starts again with the first page. */
export function usePages<T>(request: (cursor?: string) => Promise<PageOf<T>>, inputs: readonly unknown[]): Pages<T> {
  const list = useMemo(() => ({ continued: undefined as PageOf<T> | undefined, left: false }), inputs);
  // A search for something rare has many empty pages. It ends when nobody waits for it.
  useEffect(
    () => () => {
      list.left = true;
    },
    [list],
  );
  const load = useLoad(async () => {
    const before = list.continued;
    list.continued = undefined;
    let page = await request(before?.next ?? undefined);
    while (page.items.length === 0 && page.next !== null && !list.left) page = await request(page.next);
    return { items: [...(before?.items ?? []), ...page.items], next: page.next };
  }, [list]);
  const { data, error } = load;
  const more = useMemo(() => {
    if (!data?.next || data.items.length >= ROWS_MAX) return undefined;
    let asked = false;
    return () => {
      if (asked) return;
      asked = true;
      list.continued = data;
      load.reload();
    };
  }, [data]);
  return { data: data?.items, error, reload: load.reload, more };
}
