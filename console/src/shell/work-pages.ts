// The pages for running work and for the administration.
import type { PageEntry } from './pages.ts';

const workflows = () => import('../workflows/page.tsx').then((it) => it.WorkflowsPage);
const instances = () => import('../instances/page.tsx').then((it) => it.InstancesPage);
const message = () => import('../decisions/detail.tsx').then((it) => it.MessagePage);
const inbox = () => import('../inbox/page.tsx').then((it) => it.InboxPage);
const deadLetters = () => import('../dead-letters/page.tsx').then((it) => it.DeadLettersPage);
const failures = () => import('../counts/failures.tsx').then((it) => it.FailuresPage);
const pauses = () => import('../pauses/page.tsx').then((it) => it.PausesPage);
const list = (name: keyof typeof import('../lists/pages.ts')) => () =>
  import('../lists/pages.ts').then((it) => it[name]);

export const WORK_SECTIONS: readonly { title: string; pages: readonly PageEntry[] }[] = [
  {
    title: 'Work',
    pages: [
      { id: 'workflows', title: 'Workflows', icon: 'steps', needs: 'listWorkflowSummaries', load: workflows },
      { id: 'instances', title: 'Instances', icon: 'flow', needs: 'listInstances', load: instances },
      { id: 'inbox', title: 'Inbox', icon: 'inbox', needs: 'listInstances', load: inbox },
      { id: 'dead-letters', title: 'Dead letters', icon: 'alert', needs: 'listDeadLetters', load: deadLetters },
      { id: 'schedules', title: 'Schedules', icon: 'clock', needs: 'listSchedules', load: list('SchedulesPage') },
      { id: 'pauses', title: 'Pauses', icon: 'pause', needs: 'listPauses', load: pauses },
    ],
  },
  {
    title: 'Administration',
    pages: [
      { id: 'sources', title: 'Sources', icon: 'source', needs: 'listSources', load: list('SourcesPage') },
      { id: 'webhooks', title: 'Webhooks', icon: 'send', needs: 'listWebhooks', load: list('WebhooksPage') },
      { id: 'limits', title: 'Limits', icon: 'gauge', needs: 'listTaskLimits', load: list('LimitsPage') },
      { id: 'keys', title: 'Keys', icon: 'key', needs: 'listTokens', load: list('KeysPage') },
      { id: 'audit', title: 'Audit log', icon: 'list', needs: 'listAudit', load: list('AuditPage') },
    ],
  },
];

/** Pages that only links lead to. */
export const UNLISTED_PAGES: readonly PageEntry[] = [
  { id: 'failures', title: 'Failures', icon: 'alert', needs: 'getCounts', load: failures },
  { id: 'messages', title: 'Message', icon: 'send', needs: 'explainMessage', load: message },
];
