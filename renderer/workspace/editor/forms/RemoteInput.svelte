<script lang="ts">
  /** Shows teammates' input next to a field that the user is editing too, so that neither overwrites the other. */
  import { colorOf } from '../../../ui/people/hue.ts';
  import { writerShort } from '../../../client/writer.ts';
  import { visibleText } from '../../../../main/shared/visible.ts';
  import type { PlaceMark } from '../../../content/text/form-marks.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    /** A teammate removed the item or field while it had the focus. */
    isRemoved: boolean;
    beside: PlaceMark['beside'];
  }
  let { isRemoved, beside }: Props = $props();
  const app = getApp();
</script>

{#if isRemoved}<p class="removed small-print" role="status" data-testid="removed-here">{t('removedByOther')}</p>{/if}
{#each beside as { member, text } (member)}
  {const name = $derived(writerShort(app.writerOf(member)))}
  <p class="small-print" style:--ink={colorOf(name)} data-testid="their-words">
    <span>{name}</span>
    {visibleText(text)}
  </p>
{/each}

<style>
  p {
    padding: 0.125rem 0 0;
    overflow-wrap: anywhere;
  }
  /** An inline block does not inherit the row's line-through. */
  .removed {
    display: inline-block;
  }
  span {
    color: var(--ink);
    font-weight: var(--weight-medium);
  }
</style>
