// The namespace of this tab. It is the first segment of the address, as in #/@fraud/rules; `default` has no segment.

export const DEFAULT_NAMESPACE = 'default';

const SEGMENT = /^#\/(?:@|%40)([^/?]+)/;

/** Never changes: for another namespace, the console loads again, so that no data or request of this one is left. */
export const namespace = namespaceOf(location.hash);

export function namespaceOf(hash: string): string {
  return SEGMENT.exec(hash)?.[1] ?? DEFAULT_NAMESPACE;
}

/** Returns the path and the query of an address, without the namespace. */
export function placeOf(hash: string): string {
  return hash.replace(SEGMENT, '#').slice(1) || '/';
}

/** Returns the address of a place, such as `/rules?kind=window`, in a namespace. */
export function addressIn(name: string, place: string): string {
  return name === DEFAULT_NAMESPACE ? `#${place}` : `#/@${name}${place}`;
}
