// The page of one workflow.
import { useState } from 'preact/hooks';
import { StartDialog } from '../instances/start.tsx';
import { PauseButton } from '../pauses/actions.tsx';
import type { Pause } from '../pauses/kinds.ts';
import { href } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Button } from '../ui/controls.tsx';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { Time } from '../ui/format.tsx';
import { Facts, Page } from '../ui/page.tsx';
import { Status } from '../ui/status.tsx';
import { Who } from '../ui/who.tsx';
import { Outline } from './outline.tsx';
import { Count, COUNTS, useSummaries, type Counted, type Summary } from './summaries.tsx';

export function WorkflowPage({ id }: { id: string }) {
  const load = useSummaries();
  const summary = load.data?.find((it) => it.workflow_id === id);
  return (
    <Page
      fill
      title={id}
      parent={{ title: 'Workflows', href: href(['workflows']) }}
      badges={summary?.pause && <Status of="paused" />}
      description={summary?.title !== id && summary?.title}
      actions={summary && <Actions of={summary} onChange={load.reload} />}
    >
      <Loaded from={load}>
        {() => (summary ? <Content of={summary} /> : <Empty title="The catalog has no such workflow" />)}
      </Loaded>
    </Page>
  );
}

function Actions({ of, onChange }: { of: Summary; onChange: () => void }) {
  const [starting, setStarting] = useState(false);
  const id = of.workflow_id;
  const exists = of.workflow_version !== undefined;
  const pauseButton = (paused: boolean) => (
    <PauseButton kind="workflow" name={id} paused={paused} onChange={onChange} />
  );
  return (
    <>
      <a class="button" href={href(['instances'], { workflow: id })}>
        All instances
      </a>
      <a class="button" href={href(['failures'], { workflow: id })}>
        Ends and failures
      </a>
      {exists && may('getItem') && (
        <a class="button" href={href(['rules', 'workflow', id])}>
          Source
        </a>
      )}
      {pauseButton(of.pause !== undefined)}
      {/* A key with a scope cannot read the pauses, so it gets both buttons. */}
      {!may('listPauses') && pauseButton(true)}
      {exists && may('runWorkflow') && (
        <Button kind="primary" icon="play" onClick={() => setStarting(true)}>
          Start
        </Button>
      )}
      {starting && <StartDialog workflow={id} onClose={() => setStarting(false)} />}
    </>
  );
}

function Content({ of }: { of: Summary }) {
  const counts = (Object.keys(COUNTS) as Counted[]).map((it) => [COUNTS[it], <Count of={of} counted={it} />] as const);
  return (
    <>
      <Facts across of={{ Version: of.workflow_version, ...Object.fromEntries(counts) }} />
      {of.pause && <Paused pause={of.pause} />}
      {of.workflow_version === undefined ? (
        <Empty title="This workflow was deleted">Its instances keep the version with which they started.</Empty>
      ) : (
        <Outline id={of.workflow_id} version={of.workflow_version} />
      )}
    </>
  );
}

function Paused({ pause }: { pause: Pause }) {
  return (
    <p class="callout warn">
      Paused by <Who of={pause.who} /> at <Time at={pause.paused_at} />
      {pause.reason ? `: ${pause.reason}` : '.'}
    </p>
  );
}
