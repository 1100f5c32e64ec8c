<script lang="ts">
  /** The pictures that a field of a record names. */
  import { onDestroy, untrack } from 'svelte';
  import type { Attachment } from 'svelte/attachments';
  import type { KeyName } from '../../../main/contract/index.ts';
  import { linksIn } from '../../../main/shared/links/field-links.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { Pictures } from './picture-store.ts';

  interface Props {
    text: string;
    record: KeyName;
  }
  let { text, record }: Props = $props();

  const app = getApp();
  const pictures = untrack(() => new Pictures(app.client, record, () => undefined));
  onDestroy(() => pictures.close());
  const found = $derived(linksIn(text).filter(({ isPicture }) => isPicture));

  /** Outside edge: the elements come from the store of pictures. */
  const shown: Attachment<HTMLElement> = (frame) => {
    frame.replaceChildren(...found.map(({ target, words }) => pictures.element({ kind: 'address', target }, words)));
  };
</script>

{#if found.length > 0}<div data-testid="field-picture" {@attach shown}></div>{/if}

<style>
  div {
    margin-top: var(--space-2);
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  div :global(img) {
    display: block;
    max-width: min(100%, 20rem);
    max-height: 14rem;
    border-radius: var(--radius-m);
    object-fit: contain;
  }
</style>
