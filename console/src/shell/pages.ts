// The pages of the console, in the order of the navigation. The code of a page is loaded when it is first shown.
import type { ComponentType } from 'preact';
import type { IconName } from '../ui/icon.tsx';
import type { Operation } from './api.ts';

export interface PageEntry {
  /** First segment of the path. */
  readonly id: string;
  readonly title: string;
  readonly icon: IconName;
  /** The navigation shows the page only to users who may do this operation. */
  readonly needs: Operation;
  readonly load: () => Promise<ComponentType>;
}

const overview = () => import('../overview/page.tsx').then((it) => it.OverviewPage);
const rules = () => import('../rules/page.tsx').then((it) => it.RulesPage);

export const SECTIONS: readonly { title: string; pages: readonly PageEntry[] }[] = [
  {
    title: '',
    pages: [
      { id: 'overview', title: 'Overview', icon: 'pulse', needs: 'getClusterStatus', load: overview },
      { id: 'rules', title: 'Rules', icon: 'branch', needs: 'listRules', load: rules },
    ],
  },
];
