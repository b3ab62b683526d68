// Tells YAML and JSON files of DistriC from those of other tools, whose projects must not start a JVM.

const outermost = (key: string) => new RegExp(`^\\uFEFF?(?:${key}|[{ \\t]{0,4}"${key}") *:`, 'm');
const anywhere = (keys: string) => new RegExp(`[\\s{,"](?:${keys})"? *:`);

const SHAPES = [
  [outermost('rules'), anywhere('id'), anywhere('conditions|actions|when')],
  [outermost('workflows'), anywhere('id'), anywhere('tasks')],
  [outermost('workflows'), anywhere('id'), anywhere('steps'), anywhere('task|wait|workflow|finish')],
  [outermost('schemas'), anywhere('name'), anywhere('fields')],
  [outermost('tests'), anywhere('given'), anywhere('expect')],
  [outermost('id'), outermost('(?:conditions|actions|when|tasks)')],
  [outermost('id'), outermost('steps'), anywhere('task|wait|workflow|finish')],
];

const SECTIONS =
  '(?:schemas|constants|lists|tables|macros|endpoints|connections|windows|decisions|models|rules|chains|workflows|schedules|tests)';
const SECTION = outermost(SECTIONS);

/** Whether a running server needs the text. The server decides whether the file belongs to a project. */
export function mayContainRules(text: string): boolean {
  return SECTION.test(text) || looksLikeRules(text);
}

export function looksLikeRules(text: string): boolean {
  return SHAPES.some((keys) => keys.every((key) => key.test(text)));
}
