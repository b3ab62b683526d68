import { useEffect, useState } from 'preact/hooks';
import type { Schema } from '../shell/api.ts';
import { useAction } from '../shell/load.ts';
import { href, navigate, parameter, setParameters, useUnsavedChanges } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Button, Choice, Tabs } from '../ui/controls.tsx';
import { confirm } from '../ui/dialog.tsx';
import { Empty, notify, Problem } from '../ui/feedback.tsx';
import { Time } from '../ui/format.tsx';
import { Page } from '../ui/page.tsx';
import { Badge } from '../ui/status.tsx';
import { Difference } from '../versions/difference.tsx';
import { DeleteButton } from './delete.tsx';
import { Conflict, save, useCheck, type Check, type Draft } from './draft.ts';
import { Editor } from './editor.tsx';
import { DecisionGrid } from './grid.tsx';
import { folderOf, itemPath, KINDS, type Kind } from './kinds.ts';
import { Matches } from './matches.tsx';
import { Playground } from './playground.tsx';
import { Replay } from './replay.tsx';

type Item = Schema<'Item'>;

interface ItemProps {
  kind: Kind;
  /** Missing for a new item. */
  stored?: Item;
  template?: string;
  reload?: () => void;
}

/** The user's changes, and the version of the item from which they began. */
interface Edit {
  readonly draft: Draft;
  readonly base: Item | undefined;
}

export function ItemPage({ kind, stored, template, reload }: ItemProps) {
  const [edit, setEdit] = useState<Edit | undefined>(() =>
    template === undefined ? undefined : { draft: { rules: template, format: 'distric' }, base: undefined },
  );
  const [next, leaveTo] = useState<string[]>();
  const draft = edit?.draft;
  const check = useCheck(draft);
  const editable = may('applyCatalog') && folderOf(stored?.origin ?? '') === undefined;
  useUnsavedChanges(draft !== undefined && draft.rules !== template && !next);
  useEffect(() => void (next && navigate(next)), [next]);
  const store = useAction(async ({ draft, base }: Edit) => {
    if (!(await confirmOthers(check.result, stored))) return;
    const { proposal, catalog_version, changes } = await save(draft, base);
    notify(proposal ? 'The change waits for approval.' : `Saved as catalog version ${catalog_version}.`);
    const first = changes.find((it) => it.kind === kind) ?? changes[0];
    if (proposal) return leaveTo(['proposals', String(proposal.proposal_id)]);
    if (!stored) return leaveTo(first ? itemPath(first.kind, first.id) : ['rules']);
    reload?.();
    // The user may have typed more in the meantime.
    const version = changes.find((it) => it.kind === kind && it.id === stored.id)?.version ?? stored.version;
    setEdit((now) => (now && now.draft !== draft ? { ...now, base: { ...stored, version } } : undefined));
  });
  const change = (changed: Draft) =>
    setEdit(changed.rules === stored?.source ? undefined : { draft: changed, base: edit ? edit.base : stored });
  const actions = editable && (
    <>
      {stored && <DeleteButton item={stored} onDeleted={leaveTo} />}
      {stored && edit && <Button onClick={() => setEdit(undefined)}>Discard changes</Button>}
      <Button
        kind="primary"
        disabled={!check.result?.changes?.length || store.busy}
        onClick={() => edit && store.run(edit)}
      >
        Save
      </Button>
    </>
  );
  const parent = { title: KINDS[kind].title, href: href(['rules'], { kind: kind === 'rule' ? '' : kind }) };
  return (
    <Page
      title={stored?.id ?? `New ${kind}`}
      parent={parent}
      badges={stored && <Origin item={stored} />}
      actions={actions}
      fill
    >
      {store.error instanceof Conflict && edit ? (
        <ConflictNotice conflict={store.error} base={edit.base} onReplace={(base) => store.run({ ...edit, base })} />
      ) : (
        <Problem error={store.error instanceof Conflict ? undefined : (store.error ?? check.error)} />
      )}
      <div class="workbench">
        <Source stored={stored} draft={draft} check={check.result} onChange={editable ? change : undefined} />
        <Tools stored={stored} draft={draft} check={check.result} />
      </div>
    </Page>
  );
}

/** Asks before a draft replaces other items than the open one, because they have the same name. */
async function confirmOthers(check: Check | undefined, open: Item | undefined): Promise<boolean> {
  const others = (check?.changes ?? [])
    .filter((it) => it.change === 'updated' && !(it.kind === open?.kind && it.id === open.id))
    .map((it) => `${it.kind} ${it.id}`);
  const text = `The catalog already has ${others.join(', ')}. To keep both, choose another name.`;
  return others.length === 0 || confirm({ title: 'Replace an existing item?', text, action: 'Replace', danger: true });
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

function ConflictNotice(props: { conflict: Conflict; base: Item | undefined; onReplace: (base: Item) => void }) {
  const { conflict, base, onReplace } = props;
  return (
    <div class="callout warn stack conflict" role="alert">
      <div class="row spread">
        <p>
          <strong>Not saved.</strong> {conflict.message} Your text is still in the editor. This is their change:
        </p>
        <Button onClick={() => onReplace(conflict.current)}>Replace their version</Button>
      </div>
      <Difference label="Their change" before={base?.source ?? ''} after={conflict.current.source ?? ''} />
    </div>
  );
}

interface PartProps {
  stored: Item | undefined;
  draft: Draft | undefined;
  check: Check | undefined;
}

function Source({ stored, draft, check, onChange }: PartProps & { onChange: ((draft: Draft) => void) | undefined }) {
  const [chosen, choose] = useState<Draft['format']>(stored?.kind === 'decision' ? 'json' : 'distric');
  if (stored && stored.source === undefined) {
    return (
      <Empty title="This item is too large for the editor">It has more than 1 MiB. Change it with distric apply.</Empty>
    );
  }
  // A draft cannot change between the grid and the text.
  const format = draft?.format ?? chosen;
  const views = { json: 'Grid', distric: 'Text' };
  return (
    <div class="card source">
      {stored?.kind === 'decision' && (
        <div class="card-head">
          <Choice label="View" options={draft ? { [format]: views[format] } : views} value={format} onChange={choose} />
        </div>
      )}
      {stored && format === 'json' ? (
        <DecisionGrid stored={stored} draft={draft} onChange={onChange} />
      ) : (
        <Editor
          text={draft?.rules ?? stored?.source ?? ''}
          diagnostics={draft ? check?.diagnostics : []}
          onChange={onChange && ((rules) => onChange({ rules, format: 'distric' }))}
        />
      )}
      {draft && <CheckResult check={check} />}
    </div>
  );
}

function CheckResult({ check }: { check: Check | undefined }) {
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
          {changes.length > 0 ? `Save will ${changes.join(', ')}.` : 'The catalog already has this content.'}
        </p>
      )}
    </div>
  );
}

function Tools({ stored, draft, check }: PartProps) {
  const options = {
    try: 'Try a message',
    ...(may('replayMessages') && { replay: 'Replay' }),
    ...(stored?.kind === 'rule' && { matches: 'Matches' }),
    ...(stored && draft?.format === 'distric' && { changes: 'Your changes' }),
  };
  const tab = (Object.hasOwn(options, parameter('tab')) ? parameter('tab') : 'try') as keyof typeof options;
  const rules = [stored, ...(check?.changes ?? [])].flatMap((it) => (it?.kind === 'rule' ? it.id : []));
  return (
    <div class="card tools">
      <Tabs label="Tools" options={options} value={tab} onChange={(chosen) => setParameters({ tab: chosen })}>
        {tab === 'try' && <Playground draft={draft} rules={rules} />}
        {tab === 'replay' && <Replay draft={draft} />}
        {tab === 'matches' && stored && <Matches rule={stored.id} />}
        {tab === 'changes' && (
          <Difference label="Your changes" before={stored?.source ?? ''} after={draft?.rules ?? ''} />
        )}
      </Tabs>
    </div>
  );
}
