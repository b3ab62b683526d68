// The filters of the list of instances. They are parameters of the URL, with the names of the API.
import { useState } from 'preact/hooks';
import { navigate, parameter, setParameters } from '../shell/router.ts';
import { Button, Choice, Field } from '../ui/controls.tsx';
import { formatTime, parseTime } from '../ui/format.tsx';

const STATUSES: Record<string, string> = {
  '': 'All',
  'pending,running,compensating': 'Open',
  completed: 'Completed',
  failed: 'Failed',
  compensated: 'Compensated',
  cancelled: 'Cancelled',
};
const TEXTS = {
  rule: 'Rule',
  message: 'Message id',
  error_code: 'Error code',
  waiting_for: 'Waits for signal',
  parent: 'Parent id',
};
const TIMES = { created_from: 'Created from', created_before: 'Created before' };
const FURTHER = Object.keys({ ...TEXTS, ...TIMES });
const ALL = ['status', 'workflow', 'business_key', ...FURTHER];

/** Returns the filters that are set. */
export function currentFilters(): Record<string, string> {
  return Object.fromEntries(ALL.filter(parameter).map((name) => [name, parameter(name)]));
}

/** Sets the text of an input only when its parameter changes, so that a live update keeps what the user is typing. */
function bound(name: string, show = (text: string) => text, read = (text: string) => text.trim()) {
  const text = show(parameter(name));
  return {
    ref: (input: HTMLInputElement | null) => {
      if (input && input.dataset.shown !== text) input.value = input.dataset.shown = text;
    },
    onChange: (event: { currentTarget: HTMLInputElement }) =>
      setParameters({ [name]: read(event.currentTarget.value) }),
  };
}

const showTime = (time: string) => time && formatTime(time).replace(' ', 'T');

export function Filters() {
  const [more, setMore] = useState(false);
  const further = more || FURTHER.some(parameter);
  const status = parameter('status');
  return (
    <>
      <div class="row">
        <Choice
          label="Status"
          options={{ ...STATUSES, [status]: STATUSES[status] ?? status }}
          value={status}
          onChange={(chosen) => setParameters({ status: chosen })}
        />
        <input aria-label="Workflow" placeholder="Workflow" list="workflows" {...bound('workflow')} />
        <input aria-label="Business key" placeholder="Business key" {...bound('business_key')} />
        {!further && (
          <Button kind="quiet" icon="plus" onClick={() => setMore(true)}>
            More filters
          </Button>
        )}
        {ALL.some(parameter) && (
          <Button
            kind="quiet"
            icon="cross"
            onClick={() => setParameters(Object.fromEntries(ALL.map((it) => [it, ''])))}
          >
            Clear
          </Button>
        )}
      </div>
      {further && <FurtherFilters />}
    </>
  );
}

function FurtherFilters() {
  return (
    <div class="filters">
      {Object.entries(TEXTS).map(([name, label]) => (
        <Field key={name} label={label}>
          <input {...bound(name)} />
        </Field>
      ))}
      {Object.entries(TIMES).map(([name, label]) => (
        <Field key={name} label={label}>
          <input type="datetime-local" step={1} {...bound(name, showTime, parseTime)} />
        </Field>
      ))}
      <Field label="Go to instance id">
        <input onChange={(event) => navigate(['instances', event.currentTarget.value.trim()])} />
      </Field>
    </div>
  );
}
