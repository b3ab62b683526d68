// Finds the path of an instance through a chart. An instance records only its steps, so the branches are inferred.
import type { Step } from '../instances/steps.ts';
import type { Schema } from '../shell/request.ts';

/** A node of a chart, with its step if the page has it. */
export type Station = Schema<'ChartNode'> & { readonly position: number; readonly step: Step | undefined };

/** Whether the instance went on from a node, took another branch, or has not come past the node. */
type Passage = 'passed' | 'bypassed' | 'held';

interface Visit {
  readonly passage: Passage;
  /** Whether the instance has certainly been here. */
  readonly taken: boolean;
}

function hasStarted({ step }: Station): boolean {
  if (!step?.task || step.status === 'pending' || step.beforeStart) return false;
  return !['skipped', 'cancelled'].includes(step.status) || Boolean(step.task.started_at);
}

export function hasTimedOut(step: Step | undefined): boolean {
  return step?.task?.status === 'failed' && step.task.error?.code === 'timeout';
}

/** The visits of the nodes in one frame of a chart. */
export class Path {
  private readonly visits = new Map<number | undefined, Visit>();
  private readonly stations: Map<number | undefined, Station>;
  private readonly members: Map<number | undefined, Station[]>;
  private readonly branches: Map<number | undefined, Station[]>;

  constructor(stations: readonly Station[]) {
    const labels = stations.filter((it) => it.kind === 'branch');
    this.stations = new Map(stations.map((it) => [it.position, it]));
    this.members = Map.groupBy(stations, (it) => it.within);
    this.branches = Map.groupBy(labels, (it) => it.after[0]);
    if (!stations.some((it) => it.step?.task)) return;
    for (const station of stations) this.visits.set(station.position, this.visit(station));
  }

  includes(position: number | undefined): boolean {
    return this.visits.get(position)?.taken ?? false;
  }

  private visit(station: Station): Visit {
    const passage = this.arrival(station);
    const source = this.stations.get(station.after[0])?.step;
    const onlyIf = (taken: boolean): Visit => ({ passage: taken ? 'passed' : 'bypassed', taken });
    if (station.kind === 'undo' || station.kind === 'on_failure') return onlyIf(this.hasRun(station));
    if (station.kind === 'timeout' || station.kind === 'deadline') return onlyIf(hasTimedOut(source));
    if (station.kind === 'branch' && source && !['wait', 'switch'].includes(source.type)) {
      return this.visitAnswer(station, source, passage);
    }
    if (station.kind === 'branch' && source?.type !== 'wait') return this.visitBranch(station, passage);
    if (station.kind === 'branch' && hasTimedOut(source)) return onlyIf(false);
    if (station.kind === 'step' && station.step?.type !== 'switch') return visitStep(station, passage);
    return { passage, taken: passage === 'passed' && (station.within === undefined || this.includes(station.within)) };
  }

  private arrival({ after, within }: Station): Passage {
    if (this.visits.get(within)?.passage === 'bypassed') return 'bypassed';
    const passages = after.map((it) => this.visits.get(it)?.passage);
    if (passages.includes('held')) return 'held';
    return passages.length === 0 || passages.includes('passed') ? 'passed' : 'bypassed';
  }

  /** A task with `on refusal` has two branches. Only the steps behind a failure show that it was a refusal. */
  private visitAnswer(branch: Station, task: Step, passage: Passage): Visit {
    const failed = task.status === 'failed';
    if ((branch.label === 'refused') !== failed) return { passage: failed || passage === 'passed' ? 'bypassed' : passage, taken: false };
    if (!failed) return { passage, taken: passage === 'passed' && this.includes(branch.after[0]) };
    const followed = [...this.stations.values()].some((it) => it.after.includes(branch.position) && hasStarted(it));
    return followed || this.hasRun(branch) ? { passage: 'passed', taken: true } : { passage: 'held', taken: false };
  }

  /** If nested conditions have skipped the same steps, several branches are possible, and none counts as taken. */
  private visitBranch(branch: Station, passage: Passage): Visit {
    if (this.hasRun(branch)) return { passage: 'passed', taken: true };
    if (passage !== 'passed') return { passage, taken: false };
    const possible = this.branches.get(branch.after[0])?.filter((it) => !this.isRuledOut(it)) ?? [];
    if (!possible.includes(branch) || possible.some((it) => this.hasRun(it))) return { passage: 'bypassed', taken: false };
    if (possible.length === 1) return { passage, taken: this.includes(branch.after[0]) };
    const isUndecided = ({ step }: Station) => step?.task !== undefined && step.status !== 'skipped';
    return { passage: possible.some((it) => this.contains(it, isUndecided)) ? 'held' : 'passed', taken: false };
  }

  private hasRun(branch: Station): boolean {
    return this.contains(branch, hasStarted);
  }

  private contains(branch: Station, test: (station: Station) => boolean): boolean {
    return this.members.get(branch.position)?.some((it) => test(it) || this.contains(it, test)) ?? false;
  }

  /** Returns whether each way through a branch has a skipped step. */
  private isRuledOut(branch: Station): boolean {
    const blocks = (it: Station) =>
      it.step?.status === 'skipped' || this.branches.get(it.position)?.every((inner) => this.isRuledOut(inner));
    return !this.hasRun(branch) && (this.members.get(branch.position)?.some(blocks) ?? false);
  }
}

function visitStep(station: Station, arrival: Passage): Visit {
  const status = station.step?.status ?? '';
  if (!hasStarted(station)) return { passage: status === 'skipped' || arrival === 'bypassed' ? arrival : 'held', taken: false };
  const goesOn = status === 'failed' ? station.optional : !['waiting', 'running', 'cancelled'].includes(status);
  return { passage: goesOn ? 'passed' : 'held', taken: true };
}
