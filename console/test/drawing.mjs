// Reads a graph as the browser has drawn it.

/** Returns the texts of the signs and the ids of the steps that match a selector, in the order of the chart. */
export async function labels(page, selector = '') {
  const texts = await page.locator(`.graph-sign${selector}, .graph-node${selector} .strong`).allTextContents();
  return texts.map((text) => text.replaceAll('\n', ' '));
}

/** Returns a sentence for each figure that is cut off, or covers an edge or another figure. */
export function flaws(page) {
  return page.locator('.graph-edges').evaluateAll((frames) => {
    const holds = (a, b) => a.left <= b.left + 1 && a.right >= b.right - 1 && a.top <= b.top + 1 && a.bottom >= b.bottom - 1;
    const meets = (a, b) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;
    function textBox(span) {
      const range = document.createRange();
      range.selectNodeContents(span);
      return range.getBoundingClientRect();
    }
    return frames.flatMap((svg) => {
      const frame = svg.getBoundingClientRect();
      const zoom = frame.width / Number(svg.getAttribute('width'));
      const points = [...svg.querySelectorAll('path')]
        .flatMap((path) => Array.from({ length: path.getTotalLength() / 4 }, (_, i) => path.getPointAtLength(4 * i)))
        .map(({ x, y }) => new DOMRect(frame.left + x * zoom, frame.top + y * zoom));
      const figures = [...svg.parentElement.children].filter((it) => it !== svg);
      const boxes = figures.map((it) => it.getBoundingClientRect());
      return figures.flatMap((figure, index) => {
        const box = boxes[index];
        const texts = [...figure.querySelectorAll('.graph-sign > span, .grow > span')].map(textBox);
        return [
          !(holds(frame, box) && texts.every((text) => holds(box, text))) && 'is cut off',
          points.some((point) => meets(box, point)) && 'covers an edge',
          boxes.some((other) => other !== box && meets(box, other)) && 'covers a figure',
        ].flatMap((flaw) => (flaw ? `'${figure.textContent}' ${flaw}` : []));
      });
    });
  });
}
