// How rules search a table that is declared with `by`, and how its keys are written.
export const SEARCHES = {
  prefix: { finds: 'the row with the longest key with which a value begins', hint: 'A prefix, such as 4111.' },
  network: { finds: 'the row with the smallest network that contains an address', hint: 'For example 10.0.0.0/8.' },
  range: { finds: 'the row whose range contains a value', hint: 'The range includes this end.' },
};
