<script lang="ts">
  /** What others type where somebody types here too: it is not in the field, so nobody writes over the other. */
  import { inkOf } from '../../../ui/hue.ts';
  import { writerShort } from '../../../client/writer.ts';
  import { visibleText } from '../../../../main/shared/visible.ts';
  import type { PlaceMark } from '../../text/form-marks.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    /** By somebody else, while one is in it. */
    isRemoved: boolean;
    beside: PlaceMark['beside'];
  }
  let { isRemoved, beside }: Props = $props();
  const app = getApp();
</script>

{#if isRemoved}<p class="removed" role="status" data-testid="removed-here">{t('removedByOther')}</p>{/if}
{#each beside as { member, text } (member)}
  {@const name = writerShort(app.writerOf(member))}
  <p style:--ink={inkOf(name)} data-testid="their-words"><span>{name}</span> {visibleText(text)}</p>
{/each}

<style>
  p {
    padding: 0.125rem 0 0;
    color: var(--text-muted);
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
  /** The words in the row are struck out, and not this. */
  .removed {
    display: inline-block;
  }
  span {
    color: var(--ink);
    font-weight: var(--weight-medium);
  }
</style>
