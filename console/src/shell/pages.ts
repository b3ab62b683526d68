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
const decisions = () => import('../decisions/page.tsx').then((it) => it.DecisionsPage);
const rules = () => import('../rules/page.tsx').then((it) => it.RulesPage);
const tables = () => import('../tables/page.tsx').then((it) => it.TablesPage);
const versions = () => import('../versions/page.tsx').then((it) => it.VersionsPage);
const proposals = () => import('../versions/proposals.tsx').then((it) => it.ProposalsPage);

export const SECTIONS: readonly { title: string; pages: readonly PageEntry[] }[] = [
  {
    title: '',
    pages: [
      { id: 'overview', title: 'Overview', icon: 'pulse', needs: 'getClusterStatus', load: overview },
      { id: 'decisions', title: 'Messages', icon: 'search', needs: 'listDecisions', load: decisions },
    ],
  },
  {
    title: 'Catalog',
    pages: [
      { id: 'rules', title: 'Rules', icon: 'branch', needs: 'listRules', load: rules },
      { id: 'tables', title: 'Live tables', icon: 'grid', needs: 'listTables', load: tables },
      { id: 'versions', title: 'Versions', icon: 'history', needs: 'listCatalogVersions', load: versions },
      { id: 'proposals', title: 'Proposals', icon: 'check', needs: 'listProposals', load: proposals },
    ],
  },
];
