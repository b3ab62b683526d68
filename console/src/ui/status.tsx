import type { ComponentChildren } from 'preact';
import { Icon, type IconName } from './icon.tsx';

export type Tone = 'neutral' | 'info' | 'good' | 'warn' | 'bad' | 'violet';

const LOOKS: Record<string, readonly [Tone, IconName]> = {
  pending: ['neutral', 'clock'],
  waiting: ['warn', 'clock'],
  'timed out': ['warn', 'alert'],
  paused: ['warn', 'pause'],
  running: ['info', 'play'],
  completed: ['good', 'check'],
  failed: ['bad', 'cross'],
  compensating: ['warn', 'undo'],
  compensated: ['violet', 'undo'],
  cancelled: ['neutral', 'stop'],
  skipped: ['neutral', 'skip'],
  active: ['good', 'check'],
  suspected: ['warn', 'alert'],
  suspended: ['bad', 'pause'],
  failing: ['bad', 'alert'],
  stopped: ['neutral', 'stop'],
  done: ['good', 'check'],
  refused: ['bad', 'cross'],
  open: ['info', 'clock'],
  approved: ['good', 'check'],
  creating: ['info', 'clock'],
  ready: ['good', 'check'],
  moving: ['warn', 'clock'],
  rejected: ['bad', 'cross'],
};

/** Returns the colour and the icon of a status. An unknown status is grey. */
export function lookOf(status: string): readonly [Tone, IconName] {
  return LOOKS[status] ?? ['neutral', 'minus'];
}

export function Badge({ tone = 'neutral', children }: { tone?: Tone; children: ComponentChildren }) {
  return <span class={`badge ${tone}`}>{children}</span>;
}

export function Status({ of }: { of: string }) {
  const [tone, icon] = lookOf(of);
  return (
    <Badge tone={tone}>
      <Icon name={icon} />
      {of}
    </Badge>
  );
}
