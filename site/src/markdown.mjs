// Reads Markdown as a git host does.
import GithubSlugger from 'github-slugger';
import MarkdownIt from 'markdown-it';

export const markdown = new MarkdownIt({ html: true });

/** Returns the text of an inline token without its markup. */
export function plainText(inline) {
  const text = (token) => (token.type.endsWith('break') || token.content === '<br>' ? ' ' : token.content);
  return inline.children.map(text).join('');
}

/** Returns the tokens of a document, its headings, and the tokens of its links and images. */
export function parse(text) {
  const tokens = markdown.parse(text, {});
  const slugger = new GithubSlugger();
  const headings = [];
  const links = [];
  let line = 0;
  tokens.forEach((token, index) => {
    line = token.map ? token.map[0] + 1 : line;
    if (token.type === 'heading_open') {
      const title = plainText(tokens[index + 1]);
      token.attrSet('id', slugger.slug(title));
      headings.push({ level: Number(token.tag[1]), title, id: token.attrGet('id') });
    }
    for (const child of token.children ?? []) {
      const attribute = { link_open: 'href', image: 'src' }[child.type];
      if (attribute) links.push({ token: child, attribute, line, listed: token.level > 1 });
    }
  });
  return { tokens, headings, links };
}
