// Opens the text of a closed proposal in the editor.
import { api, unlessMissing, type Schema } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { Empty, Loaded } from '../ui/feedback.tsx';
import { Page } from '../ui/page.tsx';
import { Who } from '../ui/who.tsx';
import { ItemPage } from './item.tsx';
import { isKind } from './kinds.ts';

/** Before it replaces further items, the editor asks. */
const LOADED_MAX = 50;

async function load(id: number) {
  const proposal = await api('get', '/api/v1/proposals/{id}', { path: { id } });
  const items = (proposal.items ?? []).filter((it) => !it.deleted && isKind(it.kind)).slice(0, LOADED_MAX);
  const known = items.map(async (path) => ({
    ...path,
    current: await unlessMissing(api('get', '/api/v1/catalog/items/{kind}/{id}', { path })),
  }));
  return { proposal, known: await Promise.all(known) };
}

export function RevisionPage({ id }: { id: number }) {
  const loaded = useLoad(() => load(id), []);
  const title = `Revise proposal ${id}`;
  const { proposal, known = [] } = loaded.data ?? {};
  const kind = known[0]?.kind;
  if (!proposal?.after_source || !isKind(kind)) {
    return (
      <Page title={title}>
        <Loaded from={loaded}>{() => <Empty title="This proposal has no text for the editor" />}</Loaded>
      </Page>
    );
  }
  return (
    <ItemPage kind={kind} template={proposal.after_source} known={known} title={title} before={proposal.before_source}>
      <Notices proposal={proposal} />
    </ItemPage>
  );
}

function Notices({ proposal: { comment, decided_by = '', outdated = [], items = [] } }: { proposal: Schema<'Proposal'> }) {
  const lacking = items
    .filter((it) => it.deleted || !isKind(it.kind))
    .map((it) => `${it.deleted ? 'delete' : 'store'} ${it.kind} ${it.id}`);
  return (
    <>
      {comment && (
        <p class="callout neutral">
          <Who of={decided_by} /> wrote: {comment}
        </p>
      )}
      {outdated.length > 0 && (
        <p class="callout warn">
          These items have changed since the proposal: {outdated.join(', ')}. Your text replaces them, so check the tab
          Your changes.
        </p>
      )}
      {lacking.length > 0 && <p class="callout warn">Unlike the proposal, this text does not {lacking.join(', ')}.</p>}
    </>
  );
}
