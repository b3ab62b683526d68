// The site has the folders of the repository. An address is a path in the site.
import { posix } from 'node:path';

/** The page that lists the manual. */
export const CONTENTS = 'docs/README.md';

export const documentAddress = (path) => path.replace(/(^|\/)README\.md$/, '$1index.md').replace(/\.md$/, '.html');

/** Returns a relative link, which works from file:// and below any path of a server. */
export function href(fromAddress, toAddress) {
  const path = posix.relative(posix.dirname(`/${fromAddress}`), `/${toAddress}`);
  return path.split('/').map(encodeURIComponent).join('/');
}
