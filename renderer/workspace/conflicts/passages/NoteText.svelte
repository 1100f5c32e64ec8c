<script lang="ts">
  /** A note or an excerpt, formatted as in the editor. It contains no controls, so it can be the label of a button. */
  import type { KeyName, WrittenTarget } from '../../../../main/contract/index.ts';
  import { shownTarget } from '../../../../main/shared/links/targets.ts';
  import type { Pictures } from '../../../content/files/picture-store.ts';
  import { draw } from '../../../content/notes/draw.ts';
  import { picturesOf } from '../../../content/notes/links.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { t } from '../messages.ts';
  import { UNDECIDED } from '../model/outcome.ts';
  import { watchOverflow } from '../tabular/overflow.ts';
  import { buildPassageExcerpt, plainTextOf, type Part } from './excerpt.ts';
  import { getNoteName } from './note-context.ts';
  import type { Enclosure } from './note-structure.ts';
  import '../../../content/notes/static-page.css';

  interface Props {
    text: string;
    /** An earlier text. Differences from it are marked. */
    against?: string | undefined;
    showsReplaced?: boolean;
    name?: KeyName | undefined;
    isMarkdown?: boolean;
    enclosure?: Enclosure | undefined;
    charsMax?: number;
  }
  let {
    text,
    against,
    showsReplaced = false,
    name,
    isMarkdown = true,
    enclosure = { is: 'page' },
    charsMax = 100_000,
  }: Props = $props();
  const app = getApp();
  const mergedNote = getNoteName();

  const cut = (whole: string): string => (whole.length > charsMax ? `${whole.slice(0, charsMax)}…` : whole);
  // Derived strings keep an unchanged text from being drawn again after each choice.
  const shown = $derived(cut(text));
  const earlier = $derived(against && cut(against));
  const parts = $derived(
    buildPassageExcerpt(shown, isMarkdown ? enclosure : undefined, earlier, showsReplaced).flatMap(withOpenMarks),
  );

  function withOpenMarks(part: Part): readonly Part[] {
    if (typeof part !== 'string') return [{ ...part, in: part.in.flatMap(withOpenMarks) }];
    const mark: Part = { tag: 'mark', in: [t('undecided')] };
    return part.split(UNDECIDED).flatMap((words, index) => (index === 0 ? [words] : [mark, words]));
  }

  function removalsIn(part: Part): readonly string[] {
    if (typeof part === 'string') return [];
    return part.change === 'gone' ? [plainTextOf([part]).trim()] : part.in.flatMap(removalsIn);
  }

  /** An accessible name has no strikethrough, so removed words would be read as part of the text. */
  function readRemovalsLast(root: HTMLElement): void {
    for (const gone of root.querySelectorAll('[data-change="gone"]')) gone.ariaHidden = 'true';
    const text = parts
      .flatMap(removalsIn)
      .filter((words) => words !== '')
      .join(', ');
    if (text === '') return;
    root.append(
      Object.assign(document.createElement('span'), {
        className: 'visually-hidden',
        textContent: t('removedText', { text }),
      }),
    );
  }

  function link(element: HTMLElement, target: WrittenTarget): void {
    if (element.textContent !== shownTarget(target)) element.title = shownTarget(target);
  }

  function show(root: HTMLElement): () => void {
    const note = name ?? mergedNote;
    let pictures: Pictures | undefined;
    const picture = (target: WrittenTarget, words: string): HTMLElement | null => {
      if (note === undefined) return null;
      pictures ??= picturesOf(app, note);
      const frame = Object.assign(document.createElement('span'), {
        role: 'img',
        ariaLabel: words || shownTarget(target),
      });
      frame.append(Object.assign(pictures.element(target, words), { inert: true }));
      return frame;
    };
    root.replaceChildren(...draw(parts, { link, picture }));
    // The note's headings are not part of the screen's outline.
    for (const heading of root.querySelectorAll('h1, h2, h3, h4, h5, h6')) heading.role = 'none';
    if (root.closest('label') !== null) readRemovalsLast(root);
    return enclosure.is === 'csv' ? watchOverflow(root) : () => pictures?.close();
  }
</script>

<div class={['static-page', { csv: enclosure.is === 'csv' }]} data-testid="note-text" {@attach show}></div>

<style>
  div {
    grid-template-columns: minmax(0, 1fr);
    gap: 0.5em;
    font-size: var(--size-m);
  }
  div.static-page {
    max-width: none;
  }
  div.static-page :global(h1) {
    font-size: 1.4em;
  }
  div.static-page :global(h2) {
    font-size: 1.25em;
  }
  div.static-page :global(h3) {
    font-size: 1.125em;
  }
  div.static-page :global(pre) {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  :global(label) div.static-page > :global(:is(h1, h2, h3, h4, h5, h6)) {
    margin-top: 0;
  }
  .csv {
    position: relative;
    overflow-x: auto;
  }
  .csv :global(table) {
    width: 100%;
    table-layout: fixed;
  }
  .csv :global(:is(td, th)) {
    padding-inline: var(--space-1);
    white-space: pre-wrap;
  }
  .csv :global(ins) {
    display: inline-block;
  }
  /* A table of five or more columns scrolls rather than shrinks, and its first column stays in view. */
  .csv :global(table:has(tr > :nth-child(5))) {
    min-width: calc(var(--columns) * 5.5rem);
  }
  .csv:global([tabindex] tr > :first-child) {
    position: sticky;
    left: -1px;
    background: var(--bg-sunken);
  }
  /* A removed item takes no number. */
  div :global(li[data-change='gone']) {
    display: block;
  }
  /* Two links may differ only in their address. */
  div :global([data-change] a[title]::after) {
    content: ' (' attr(title) ')';
    font-size: var(--size-xs);
  }
</style>
