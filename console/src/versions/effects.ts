// Asks before a change of the catalog harms running work.
import { ApiError } from '../shell/api.ts';
import { confirm } from '../ui/dialog.tsx';

const NOT_ACCEPTED = 'DC-3009';

/** Sends a change. If the node refuses its effects, shows them, and sends it again if the user accepts them. */
export async function withAcceptance<T>(send: (accept_effects?: true) => Promise<T>): Promise<T> {
  try {
    return await send();
  } catch (error) {
    if (!(error instanceof ApiError) || error.problem?.code !== NOT_ACCEPTED) throw error;
    const effects = error.problem.diagnostics ?? [];
    const text = effects.map(({ message }) => `${message.charAt(0).toUpperCase()}${message.slice(1)}.`).join(' ');
    if (!(await confirm({ title: 'Harm running work?', text, action: 'Accept the effects', danger: true }))) throw error;
    return send(true);
  }
}
