// The columns with the ended instances of each workflow.
import { instancesOf } from '../counts/charts.tsx';
import { SERIES_MAX, useCounts } from '../counts/period.tsx';
import { href } from '../shell/router.ts';
import { formatCount } from '../ui/format.tsx';
import type { Column } from '../ui/table.tsx';
import type { Summary } from './summaries.tsx';

const ENDS = [
  { status: 'completed', title: 'Completed', width: 98 },
  { status: 'failed', title: 'Failed', width: 80 },
  { status: 'compensated', title: 'Compensated', width: 116 },
];

export function useEndColumns(): Column<Summary>[] {
  const counts = useCounts('ends', { limit: SERIES_MAX }).data;
  return ENDS.map(({ status, title, width }) => ({
    title,
    width,
    right: true,
    cell: ({ workflow_id: workflow }) => {
      if (!counts) return null;
      const count = counts.series.find((it) => it.workflow_id === workflow && it.status === status)?.count;
      if (!count) return <span class="muted">0</span>;
      const link = status === 'completed' ? instancesOf({ workflow, status })(counts.since) : href(['failures'], { workflow });
      return (
        <a href={link} aria-label={`${title} of ${workflow}: ${formatCount(count)}`}>
          {formatCount(count)}
        </a>
      );
    },
  }));
}
