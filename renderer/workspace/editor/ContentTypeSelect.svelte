<script lang="ts">
  import { CONTENT_KINDS, essenceOf, contentTypeLabel } from '../../../main/shared/content-type.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import type { Entry } from './entry/entry.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    entry: Pick<Entry, 'contentType' | 'readOnly' | 'setContentType'>;
  }
  let { entry }: Props = $props();

  const app = getApp();

  const essence = $derived(essenceOf(entry.contentType));
  const foreign = $derived(!CONTENT_KINDS.some((kind) => kind.contentType === essence));
</script>

{#if !app.isReader}
  <select
    bind:value={() => essence, (contentType) => entry.setContentType(contentType)}
    disabled={entry.readOnly}
    aria-label={t('contentType')}
    data-autofocus
    data-testid="content-type"
  >
    {#each CONTENT_KINDS as kind (kind.contentType)}
      <option value={kind.contentType}>{kind.label}</option>
    {/each}
    {#if foreign}<option value={essence}>{contentTypeLabel(essence)}</option>{/if}
  </select>
{/if}

<style>
  select {
    border: 1px solid var(--line);
    cursor: pointer;
  }
</style>
