/** Lets the keyboard scroll a table that is wider than its frame, and scrolls to its first change. Returns the cleanup. */
export function watchOverflow(frame: HTMLElement): () => void {
  const columns = [...frame.querySelectorAll('tr')].reduce((most, { cells }) => Math.max(most, cells.length), 0);
  frame.style.setProperty('--columns', String(columns));
  const update = (): void => {
    if (frame.scrollWidth > frame.clientWidth) frame.tabIndex = 0;
    else frame.removeAttribute('tabindex');
    const cell = frame.querySelector('[data-change]')?.parentElement;
    if (cell) frame.scrollLeft += cell.getBoundingClientRect().right - frame.getBoundingClientRect().right;
  };
  // A table that scrolls shows its header, and an observer must not resize its own element.
  const observer = new ResizeObserver(() => requestAnimationFrame(update));
  observer.observe(frame);
  return () => observer.disconnect();
}
