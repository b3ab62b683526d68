// JSON whose numbers keep all digits.
import { parseVerbatim, stringify } from '../../../runtime/clients/typescript/src/json.ts';

export { Decimal, parse as parseJson, parseVerbatim, stringify } from '../../../runtime/clients/typescript/src/json.ts';

export function formatJson(value: unknown): string {
  return stringify(value ?? null, 2);
}

/** Reads JSON that the user has typed into the field `what`. */
export function readJson(text: string, what: string): unknown {
  try {
    return parseVerbatim(text);
  } catch (cause) {
    throw new Error(`${what} is not valid JSON. ${(cause as Error).message}`, { cause });
  }
}
