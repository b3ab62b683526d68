import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { Schema } from '../shell/api.ts';
import { href, parameter, setParameters } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Button, Choice, Tabs } from '../ui/controls.tsx';
import { Empty, Hidden, Problem } from '../ui/feedback.tsx';
import { Time } from '../ui/format.tsx';
import { Page } from '../ui/page.tsx';
import { Badge } from '../ui/status.tsx';
import { Difference } from '../versions/difference.tsx';
import { REASON_LENGTH_MAX, useApprovalRequired } from '../versions/reviews.tsx';
import { DeleteButton } from './delete.tsx';
import type { Check, Draft } from './draft.ts';
import { useEdit, type Subject } from './edit.ts';
import { Editor } from './editor.tsx';
import { FileChoice } from './file.tsx';
import { DecisionGrid, hasGrid } from './grid.tsx';
import { folderOf, KINDS } from './kinds.ts';
import { Matches } from './matches.tsx';
import { Playground } from './playground.tsx';
import { OpenProposals } from './proposed.tsx';
import { DraftReplay } from './replay.tsx';
import type { Conflict } from './save.ts';
import { WindowLookup } from './window.tsx';

type Item = Schema<'Item'>;

interface ItemProps extends Subject {
  /** Why `stored` could not be read again, for example because the item is deleted. */
  loadError?: unknown;
  title?: string;
  /** The text with which the draft is compared. Default: that of `stored`. */
  before?: string;
  /** Notices above the editor. */
  children?: ComponentChildren;
}

export function ItemPage({ loadError, title, before, children, ...subject }: ItemProps) {
  const { kind, stored } = subject;
  const { draft, conflict, check, store, change, discard, leaveTo, reason, setReason } = useEdit(subject);
  const editable = may('applyCatalog') && folderOf(stored?.origin ?? '') === undefined;
  const proposes = useApprovalRequired(editable);
  const ready = Boolean(check.result?.changes?.length) && !store.busy;
  const actions = editable && (
    <>
      {stored && <DeleteButton item={stored} onDeleted={leaveTo} />}
      {stored && draft && <Button onClick={discard}>Discard changes</Button>}
      {draft && (
        <input
          aria-label="Reason for the change"
          placeholder="Reason for the change (optional)"
          size={32}
          maxLength={REASON_LENGTH_MAX}
          value={reason}
          onInput={(event) => setReason(event.currentTarget.value)}
        />
      )}
      <Button kind="primary" disabled={!ready} onClick={() => store.run()}>
        {proposes ? 'Propose' : 'Save'}
      </Button>
    </>
  );
  const parent = { title: KINDS[kind].title, href: href(['rules'], { kind: kind === 'rule' ? '' : kind }) };
  return (
    <Page
      title={title ?? stored?.id ?? `New ${kind}`}
      parent={parent}
      badges={stored && <Origin item={stored} />}
      description={proposes && 'A change takes effect only after a second person has approved it.'}
      actions={actions}
      fill
    >
      {children}
      <Problem error={store.error ?? check.error ?? (draft ? undefined : loadError)} />
      {stored && may('listProposals') && <OpenProposals kind={kind} id={stored.id} />}
      {conflict && <ConflictNotice conflict={conflict} ready={ready} onReplace={() => store.run(conflict)} />}
      <div class="workbench">
        <Source stored={stored} draft={draft} check={check.result} proposes={proposes} onChange={editable ? change : undefined} />
        <Tools stored={stored} draft={draft} check={check.result} before={before ?? stored?.source} />
      </div>
    </Page>
  );
}

function Origin({ item }: { item: Item }) {
  const folder = folderOf(item.origin);
  return (
    <>
      <span class="muted">
        version {item.version}, <Time at={item.updated_at} />
      </span>
      {folder !== undefined && <Badge tone="warn">Read-only: change it in the watched folder {folder}</Badge>}
    </>
  );
}

function ConflictNotice({ conflict, ready, onReplace }: { conflict: Conflict; ready: boolean; onReplace: () => void }) {
  const { kind, id, before, current, who = 'Somebody else' } = conflict;
  const did = current ? `has saved version ${current.version} of` : 'has deleted';
  return (
    <div class="callout warn stack conflict" role="alert">
      <div class="row spread">
        <p>
          <strong>Not saved.</strong> {`${who} ${did} ${kind} ${id}.`} Your text is still in the editor.
          {current && ' This is their change:'}
        </p>
        <Button disabled={!ready} onClick={onReplace}>
          {current ? 'Replace their version' : 'Create it again'}
        </Button>
      </div>
      {current && <Difference label="Their change" before={before?.source ?? ''} after={current.source ?? ''} />}
    </div>
  );
}

interface PartProps {
  stored: Item | undefined;
  draft: Draft | undefined;
  check: Check | undefined;
}

function Source(props: PartProps & { proposes: boolean; onChange: ((draft: Draft) => void) | undefined }) {
  const { stored, draft, check, proposes, onChange } = props;
  const [chosen, choose] = useState<Draft['format']>('json');
  if (stored && stored.source === undefined) {
    return (
      <Empty title="This item is too large for the editor">It has more than 1 MiB. Change it with distric apply.</Empty>
    );
  }
  // A draft cannot change between the grid and the text.
  const format = draft?.format ?? (hasGrid(stored) ? chosen : 'distric');
  const text = draft?.rules ?? stored?.source ?? '';
  const write = onChange && ((rules: string) => onChange({ rules, format: 'distric' }));
  const views = { json: 'Grid', distric: 'Text' };
  return (
    <div class="card source">
      {hasGrid(stored) && (
        <div class="card-head">
          <Choice label="View" options={draft ? { [format]: views[format] } : views} value={format} onChange={choose} />
        </div>
      )}
      {write && format === 'distric' && <FileChoice text={text} onChange={write} />}
      {stored && format === 'json' ? (
        <DecisionGrid stored={stored} draft={draft} onChange={onChange} />
      ) : (
        <Editor text={text} diagnostics={draft ? check?.diagnostics : []} onChange={write} />
      )}
      {draft && <CheckResult check={check} action={proposes ? 'The proposal' : 'Save'} />}
    </div>
  );
}

function CheckResult({ check, action }: { check: Check | undefined; action: string }) {
  const changes = check?.changes?.map((it) => `${it.change === 'created' ? 'create' : 'change'} ${it.kind} ${it.id}`);
  return (
    <div class="check" role="status" tabIndex={0}>
      {!check && <p class="muted">Checking…</p>}
      {check?.diagnostics.map((it, index) => (
        <p key={index}>
          <span class={`toned strong ${it.severity === 'error' ? 'bad' : 'warn'}`}>{it.severity}</span>{' '}
          {check.draft.format === 'distric' && it.line > 0 && <span class="muted">line {it.line}: </span>}
          {it.message} <span class="muted">{it.hint}</span>
        </p>
      ))}
      {changes && (
        <p class="muted">
          {changes.length > 0 ? `${action} will ${changes.join(', ')}.` : 'The catalog already has this content.'}
        </p>
      )}
    </div>
  );
}

function Tools({ stored, draft, check, before }: PartProps & { before: string | undefined }) {
  const options = {
    ...(stored?.kind === 'window' && { values: 'Values' }),
    try: 'Try a message',
    ...(may('replayMessages') && { replay: 'Replay' }),
    ...(stored?.kind === 'rule' && { matches: 'Matches' }),
    ...(before !== undefined && draft?.format === 'distric' && { changes: 'Your changes' }),
  };
  const first = options.values ? 'values' : 'try';
  const tab = (Object.hasOwn(options, parameter('tab')) ? parameter('tab') : first) as keyof typeof options;
  const rules = [stored, ...(check?.changes ?? [])].flatMap((it) => (it?.kind === 'rule' ? it.id : []));
  return (
    <div class="card tools">
      <Tabs label="Tools" options={options} value={tab} onChange={(chosen) => setParameters({ tab: chosen })}>
        {tab === 'values' &&
          stored &&
          (may('getWindow') ? <WindowLookup key={stored.version} window={stored} /> : <Hidden />)}
        {tab === 'try' && (may('tryMessage') ? <Playground draft={draft} rules={rules} /> : <Hidden />)}
        {/* A replay can take minutes, so it and its report stay while another tab is shown. */}
        {options.replay && (
          <div class="stack" hidden={tab !== 'replay'}>
            <DraftReplay draft={draft} />
          </div>
        )}
        {tab === 'matches' && stored && <Matches rule={stored.id} />}
        {tab === 'changes' && (
          <Difference label="Your changes" before={before ?? ''} after={draft?.rules ?? ''} />
        )}
      </Tabs>
    </div>
  );
}
