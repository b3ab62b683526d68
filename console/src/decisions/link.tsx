import { href } from '../shell/router.ts';

/** Several clients can use an id, and one client can use it again. So a link has the time of its message. */
export function MessageLink({ id, at, client }: { id: string; at: string; client?: string | undefined }) {
  return (
    <a class="mono clip" href={href(['messages', id], { client, at })} title={id}>
      {id}
    </a>
  );
}
