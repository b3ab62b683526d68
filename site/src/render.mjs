// Turns documents and source files into HTML. The grammar of the editor extension highlights the rule language.
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { bundledLanguages, createCssVariablesTheme, createHighlighter } from 'shiki';
import { href } from './addresses.mjs';
import { markdown, plainText } from './markdown.mjs';

const GRAMMAR = new URL('../../grammar/vscode/syntaxes/distric.tmLanguage.json', import.meta.url);
/** Longer texts stay plain, because highlighting takes most of the time of the build. */
const HIGHLIGHTED_CHARACTERS_MAX = 20_000;
const escape = markdown.utils.escapeHtml;

/** A block of code begins with its language, and optionally the name of its file. */
const fenceInfo = (token) => token.info.trim().split(/\s+/);
const extension = (page) => posix.extname(page.path).slice(1);

/** Returns a function that gives the HTML of one of these pages. */
export async function createRenderer(pages) {
  const highlight = await highlighterFor(pages);
  Object.assign(markdown.renderer.rules, {
    fence(tokens, index) {
      const [language, file] = fenceInfo(tokens[index]);
      const code = tokens[index].content;
      if (language === 'mermaid') return `<pre class="mermaid" tabindex="0">${escape(code)}</pre>\n`;
      const figure = ['console', 'text'].includes(language) ? '<figure class="terminal">' : '<figure>';
      return `${figure}${file ? `<figcaption>${escape(file)}</figcaption>` : ''}${highlight(code, language)}</figure>\n`;
    },
    heading_close(tokens, index) {
      const id = escape(tokens[index - 2].attrGet('id'));
      return `<a class="anchor" href="#${id}" aria-label="Link to this section"></a></${tokens[index].tag}>\n`;
    },
    table_open(tokens, index) {
      labelCells(
        tokens.slice(
          index,
          tokens.findIndex((it, place) => place > index && it.type === 'table_close'),
        ),
      );
      return '<div class="table" tabindex="0"><table>\n';
    },
    table_close: () => '</table></div>\n',
    html_block: htmlAsText,
    html_inline: htmlAsText,
  });
  return (page) => {
    if (page.tokens) return markdown.renderer.render(page.tokens, markdown.options, {});
    const download = `<p><a href="${href(page.address, page.path)}" download>The plain file</a></p>`;
    return `<h1>${escape(page.title)}</h1>${download}<figure>${highlight(page.text, extension(page))}</figure>`;
  };
}

/** Gives each cell the name of its column, because a phone shows the cells of a wide table below each other. */
function labelCells(table) {
  const names = table.filter((token, index) => table[index - 1]?.type === 'th_open').map(plainText);
  const cells = table.filter((token) => token.type === 'td_open');
  cells.forEach((cell, index) => cell.attrSet('data-column', names[index % names.length]));
}

/** Keeps line breaks, drops comments, and shows other HTML as text. So no page can load a script or a font. */
function htmlAsText(tokens, index) {
  const { content } = tokens[index];
  return content === '<br>' ? content : escape(content.replace(/<!--.*?-->/gs, ''));
}

async function highlighterFor(pages) {
  const fences = (page) => page.tokens.filter((token) => token.type === 'fence').map((token) => fenceInfo(token)[0]);
  const used = new Set(pages.flatMap((page) => (page.tokens ? fences(page) : extension(page))));
  const known = [...used].filter((language) => language in bundledLanguages);
  const distric = { ...JSON.parse(readFileSync(GRAMMAR, 'utf8')), name: 'distric' };
  const theme = createCssVariablesTheme({ name: 'site', variablePrefix: '--code-' });
  const highlighter = await createHighlighter({ langs: [distric, ...known], themes: [theme] });
  return (code, language) => {
    const highlighted = [distric.name, ...known].includes(language) && code.length <= HIGHLIGHTED_CHARACTERS_MAX;
    // With a time limit, the colours would depend on the load of the machine.
    const options = { lang: highlighted ? language : 'text', theme: 'site', tokenizeTimeLimit: 0 };
    return highlighter.codeToHtml(code.trimEnd(), options);
  };
}
