<script lang="ts">
  /** Shows an earlier version as a rendered page, with removed and added content marked. */
  import { onDestroy, untrack } from 'svelte';
  import type { Attachment } from 'svelte/attachments';
  import type { KeyName } from '../../../main/contract/index.ts';
  import { draw } from '../../content/notes/draw.ts';
  import type { Piece } from '../../content/notes/pieces.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { picturesOf } from '../../content/notes/links.ts';
  import '../../content/notes/static-page.css';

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

<article class="static-page" data-testid="history-page" {@attach compared}></article>
