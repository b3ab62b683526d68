import type { ComponentType } from 'preact';
import { useErrorBoundary } from 'preact/hooks';
import { Questions } from '../ui/dialog.tsx';
import { Empty, Loaded, Notices, Problem } from '../ui/feedback.tsx';
import { Page } from '../ui/page.tsx';
import { useLoad } from './load.ts';
import { Login, LoginAgain } from './login.tsx';
import { Navigation } from './navigation.tsx';
import { SECTIONS, type PageEntry } from './pages.ts';
import { route } from './router.ts';
import { dataHidden, identity, loginNeeded, may } from './session.ts';
import { UNLISTED_PAGES, WORK_SECTIONS } from './work-pages.ts';

export function App() {
  if (!identity.value) return <Login />;
  const pages = [...[...SECTIONS, ...WORK_SECTIONS].flatMap((section) => section.pages), ...UNLISTED_PAGES];
  const id = route.value.path[0];
  const page = id === undefined ? pages.find((it) => may(it.needs)) : pages.find((it) => it.id === id);
  return (
    <div class="shell">
      <Navigation current={page} />
      <main tabIndex={-1}>
        {page && may(page.needs) ? <LoadedPage key={page.id} page={page} /> : <NoPage exists={!!page || !id} />}
      </main>
      {loginNeeded.value && <LoginAgain />}
      <Questions />
      <Notices />
    </div>
  );
}

function LoadedPage({ page }: { page: PageEntry }) {
  const code = useLoad(page.load, [page]);
  const [crash] = useErrorBoundary() as [unknown, () => void];
  if (crash) {
    return (
      <Page title={page.title}>
        <Problem error={crash} />
      </Page>
    );
  }
  return <Loaded from={code}>{(Content: ComponentType) => <Content />}</Loaded>;
}

function NoPage({ exists }: { exists: boolean }) {
  return exists ? (
    <Page title="No access">
      {dataHidden.value ? (
        <Empty title="This page is hidden">It needs the right to read data, or another role.</Empty>
      ) : (
        <Empty title="Your roles do not allow this page">Ask an administrator for a role that allows it.</Empty>
      )}
    </Page>
  ) : (
    <Page title="Not found">
      <Empty title="The console has no such page">Choose a page in the navigation.</Empty>
    </Page>
  );
}
