// The one WebSocket of a tab. It is open while a page follows events, and resumes after a lost connection.
import { signal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { api, url, type Schema } from './api.ts';
import { parseJson } from './json.ts';
import { namespace } from './namespace.ts';
import { queryText } from './query.ts';
import { identity, login, may } from './session.ts';

export type Frame = Schema<'StreamFrame'>;
export type EventFilter = Schema<'StreamFilter'>;

interface Subscription {
  readonly filter: EventFilter;
  readonly receive: (frame: Frame) => void;
  cursor?: string;
}

const RETRY_MILLIS_MIN = 500;
const RETRY_MILLIS_MAX = 10_000;

/** Whether the connection was lost, so that pages may be out of date. */
export const interrupted = signal(false);

const subscriptions = new Map<string, Subscription>();
let socket: WebSocket | undefined;
let connecting = false;
let retryMillis = RETRY_MILLIS_MIN;
let lastId = 0;

function send(request: Schema<'StreamRequest'>): void {
  if (socket?.readyState === WebSocket.OPEN) socket.send(JSON.stringify(request));
}

function request(id: string, { filter, cursor }: Subscription): void {
  send({ op: 'subscribe', id, filter, from: cursor ?? 'now' });
}

function receive(message: MessageEvent<string>): void {
  const frame = parseJson(message.data) as Frame;
  const subscription = subscriptions.get(frame.id ?? '');
  if (!subscription) return;
  subscription.cursor = frame.cursor ?? frame.to ?? subscription.cursor;
  subscription.receive(frame);
}

function connectLater(): void {
  socket = undefined;
  interrupted.value = subscriptions.size > 0;
  setTimeout(() => {
    connecting = false;
    void connect();
  }, retryMillis);
  retryMillis = Math.min(retryMillis * 2, RETRY_MILLIS_MAX);
}

async function connect(): Promise<void> {
  if (connecting || subscriptions.size === 0) return;
  connecting = true;
  try {
    // A refused WebSocket does not tell why. This request shows the login if the session has expired.
    if (interrupted.peek()) await api('get', '/api/v1/identity');
    const query = queryText({ namespace, ticket: login.peek()?.token });
    socket = new WebSocket(url(`/api/v1/stream${query}`).replace(/^http/, 'ws'));
  } catch {
    connectLater();
    return;
  }
  socket.onmessage = receive;
  socket.onclose = connectLater;
  socket.onopen = () => {
    retryMillis = RETRY_MILLIS_MIN;
    interrupted.value = false;
    subscriptions.forEach((subscription, id) => request(id, subscription));
  };
}

/** Passes on the frames `subscribed`, `event`, `gap` and `error`. With the filter null, nothing is followed. */
export function useEvents(filter: EventFilter | null, onFrame: (frame: Frame) => void): void {
  const latest = useRef(onFrame);
  latest.current = onFrame;
  useEffect(() => {
    if (!filter || !may('openStream')) return;
    const id = `s${++lastId}`;
    const subscription = { filter, receive: (frame: Frame) => latest.current(frame) };
    subscriptions.set(id, subscription);
    request(id, subscription);
    void connect();
    return () => {
      subscriptions.delete(id);
      send({ op: 'unsubscribe', id });
    };
  }, [JSON.stringify(filter), identity.value]);
}

/** Calls `reload` after matching events, but at most once in `pauseMillis`, however many events arrive. */
export function useReloadOnEvents(filter: EventFilter | null, reload: () => void, pauseMillis = 1000): void {
  const latest = useRef(reload);
  latest.current = reload;
  const timer = useRef<number | undefined>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  useEvents(filter, () => {
    timer.current ??= setTimeout(() => {
      timer.current = undefined;
      latest.current();
    }, pauseMillis);
  });
}
