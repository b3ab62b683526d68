// Hooks that connect components to requests.
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { ApiError } from './request.ts';
import { identity } from './session.ts';

/** How often a page asks for changes of which no event tells. */
export const POLL_MILLIS = 5000;
const RETRY_MILLIS = 3000;

export interface Load<T> {
  /** The last answer. It stays while the next one loads, and if that fails. */
  readonly data: T | undefined;
  readonly error: unknown;
  readonly reload: () => void;
}

/**
 * Loads data, and again when `inputs` change, after a new login, and every `everyMillis` while the tab is visible.
 * A request that has not reached a working node is repeated. At most one request runs at a time.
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
  usePolling(load.reload, isTemporary(load.error) ? Math.min(RETRY_MILLIS, everyMillis ?? Infinity) : everyMillis);
  return { data: load.data, error: load.error, reload: load.reload };
}

const isTemporary = (error: unknown) => error != null && !(error instanceof ApiError && error.status < 500 && error.status !== 429);

/** Calls `reload` at an interval while the tab is visible, and when it becomes visible. Without an interval, does nothing. */
export function usePolling(reload: () => void, everyMillis: number | undefined): void {
  useEffect(() => {
    if (!everyMillis) return;
    const poll = () => document.hidden || reload();
    const timer = setInterval(poll, everyMillis);
    document.addEventListener('visibilitychange', poll);
    return () => {
      clearInterval(timer);
      document.removeEventListener('visibilitychange', poll);
    };
  }, [reload, everyMillis]);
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

/** Runs a change that the user asks for. A second click has no effect while the first one runs. A new login clears the error. */
export function useAction<A extends unknown[]>(action: (...parameters: A) => Promise<unknown>): Action<A> {
  const [state, setState] = useState<{ busy: boolean; error?: unknown }>({ busy: false });
  const running = useRef(false);
  useEffect(() => setState((now) => (now.error == null ? now : { busy: false })), [identity.value]);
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
  /** The number of pages that are loaded. */
  readonly pages: number;
}

/** Maximum number of rows that a list keeps in the browser. */
export const ROWS_MAX = 50_000;

/** Maximum number of pages that a reload reads again. */
const RELOADED_PAGES_MAX = 5;

type Loaded<T> = PageOf<T> & { readonly pages: number };

/**
 * Loads a list page by page. A reload reads the loaded pages again, so that the user keeps their place. It would cut
 * a long list, so `everyMillis` does not apply to one.
 */
export function usePages<T>(
  request: (cursor?: string) => Promise<PageOf<T>>,
  inputs: readonly unknown[],
  everyMillis?: number,
): Pages<T> {
  const list = useMemo(() => ({ last: undefined as Loaded<T> | undefined, continues: false, left: false }), inputs);
  // A search for something rare has many empty pages. It ends when nobody waits for it.
  useEffect(
    () => () => {
      list.left = true;
    },
    [list],
  );
  async function extend(before?: Loaded<T>): Promise<Loaded<T>> {
    let page = await request(before?.next ?? undefined);
    while (page.items.length === 0 && page.next !== null && !list.left) page = await request(page.next);
    return { items: [...(before?.items ?? []), ...page.items], next: page.next, pages: (before?.pages ?? 0) + 1 };
  }
  const { data, error, reload } = useLoad(async () => {
    const { last, continues } = list;
    const wanted = Math.min(last?.pages ?? 1, RELOADED_PAGES_MAX);
    let loaded = await extend(continues && last?.next ? last : undefined);
    while (loaded.next && loaded.pages < wanted && !list.left) loaded = await extend(loaded);
    if (continues) list.continues = false;
    return (list.last = loaded);
  }, [list]);
  const pages = data?.pages ?? 0;
  usePolling(reload, pages <= RELOADED_PAGES_MAX ? everyMillis : undefined);
  const more = useMemo(() => {
    if (!data?.next || data.items.length >= ROWS_MAX) return undefined;
    return () => {
      if (list.continues || list.last !== data) return;
      list.continues = true;
      reload();
    };
  }, [data]);
  return { data: data?.items, error, reload, more, pages };
}
