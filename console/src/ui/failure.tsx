// Shows the cause of a failure apart from the sentences that the engine has added to it.
import type { Schema } from '../shell/api.ts';

type Parts = Pick<Schema<'Failure'>, 'message' | 'cause'>;

export const causeOf = (error: Parts) => error.cause ?? error.message;

export function noteSentence(error: Schema<'Failure'> | null | undefined): string | undefined {
  const note = error?.note;
  return note && note !== '[hidden]' ? `${note.charAt(0).toUpperCase()}${note.slice(1)}.` : undefined;
}

export function Failure({ of }: { of: Schema<'Failure'> | null | undefined }) {
  if (!of) return null;
  return (
    <p class="callout bad">
      <strong>{of.code}:</strong> {causeOf(of)}
    </p>
  );
}

/** Splits a kind such as `502 not answer`. Its words are picked from a message, and are no sentence. */
export function partsOfKind(kind = 'other'): { status?: string; keywords?: string } {
  const words = kind === 'other' ? [] : kind.split(' ');
  const status = /^\d/.test(kind) ? words.shift() : undefined;
  return {
    ...(status && { status: `Status ${status}` }),
    ...(words.length > 0 && { keywords: `keywords: ${words.join(', ')}` }),
  };
}
