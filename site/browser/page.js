// The script of each page: opens the menu, loads the search and draws the pictures.
const PICTURE_SCALE_MIN = 0.65;

const assets = document.currentScript.src;
const field = document.querySelector('input');
const menu = document.querySelector('#menu');
const navigation = document.querySelector('#navigation');

function loadSearch() {
  document.head.append(Object.assign(document.createElement('script'), { src: new URL('search.js', assets) }));
}

field.addEventListener('focus', loadSearch, { once: true });
if (document.activeElement === field) field.dispatchEvent(new Event('focus'));
field.form.addEventListener('submit', (event) => event.preventDefault());
document.addEventListener('keydown', (event) => {
  if (event.key === '/' && event.target !== field) {
    event.preventDefault();
    field.focus();
  }
});

menu.addEventListener('click', () => (menu.ariaExpanded = String(menu.ariaExpanded !== 'true')));
navigation.scrollTop = (navigation.querySelector('[aria-current]')?.offsetTop ?? 0) - navigation.clientHeight / 2;

if (globalThis.mermaid) {
  const dark = matchMedia('(prefers-color-scheme: dark)').matches;
  const { fontFamily } = getComputedStyle(document.body);
  mermaid.initialize({
    startOnLoad: false,
    suppressErrorRendering: true,
    theme: dark ? 'dark' : 'neutral',
    fontFamily,
    // Narrow boxes keep the text readable on a phone.
    flowchart: { minNodeWidth: 0, wrappingWidth: 220, nodeSpacing: 20, rankSpacing: 35, padding: 8 },
    state: { minNodeWidth: 0, nodeSpacing: 20 },
  });
  mermaid.run().finally(() => {
    // A wide picture scrolls instead of becoming unreadable.
    for (const picture of document.querySelectorAll('pre.mermaid > svg')) {
      picture.style.minWidth = `${picture.viewBox.baseVal.width * PICTURE_SCALE_MIN}px`;
    }
    document.documentElement.dataset.pictures = 'done';
    // Pictures change the height of the text above an anchor.
    document.querySelector(':target')?.scrollIntoView();
  });
}
