import { useEffect, useState } from 'preact/hooks';
import { useWaitingCounts } from '../inbox/count.tsx';
import { Button, Choice } from '../ui/controls.tsx';
import { Problem } from '../ui/feedback.tsx';
import { Icon } from '../ui/icon.tsx';
import { Badge } from '../ui/status.tsx';
import { url } from './api.ts';
import { interrupted } from './events.ts';
import { useAction } from './load.ts';
import { SECTIONS, type PageEntry } from './pages.ts';
import { theme, timeZone } from './preferences.ts';
import { href, mayDiscard } from './router.ts';
import { NamespaceSelector } from './selector.tsx';
import { dataHidden, identity, login, logOut, may } from './session.ts';
import { WORK_SECTIONS } from './work-pages.ts';

export function Brand() {
  return (
    <div class="brand">
      <img src={url('/console/icon.svg')} alt="" width={22} height={22} />
      DistriC
    </div>
  );
}

export function Navigation({ current }: { current: PageEntry | undefined }) {
  const sections = [...SECTIONS, ...WORK_SECTIONS].map((it) => ({
    ...it,
    pages: it.pages.filter((page) => may(page.needs)),
  }));
  const counts = useWaitingCounts();
  const count = (page: string) => counts[page] && <Badge tone="info">{counts[page]}</Badge>;
  // Only a narrow window folds the menu.
  const [unfolded, setUnfolded] = useState(false);
  useEffect(() => setUnfolded(false), [current]);
  return (
    <header class={unfolded ? 'sidebar' : 'sidebar folded'}>
      <button class="skip" onClick={() => document.querySelector('main')?.focus()}>
        Skip to the content
      </button>
      <div class="row spread">
        <Brand />
        <button class="button menu-button" aria-expanded={unfolded} onClick={() => setUnfolded(!unfolded)}>
          <Icon name="menu" />
          Menu {count('inbox')}
        </button>
      </div>
      <NamespaceSelector />
      <nav aria-label="Pages">
        {sections.map(({ title, pages }) => (
          <div key={title}>
            {title && pages.length > 0 && <div class="sidebar-section">{title}</div>}
            {pages.map((page) => (
              <a key={page.id} href={href([page.id])} aria-current={page === current ? 'page' : undefined}>
                <Icon name={page.icon} />
                {page.title} {count(page.id)}
              </a>
            ))}
          </div>
        ))}
      </nav>
      <div role="status">{interrupted.value && <p class="callout warn">No live updates. Connecting again…</p>}</div>
      <Preferences />
      <User />
    </header>
  );
}

function Preferences() {
  const other = theme.value === 'dark' ? 'light' : 'dark';
  return (
    <div class="preferences row spread">
      <Choice
        label="Time zone"
        options={{ local: 'Local', utc: 'UTC' }}
        value={timeZone.value}
        onChange={(zone) => (timeZone.value = zone)}
      />
      <Button kind="quiet" icon={other} label={`Use the ${other} theme`} onClick={() => (theme.value = other)} />
    </div>
  );
}

function User() {
  const leave = useAction(async () => (await mayDiscard('Log out?')) && logOut());
  const roles = identity.value?.roles.includes('admin') ? 'admin' : identity.value?.roles.join(', ');
  return (
    <>
      <div class="user row spread">
        <div class="clip">
          <div class="clip strong">{login.value?.name ?? identity.value?.client}</div>
          <div class="clip muted small" title={[roles, identity.value?.groups_note].filter(Boolean).join('; ')}>
            {roles}
          </div>
        </div>
        {login.value?.token && <Button kind="quiet" icon="leave" label="Log out" onClick={() => leave.run()} />}
      </div>
      {dataHidden.value && <p class="muted small">Data is hidden from you.</p>}
      <Problem error={leave.error} />
    </>
  );
}
