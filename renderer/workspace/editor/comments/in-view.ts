/** Attachments that bring a comment into view, and report that it has been seen. */
import type { Attachment } from 'svelte/attachments';

/** A comment that only passes by, while the page scrolls or loads, has not been seen. */
const SEEN_MS = 600;

export function whenSeen(onSeen: () => void): Attachment {
  return (element) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isInView = false;
    const restart = (): void => {
      clearTimeout(timer);
      if (isInView && !document.hidden) timer = setTimeout(() => document.hasFocus() && onSeen(), SEEN_MS);
    };
    const observer = new IntersectionObserver((entries) => {
      isInView = entries.at(-1)?.isIntersecting === true;
      restart();
    });
    // The last child holds the text. The author's name alone does not count.
    observer.observe(element.lastElementChild ?? element);
    window.addEventListener('focus', restart);
    document.addEventListener('visibilitychange', restart);
    return () => {
      clearTimeout(timer);
      observer.disconnect();
      window.removeEventListener('focus', restart);
      document.removeEventListener('visibilitychange', restart);
    };
  };
}

/** Focuses the element, and follows it while the page above it loads, until the user does something. */
export const keepInView: Attachment<HTMLElement> = (element) => {
  const events = ['wheel', 'pointerdown', 'keydown'];
  const observer = new ResizeObserver(() => element.scrollIntoView({ block: 'nearest' }));
  const stop = (): void => {
    observer.disconnect();
    for (const event of events) window.removeEventListener(event, stop, true);
  };
  element.focus();
  observer.observe(element.closest('section')?.parentElement ?? element);
  for (const event of events) window.addEventListener(event, stop, true);
  return stop;
};
