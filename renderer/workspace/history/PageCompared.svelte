<script lang="ts">
  /** Shows an earlier version as a rendered page, with removed and added content marked. */
  import { onDestroy, untrack } from 'svelte';
  import type { Attachment } from 'svelte/attachments';
  import type { KeyName } from '../../../main/contract/index.ts';
  import { draw } from '../../content/notes/draw.ts';
  import type { Piece } from '../../content/notes/pieces.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { picturesOf } from '../../content/notes/links.ts';

  interface Props {
    name: KeyName;
    page: readonly (Piece | string)[];
  }
  let { name, page }: Props = $props();
  const app = getApp();
  const pictures = untrack(() => picturesOf(app, name));
  onDestroy(() => pictures.close());

  // Links are not clickable in the history.
  const parts = { link: () => undefined, picture: pictures.element.bind(pictures) };
  let drawn = new Map<string, ChildNode[]>();

  /**
   * Reuses the elements of unchanged blocks when the note changes, to keep the scroll position and avoid reloading
   * pictures.
   */
  const compared: Attachment<HTMLElement> = (node) => {
    const [before, isFirst] = [drawn, drawn.size === 0];
    drawn = new Map();
    const now = page.map((piece) => {
      const id = JSON.stringify(piece);
      const [made = ''] = before.get(id)?.splice(0, 1) ?? draw([piece], parts);
      const child = typeof made === 'string' ? new Text(made) : made;
      drawn.set(id, [...(drawn.get(id) ?? []), child]);
      return child;
    });
    for (const gone of [...before.values()].flat()) gone.remove();
    for (const [at, child] of now.entries())
      if (node.childNodes[at] !== child) node.insertBefore(child, node.childNodes[at] ?? null);
    if (isFirst) node.querySelector('[data-change]')?.scrollIntoView({ block: 'nearest' });
  };
</script>

<article data-testid="history-page" {@attach compared}></article>

<style>
  article {
    display: grid;
    gap: 0.75em;
    max-width: 46rem;
    line-height: 1.6;
  }
  article :global(:is(h1, h2, h3, h4, h5, h6)) {
    margin-top: 0.35em;
    color: var(--syntax-heading);
    font-weight: 650;
    line-height: 1.3;
  }
  article :global(h1) {
    font-size: 1.625rem;
  }
  article :global(h2) {
    font-size: 1.3125rem;
  }
  article :global(h3) {
    font-size: 1.125rem;
  }
  article :global(:is(p, li, td, th, blockquote, h1, h2, h3, h4, h5, h6)) {
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
  article :global(:is(ul, ol)) {
    padding-inline-start: 1.5em;
    list-style: disc;
  }
  article :global(ol) {
    list-style: decimal;
  }
  article :global(li[data-done]) {
    margin-inline-start: -1.25em;
    list-style: none;
  }
  article :global(blockquote) {
    padding-inline-start: 1rem;
    border-inline-start: 3px solid var(--line-strong);
    color: var(--text-muted);
  }
  article :global(blockquote[data-tone] > :first-child) {
    font-weight: 650;
  }
  article :global(mark) {
    background: var(--highlight);
    color: var(--text);
  }
  article :global(:is(pre, code)) {
    padding: 0.125em 0.3em;
    border-radius: var(--radius-s);
    background: var(--bg-sunken);
    font-family: var(--font-mono);
    font-size: 0.875em;
  }
  article :global(pre) {
    padding: 0.5rem 1rem;
    overflow-x: auto;
  }
  article :global(a) {
    text-decoration: underline;
    text-decoration-color: var(--line-strong);
    text-underline-offset: 0.2em;
  }
  article :global(table) {
    justify-self: start;
    border-collapse: collapse;
  }
  article :global(:is(td, th)) {
    min-width: 3rem;
    padding: 0.25rem 0.625rem;
    border: 1px solid var(--line);
    text-align: left;
    vertical-align: top;
  }
  article :global(img) {
    display: block;
    max-width: 100%;
    max-height: 50vh;
    border-radius: var(--radius-m);
  }
  article :global(hr) {
    width: 100%;
    border: 0;
    border-top: 1px solid var(--line-strong);
  }
  article :global([data-change]) {
    border-radius: var(--radius-s);
    color: var(--text);
    text-decoration: none;
  }
  article :global([data-change='gone']) {
    background: var(--removed-soft);
  }
  article :global([data-change='new']) {
    background: var(--added-soft);
  }
  /* Colour alone is not accessible. The page contains hidden labels for screen readers. */
  article :global([data-change='gone']:not(del, ins)::before) {
    content: '− ' / '';
    font-family: var(--font-mono);
  }
  article :global([data-change='new']:not(del, ins)::before) {
    content: '+ ' / '';
    font-family: var(--font-mono);
  }
  article :global(hr[data-change]) {
    overflow: visible;
  }
  article :global(ins[data-change]) {
    text-decoration: underline dotted;
    text-underline-offset: 0.2em;
  }
  article :global(del[data-change]) {
    text-decoration: line-through;
    text-decoration-color: var(--text-muted);
  }
  article :global(del[data-change] + ins) {
    margin-inline-start: 0.2em;
  }
  article :global([data-change] img) {
    outline: 3px dashed var(--removed-soft);
  }
  article :global([data-change='new'] img) {
    outline: 3px solid var(--added-soft);
  }
</style>
