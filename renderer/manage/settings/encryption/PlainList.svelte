<script lang="ts">
  /** Lists what the encryption does not cover. */
  import type { PlainPlace } from '../../../../main/contract/index.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { t } from './messages.ts';

  const KINDS = [
    'plainOpened',
    'plainExports',
    'plainBackups',
    'plainHistory',
    'plainDrafts',
    'plainTraces',
    'plainPhones',
    'plainOthers',
  ] as const;

  const { places }: { places: readonly PlainPlace[] } = $props();
</script>

<div class="stack-s" data-testid="stays-plain">
  <ul>
    {#each KINDS as kind (kind)}<li>{t(kind)}</li>{/each}
  </ul>
  {#if places.length > 0}
    <p>{t('plainPlaces')}</p>
    <ul>
      {#each places as { path }, index (index)}
        <li><code>{visible(path)}</code></li>
      {/each}
    </ul>
  {/if}
</div>

<style>
  div {
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
  ul {
    display: grid;
    gap: var(--space-1);
    padding-inline-start: var(--space-5);
    list-style: disc;
  }
</style>
