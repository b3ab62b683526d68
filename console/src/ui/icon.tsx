const CIRCLE = 'M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2';

const PATHS = {
  pulse: 'M1.5 8.5h3l2-5.5 3 10 2-4.5h3',
  branch: 'M2 8h4l3-4h5M6 8l3 4h5M12 2l2 2-2 2M12 10l2 2-2 2',
  flow: 'M2 2.5h5v4H2zM9 9.5h5v4H9zM4.5 6.5v5H9',
  inbox: 'M2 9l2-6h8l2 6v4H2zM2 9h3.5l1 2h3l1-2H14',
  alert: 'M8 2l6.5 11.5h-13zM8 6.5v3M8 11.5v.1',
  clock: `${CIRCLE}M8 5v3l2 1.5`,
  source: 'M1.5 8H10M7.5 5.5 10 8l-2.5 2.5M6 2.5h7.5v11H6',
  send: 'M14 2 2 6.5l5 2.5 2.5 5zM14 2 7 9',
  gauge: 'M3 12.5a6 6 0 1 1 10 0zM8 9.5l2.5-3',
  key: 'M5 8a3 3 0 1 0 0 6 3 3 0 0 0 0-6M7.2 8.8 13.5 2.5M11.5 4.5l2 2',
  list: 'M5.5 4H14M5.5 8H14M5.5 12H14M2 4h.5M2 8h.5M2 12h.5',
  grid: 'M2 3h12v10H2zM2 6.5h12M6.5 3v10',
  history: 'M2.5 8a5.5 5.5 0 1 0 1.7-4L2.5 5.5M2.5 2.5v3h3M8 5.5V8l2 1.2',
  retry: 'M13.5 8a5.5 5.5 0 1 1-1.7-4l1.7 1.5M13.5 2.5v3h-3',
  undo: 'M5.5 3 2.5 6l3 3M2.5 6H10a3.5 3.5 0 0 1 0 7H7',
  play: 'M5 3v10l8-5z',
  pause: 'M5.5 3v10M10.5 3v10',
  menu: 'M2 4h12M2 8h12M2 12h12',
  steps: 'M5.5 1.5h5v4h-5zM1.5 10.5h5v4h-5zM9.5 10.5h5v4h-5zM8 5.5V8M4 10.5V8h8v2.5',
  plus: 'M8 3v10M3 8h10',
  minus: 'M3 8h10',
  check: 'M3 8.5l3.5 3.5L13 4.5',
  cross: 'M4 4l8 8M12 4l-8 8',
  stop: `${CIRCLE}M4 12l8-8`,
  flag: 'M4 14V2.5h8.5l-2 3 2 3H4',
  skip: 'M3.5 4l4 4-4 4M8.5 4l4 4-4 4',
  fit: 'M2.5 6V2.5H6M10 2.5h3.5V6M13.5 10v3.5H10M6 13.5H2.5V10',
  copy: 'M5.5 5.5h8v8h-8zM10.5 3V2.5h-8v8H3',
  search: 'M7 2.5a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9M10.5 10.5 14 14',
  lock: 'M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 0 1 5 0v2',
  leave: 'M6.5 2.5h-4v11h4M6.5 8H14M11.5 5.5 14 8l-2.5 2.5',
  light: 'M8 5.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5M8 1.5v1M8 13.5v1M1.5 8h1M13.5 8h1M3.4 3.4l.7.7M11.9 11.9l.7.7M3.4 12.6l.7-.7M11.9 4.1l.7-.7',
  dark: 'M13.5 9.5a5.8 5.8 0 1 1-7-7 5.5 5.5 0 0 0 7 7',
};

export type IconName = keyof typeof PATHS;

export function Icon({ name }: { name: IconName }) {
  return (
    <svg class="icon" viewBox="0 0 16 16" width={16} height={16} aria-hidden="true">
      <path d={PATHS[name]} />
    </svg>
  );
}
