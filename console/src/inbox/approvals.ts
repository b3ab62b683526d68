// Finds the approvals that the user may answer.
import { api, ApiError, type Schema } from '../shell/api.ts';
import { stringify } from '../shell/json.ts';
import { dataHidden, identity, signalOfUser } from '../shell/session.ts';

export interface Approval {
  /** Names this opening of the wait: `INSTANCE/WAIT`, as in its URL. */
  readonly key: string;
  readonly instance: Schema<'Instance'>;
  /** The input and the state of the whole instance, also if the wait is in one of its loops or blocks. */
  readonly input: unknown;
  readonly state: unknown;
  /** The element of the list, if the wait is in a `foreach`. */
  readonly element: unknown;
  readonly wait: Schema<'AwaitedSignal'>;
  /** The names of the signals that end the wait. */
  readonly signals: readonly string[];
}

export interface Approvals {
  readonly approvals: readonly Approval[];
  /** Whether all waiting instances were searched. */
  readonly complete: boolean;
}

const PAGE_MAX = 1000;

/** The number of approvals that the last search has found, and whether there may be more. */
export const approvalCount = signalOfUser<{ found: number; more: boolean } | undefined>(undefined);

function mayAnswer({ roles, allow_signal = [], separate_from }: Schema<'AwaitedSignal'>): boolean {
  const own = identity.value?.roles ?? [];
  const passes = (needed: readonly string[]) =>
    needed.length > 0 && own.some((role) => role === 'admin' || needed.includes(role));
  const fits = roles.length > 0 ? passes(roles) : separate_from !== undefined;
  // The engine compares senders in any letter case.
  const client = identity.value?.client.toLowerCase();
  return fits && allow_signal.every(passes) && !separate_from?.some((name) => name.toLowerCase() === client);
}

function approvalsOf(instance: Schema<'Instance'>): Approval[] {
  const waits = instance.awaited_signals?.filter(mayAnswer) ?? [];
  const steps = Map.groupBy(waits, (it) =>
    [instance.workflow_instance_id, it.wait_id ?? `${it.task_definition_id}-${Date.parse(it.since)}`].join('/'),
  );
  const inPart = 'parent_input' in instance;
  const data = {
    input: inPart ? instance.parent_input : instance.input,
    state: inPart ? instance.parent_state : instance.state,
    element: inPart && !dataHidden.value && stringify(instance.input) !== '{}' ? instance.input : undefined,
  };
  return [...steps].flatMap(([key, all]) =>
    all.slice(0, 1).map((wait) => ({ key, instance, ...data, wait, signals: all.map((it) => it.name) })),
  );
}

async function approvalsIn(id: string): Promise<Approval[]> {
  try {
    return approvalsOf(await api('get', '/api/v1/instances/{id}', { path: { id }, verbatim: true }));
  } catch (error) {
    if (error instanceof ApiError && error.status < 500) return [];
    throw error;
  }
}

/** Searches the newest instances that wait for an approval, and the `linked` one. Returns the oldest approval first. */
export async function loadApprovals(instancesMax: number, linked?: string): Promise<Approvals> {
  const approvals: Approval[] = [];
  const limit = Math.min(instancesMax, PAGE_MAX);
  let cursor: string | undefined;
  for (let searched = 0; searched === 0 || (cursor && searched < instancesMax); searched += limit) {
    const query = { approvals: true, with_state: true, limit, cursor };
    const page = await api('get', '/api/v1/instances', { query, verbatim: true });
    approvals.push(...page.instances.flatMap(approvalsOf));
    cursor = page.next ?? undefined;
  }
  approvalCount.value = { found: approvals.length, more: Boolean(cursor) };
  if (cursor && linked && !approvals.some((it) => it.instance.workflow_instance_id === linked)) {
    approvals.push(...(await approvalsIn(linked)));
  }
  return { approvals: approvals.sort((a, b) => a.wait.since.localeCompare(b.wait.since)), complete: !cursor };
}
