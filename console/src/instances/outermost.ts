// Finds the instance around an element, a round, a block or a child workflow. Only the outermost one can be repaired.
import { api } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { isPart, type Instance } from './model.ts';

const POLL_MILLIS = 3000;

export interface Outermost {
  readonly instance: Instance;
  /** The steps that lead from it to the inner instance, such as `each[3].money`. */
  readonly places: readonly string[];
}

async function outermostOf(inner: Instance): Promise<Outermost> {
  const places: string[] = [];
  let instance = inner;
  while (instance.parent_instance_id) {
    // The `parent_task` of a child already names the element around it.
    if (instance === inner || !isPart(instance)) places.unshift(instance.parent_task ?? '');
    instance = await api('get', '/api/v1/instances/{id}', { path: { id: instance.parent_instance_id } });
  }
  return { instance, places };
}

/** Returns undefined until the instance is loaded, and if the user may not read it. */
export function useOutermost(inner: Instance, wanted: boolean): (Outermost & { reload: () => void }) | undefined {
  const loads = wanted && !!inner.parent_instance_id;
  const request = async () => (loads ? outermostOf(inner) : undefined);
  const { data, reload } = useLoad(request, [inner.workflow_instance_id, loads], loads ? POLL_MILLIS : undefined);
  if (!inner.parent_instance_id) return { instance: inner, places: [], reload };
  return data && { ...data, reload };
}
