// A workflow does not know the ids of its waits, so its links name a step: `#/inbox/INSTANCE/STEP?show.NAME=VALUE`.
import { stringify } from '../shell/json.ts';
import type { Route } from '../shell/router.ts';
import type { Approval } from './approvals.ts';

/** The number of a round or element, as in `claims[3]`. */
const LOOP = /\[\d+]/;

function shows({ wait }: Approval, parameter: string, text: string): boolean {
  return Object.entries(wait.show ?? {}).some(
    ([name, value]) => parameter === `show.${name}` && text === (typeof value === 'string' ? value : stringify(value)),
  );
}

/** Returns the approvals that have the instance, the step and the values of a link, and the one that it identifies. */
export function resolveLink(approvals: readonly Approval[], { path, query }: Route): { fitting: number; exact?: Approval } {
  const [, id, step] = path;
  const values = [...query].filter(([name]) => name.startsWith('show.'));
  const isPart = ({ instance }: Approval) => 'parent_input' in instance && instance.parent_instance_id === id;
  const fitting = approvals.filter(
    (it) =>
      path.length === 3 &&
      (it.instance.workflow_instance_id === id || isPart(it)) &&
      (it.wait.task_definition_id === step || it.wait.task_definition_id.endsWith(`].${step}`)) &&
      values.every(([name, text]) => shows(it, name, text)),
  );
  // Without values, the link for one round would also open the next one.
  const vague = values.length === 0 && fitting.some((it) => isPart(it) && LOOP.test(it.instance.parent_task ?? ''));
  return { fitting: fitting.length, exact: fitting.length === 1 && !vague ? fitting[0] : undefined };
}
