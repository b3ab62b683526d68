import { href } from '../shell/router.ts';

/** Without a client, the node prefers the user's own message with this id to those of others. */
export function MessageLink({ id, client }: { id: string; client?: string }) {
  return (
    <a class="mono clip" href={href(['messages', id], { client })}>
      {id}
    </a>
  );
}
