import { api } from '../shell/api.ts';
import { useLoad } from '../shell/load.ts';
import { parameter, route } from '../shell/router.ts';
import { may } from '../shell/session.ts';
import { Loaded } from '../ui/feedback.tsx';
import { ItemList } from './list.tsx';
import './rules.css';
import { ItemPage } from './item.tsx';
import { DMN_TEMPLATE, FIRST_RULE, KINDS, MESSAGE_TEMPLATE, isKind } from './kinds.ts';
import { RevisionPage } from './revise.tsx';

/** Further texts for new items, by their kind and the parameter `from`. */
const TEMPLATES = new Map([
  ['decision dmn', DMN_TEMPLATE],
  ['rule first-steps', FIRST_RULE],
]);

/** The paths are `rules`, `rules/ID`, `rules/KIND/ID`, `rules/new/KIND` and `rules/revise/PROPOSAL`. */
export function RulesPage() {
  const [, first, second] = route.value.path;
  if (first === undefined || (first === 'new' && isKind(second) && !may('applyCatalog'))) return <ItemList />;
  if (first === 'new' && second === 'schema' && parameter('from') === 'message')
    return <ItemPage key="message" kind="schema" title="New message" template={MESSAGE_TEMPLATE} />;
  if (first === 'new' && isKind(second)) {
    const template = TEMPLATES.get(`${second} ${parameter('from')}`) ?? KINDS[second].template;
    return <ItemPage key={template} kind={second} template={template} />;
  }
  if (first === 'revise' && second) return <RevisionPage key={second} id={Number(second)} />;
  const [kind, id] = second === undefined ? ['rule', first] : [first, second];
  return <StoredItem key={`${kind} ${id}`} kind={kind} id={id} />;
}

function StoredItem({ kind, id }: { kind: string; id: string }) {
  const item = useLoad(() => api('get', '/api/v1/catalog/items/{kind}/{id}', { path: { kind, id } }), []);
  if (item.data && isKind(kind))
    return <ItemPage kind={kind} stored={item.data} reload={item.reload} loadError={item.error} />;
  return (
    <div class="page">
      <h1>{id}</h1>
      <Loaded from={item}>{() => null}</Loaded>
    </div>
  );
}
