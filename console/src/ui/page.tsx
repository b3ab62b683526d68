import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { DEFAULT_NAMESPACE, namespace } from '../shell/namespace.ts';

interface PageProps {
  title: string;
  /** The list to which the page belongs. */
  parent?: { title: string; href: string };
  /** Shown after the title. */
  badges?: ComponentChildren;
  description?: ComponentChildren;
  actions?: ComponentChildren;
  /** The page has the height of the window, so that a table or an editor in it scrolls by itself. */
  fill?: boolean;
  children?: ComponentChildren;
}

export function Page({ title, parent, badges, description, actions, fill, children }: PageProps) {
  useEffect(() => {
    document.title = `${title} · ${namespace === DEFAULT_NAMESPACE ? '' : `${namespace} · `}DistriC`;
  }, [title]);
  return (
    <div class={fill ? 'page fill' : 'page'}>
      <div class="page-head">
        {parent && (
          <span class="page-parent">
            <a href={parent.href}>{parent.title}</a>/
          </span>
        )}
        <h1>{title}</h1>
        {badges}
        <div class="row">{actions}</div>
        {description && <p>{description}</p>}
      </div>
      {children}
    </div>
  );
}

interface CardProps {
  title?: ComponentChildren;
  actions?: ComponentChildren;
  /** The content has no padding, as for a table. */
  flush?: boolean;
  children?: ComponentChildren;
}

export function Card({ title, actions, flush, children }: CardProps) {
  return (
    <section class="card">
      {title && (
        <div class="card-head">
          <h2 class="clip">{title}</h2>
          {actions && <div class="row">{actions}</div>}
        </div>
      )}
      {flush ? children : <div class="card-body stack">{children}</div>}
    </section>
  );
}

/** Names with their values, below each other or `across`. Names without a value are left out. */
export function Facts({ of, across }: { of: Record<string, ComponentChildren>; across?: boolean }) {
  const known = Object.entries(of).filter(([, value]) => value != null && value !== '' && value !== false);
  return (
    <dl class={across ? 'facts across' : 'facts'}>
      {known.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
