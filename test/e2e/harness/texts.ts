/** Reads the texts of a page, and finds those that do not fit. */
import type { Page } from 'playwright-core';

/** Everything that a person can see or hear, except key caps, code and content marked as English. */
export function displayedTexts(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const attributes = ['aria-label', 'aria-description', 'aria-valuetext', 'title', 'placeholder', 'alt'];
    const texts = [...document.body.querySelectorAll('*')]
      .filter((element) => element.closest('kbd, code, script, style, [lang=en]') === null)
      .flatMap((element) => [
        ...[...element.childNodes].map((node) => (node instanceof Text ? node.data : '')),
        ...attributes.map((name) => element.getAttribute(name) ?? ''),
      ]);
    return [document.title, ...texts].map((text) => text.trim()).filter((text) => text !== '');
  });
}

/** Texts that extend beyond a box around them, unless the box ends them with an ellipsis or is meant to scroll. */
export function overflowingTexts(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const TOLERANCE_PX = 2;
    const findings: string[] = [];
    const exceededBox = (text: DOMRect, element: Element | null): Element | null => {
      if (element === null) return null;
      const style = getComputedStyle(element);
      const box = element.getBoundingClientRect();
      if (style.display === 'inline' || style.display === 'contents') return exceededBox(text, element.parentElement);
      const isHiddenVisually = box.width <= 1 || box.height <= 1;
      const isTruncated = style.textOverflow === 'ellipsis' || style.webkitLineClamp !== 'none';
      const scrolls = /auto|scroll/.test(style.overflowX);
      const isWideContent = scrolls && element.querySelector('table, [role=grid], [role=table], pre') !== null;
      // Hints that do not fit wrap onto a hidden second line by design.
      const isDropped = style.flexWrap === 'wrap' && style.overflowY === 'hidden' && text.top >= box.bottom;
      if (isHiddenVisually || isDropped || isTruncated || isWideContent) return null;
      const isBeside = text.left < box.left - TOLERANCE_PX || text.right > box.right + TOLERANCE_PX;
      const isClipped = /hidden|clip/.test(style.overflowY) || element.matches('button');
      if (isBeside || (isClipped && text.bottom > box.bottom + TOLERANCE_PX)) return element;
      return scrolls || /absolute|fixed/.test(style.position) ? null : exceededBox(text, element.parentElement);
    };
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const text = node.textContent?.trim() ?? '';
      const parent = node.parentElement;
      if (text === '' || parent?.checkVisibility({ visibilityProperty: true }) !== true || parent.closest('svg'))
        continue;
      const range = document.createRange();
      range.selectNode(node);
      const box = exceededBox(range.getBoundingClientRect(), parent);
      if (box !== null) findings.push(`"${text.slice(0, 40)}" overflows ${box.localName}.${box.classList[0] ?? ''}`);
    }
    return findings;
  });
}
