// The address of the shown page, for the parts that the router itself uses.
import { signal } from '@preact/signals';

export const address = signal(location.hash);
