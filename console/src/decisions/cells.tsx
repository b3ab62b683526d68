// A message and its reply, each in one line.
import { stringify } from '../shell/json.ts';
import { Badge, type Tone } from '../ui/status.tsx';
import { mainFields, outcomeOf, readPreview, type MainField } from './fields.ts';

const USUAL_OUTCOMES: readonly (readonly [RegExp, Tone])[] = [
  [/^(allow(ed)?|accept(ed)?|approved?|pass(ed)?|ok)$/i, 'good'],
  [/^(deny|denied|reject(ed)?|declined?|refused?|block(ed)?)$/i, 'bad'],
  [/^(review|challenge|hold|refer|manual)$/i, 'warn'],
];
/** These colours judge nothing. The first other outcomes get one each, and further ones are grey. */
const OTHER_TONES: readonly Tone[] = ['info', 'violet'];
const others: string[] = [];

function toneOf(outcome: string): Tone {
  const usual = USUAL_OUTCOMES.find(([words]) => words.test(outcome));
  if (usual) return usual[1];
  if (others.length < OTHER_TONES.length && !others.includes(outcome)) others.push(outcome);
  return OTHER_TONES[others.indexOf(outcome)] ?? 'neutral';
}

function field({ name, text }: MainField, index: number) {
  return (
    <span key={index}>
      <span class="muted small">{name}</span> {text}{' '}
    </span>
  );
}

export function MessageCell({ preview }: { preview: string }) {
  const fields = mainFields(readPreview(preview), preview.endsWith('…'));
  return (
    <span class="main-fields" title={preview}>
      {fields.length === 0 ? preview : fields.map(field)}
    </span>
  );
}

export function ReplyCell({ reply }: { reply: object }) {
  const fields = mainFields(reply);
  const main = outcomeOf(fields);
  const outcome = main && (/^(true|false|yes|no)$/.test(main.text) ? `${main.name}: ${main.text}` : main.text);
  return (
    <span class="main-fields" title={stringify(reply)}>
      {fields.length === 0 && stringify(reply)}
      {outcome && <Badge tone={toneOf(outcome)}>{outcome}</Badge>} {fields.filter((it) => it !== main).map(field)}
    </span>
  );
}
