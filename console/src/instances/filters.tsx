// The filters of the list of instances. They are parameters of the URL, with the names of the API.
import { useState } from 'preact/hooks';
import type { Schema } from '../shell/api.ts';
import { parameter, route, setParameters } from '../shell/router.ts';
import { Button, Choice, Field } from '../ui/controls.tsx';
import { EndReasonFilter } from '../ui/end-reason.tsx';
import { bound, ClearFilters, FilterFields, parametersOf } from '../ui/filters.tsx';

const FLAGS = { needs_attention: 'Needs attention', paused: 'Paused', stranded_effects: 'Effects left behind' };
const STATUSES: Record<string, string> = {
  '': 'All',
  'pending,running,compensating': 'Open',
  completed: 'Completed',
  failed: 'Failed',
  compensated: 'Compensated',
  cancelled: 'Cancelled',
};
const TEXTS = {
  business_key: 'Business key',
  rule: 'Rule',
  message: 'Message id',
  error_code: 'Error code',
  failed_step: 'Failed step',
  error_kind: 'Kind of error',
  waiting_for: 'Waits for signal',
  parent: 'Parent id',
};
const TIMES = {
  created_from: 'Created from',
  created_before: 'Created before',
  ended_from: 'Ended from',
  ended_before: 'Ended before',
};
const FURTHER = Object.keys({ ...TEXTS, ...TIMES });
const SINGLE = ['search', 'status', 'workflow', 'end_reason', ...FURTHER];

const labels = () => route.value.query.getAll('label').filter(Boolean);
const isSet = (flag: string) => parameter(flag) === 'true';

/** Returns the filters that are set. */
export function currentFilters(): Schema<'BulkFilter'> {
  return {
    ...parametersOf(SINGLE),
    ...(labels().length > 0 && { label: labels() }),
    ...(isSet('needs_attention') && { needs_attention: true }),
    ...(isSet('paused') && { paused: true }),
    ...(isSet('stranded_effects') && { stranded_effects: true }),
  };
}

export function Filters() {
  const [more, setMore] = useState(false);
  const status = parameter('status');
  return (
    <>
      <div class="row">
        <input
          class="search-box"
          type="search"
          aria-label="Search"
          placeholder="Search for an id, or the beginning of a business key or label"
          maxLength={512}
          {...bound('search')}
        />
        <input aria-label="Workflow" placeholder="Workflow" list="workflows" {...bound('workflow')} />
        <EndReasonFilter />
      </div>
      <div class="row">
        <Choice
          label="Status"
          options={{ ...STATUSES, [status]: STATUSES[status] ?? status }}
          value={status}
          onChange={(chosen) => setParameters({ status: chosen })}
        />
        {Object.entries(FLAGS).map(([flag, label]) => (
          <label key={flag} class="row">
            <input
              type="checkbox"
              checked={isSet(flag)}
              onChange={() => setParameters({ [flag]: !isSet(flag) || '' })}
            />
            {label}
          </label>
        ))}
        <ChosenLabels />
        {!more && (
          <Button kind="quiet" icon="plus" onClick={() => setMore(true)}>
            More filters
          </Button>
        )}
        <ClearFilters names={[...SINGLE, 'label', ...Object.keys(FLAGS)]} />
      </div>
      {more ? <FurtherFilters /> : FURTHER.some(parameter) && <SetFilters />}
    </>
  );
}

function ChosenLabels() {
  const remove = (label: string) => setParameters({ label: labels().filter((it) => it !== label) });
  return (
    <>
      {labels().map((label) => (
        <Button key={label} icon="cross" label={`Remove the filter ${label}`} onClick={() => remove(label)}>
          {label}
        </Button>
      ))}
    </>
  );
}

/** Only the filters that a link has set, so that the list stays in view. */
function SetFilters() {
  const set = (labels: Record<string, string>) => Object.fromEntries(Object.entries(labels).filter(([it]) => parameter(it)));
  return (
    <div class="filters">
      <FilterFields texts={set(TEXTS)} times={set(TIMES)} />
    </div>
  );
}

function FurtherFilters() {
  function addLabel({ currentTarget: input }: { currentTarget: HTMLInputElement }): void {
    setParameters({ label: [...new Set([...labels(), input.value.trim()])] });
    input.value = '';
  }
  return (
    <div class="filters">
      <Field label="Label">
        <input placeholder="name:value" onChange={addLabel} />
      </Field>
      <FilterFields texts={TEXTS} times={TIMES} />
    </div>
  );
}
