<script lang="ts">
  /** Shows the pictures that a record's field links to. */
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
  const pictures = untrack(() => new Pictures(app.client, record, { follow: () => undefined }));
  onDestroy(() => pictures.close());
  const found = $derived(linksIn(text).filter(({ isPicture }) => isPicture));

  /** `Pictures` creates the elements, so they are attached outside the template. */
  const shown: Attachment<HTMLElement> = (frame) => {
    frame.replaceChildren(...found.map(({ target, words }) => pictures.element({ kind: 'address', target }, words)));
  };
</script>

{#if found.length > 0}
  <div class={['small-print', { several: found.length > 1 }]} data-testid="field-picture" {@attach shown}></div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    gap: var(--space-2);
    margin-top: var(--space-2);
  }
  div :global(img) {
    display: block;
    max-width: min(100%, 20rem);
    max-height: 14rem;
    border-radius: var(--radius-m);
    object-fit: contain;
  }
  .several :global(img) {
    max-width: min(100%, 8rem);
    max-height: 6rem;
  }
</style>
