// Who is logged in, and which operations their roles allow.
import { computed, signal, type Signal } from '@preact/signals';
import { addressIn, DEFAULT_NAMESPACE, namespace, placeOf } from './namespace.ts';
import { ApiError, sendWith, url, type Method, type Operation, type RequestOptions, type Schema } from './request.ts';

interface LoginState {
  logged_in: boolean;
  method?: 'key' | 'sso' | 'certificate' | 'none';
  methods: ('key' | 'sso')[];
  name?: string;
  /** Proves that a request with the cookie of the login comes from the console. */
  token?: string;
  sso_name?: string;
  /** Why single sign-on has failed. */
  error?: string;
}

const RETRY_MILLIS = 2000;

export const login = signal<LoginState | undefined>(undefined);
/** Stays when a login expires, so that the page keeps its drafts. */
export const identity = signal<Schema<'Identity'> | undefined>(undefined);
/** Why the state of the login is unknown. */
export const sessionError = signal<unknown>(undefined);
/** The namespaces that the user may use. */
export const namespaces = signal<readonly Schema<'Namespace'>[]>([]);
/** Whether the user is logged in, but may not use the namespace of this tab. */
export const namespaceRefused = signal(false);
export const loginNeeded = computed(() => login.value?.logged_in === false || namespaceRefused.value);
export const showsNamespaces = computed(
  () => namespace !== DEFAULT_NAMESPACE || namespaces.value.some((it) => it.name !== DEFAULT_NAMESPACE),
);
/** Whether the user lacks the right to read data. The node then sends `[hidden]` in its place. */
export const dataHidden = computed(() => identity.value?.scope?.hide_data === true);

const user = computed(() => identity.value?.client);

/** Returns a signal for data that outlives a page, but that the next user of this tab must not see. */
export function signalOfUser<T>(initial: T): Signal<T> {
  const data = signal(initial);
  user.subscribe(() => (data.value = initial));
  return data;
}

let restoring: Promise<void> | undefined;

/** Returns whether the user's roles allow an operation, as its `x-roles` say. */
export function may(operation: Operation): boolean {
  return identity.value?.operations.includes(operation) ?? false;
}

/** Sends a request to the namespace of this tab, with the login of the user. Throws an `ApiError` if it is refused. */
export function send(method: Method, path: string, options: RequestOptions = {}): Promise<unknown> {
  return sendToCluster(method, path, { ...options, headers: { ...options.headers, Namespace: namespace } });
}

/** Logins and the list of namespaces belong to no namespace. */
function sendToCluster(method: Method, path: string, options: RequestOptions = {}): Promise<unknown> {
  return sendWith(login.peek()?.token, method, path, options);
}

export async function loadNamespaces(): Promise<void> {
  try {
    const answer = (await sendToCluster('get', '/api/v1/namespaces')) as { namespaces: Schema<'Namespace'>[] };
    namespaces.value = answer.namespaces;
  } catch (error) {
    // During an upgrade, a proxy can pass the request to a node that has no namespaces.
    if (!(error instanceof ApiError && error.status === 404)) throw error;
  }
}

/** Loads the roles of the user in the namespace of this tab. A user who has none in `default` goes to another one. */
async function enterNamespace(): Promise<void> {
  await loadNamespaces();
  const names = namespaces.peek().map((it) => it.name);
  const [first = DEFAULT_NAMESPACE] = names;
  if (namespace === first || names.includes(namespace)) {
    identity.value = (await send('get', '/api/v1/identity')) as Schema<'Identity'>;
    namespaceRefused.value = false;
  } else if (namespace === DEFAULT_NAMESPACE && !identity.peek()) {
    location.replace(addressIn(first, placeOf(location.hash)));
  } else {
    namespaceRefused.value = true;
  }
}

async function accept(answer: unknown): Promise<void> {
  const state = answer as LoginState;
  const changed = !identity.peek() || namespaceRefused.peek() || state.token !== login.peek()?.token;
  login.value = state;
  if (!state.logged_in) namespaceRefused.value = false;
  else if (changed) await enterNamespace();
  sessionError.value = undefined;
}

/** Asks the node about the login of this browser. */
export function restoreSession(): Promise<void> {
  restoring ??= sendToCluster('get', '/login')
    .then(accept)
    .catch((error: unknown) => {
      sessionError.value = error;
      if (!identity.peek()) setTimeout(() => void restoreSession(), RETRY_MILLIS);
    })
    .finally(() => (restoring = undefined));
  return restoring;
}

export async function logIn(key: string): Promise<void> {
  const answer = await sendToCluster('post', '/login', { body: { key } });
  // The form is gone once the key is accepted, so it cannot show a later error.
  await accept(answer).catch(restoreSession);
}

export function singleSignOnUrl(): string {
  return url(`/sso?return=${encodeURIComponent(location.hash.length > 1000 ? '' : location.hash)}`);
}

export async function logOut(): Promise<void> {
  await sendToCluster('post', '/logout');
  identity.value = undefined;
  await restoreSession();
}
