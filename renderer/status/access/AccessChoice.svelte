<script lang="ts">
  /** Chooses what a new device may do. While access is off, a limit offers to switch it on. */
  import type { Access } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { ACCESS_LEVELS } from './access-text.ts';
  import EnableAccess from './EnableAccess.svelte';
  import { t } from './messages.ts';

  interface Props {
    value: Access;
  }
  let { value = $bindable() }: Props = $props();

  const app = getApp();
  const isOn = $derived(app.status?.teamAccess.enabled === true);
  let select = $state<HTMLElement>();
</script>

<div class="choice">
  <label>
    {t('newDevice')}
    <select bind:this={select} bind:value data-testid="access-choice">
      {#each ACCESS_LEVELS as level (level)}
        <option value={level}>{t(level === 'admin' && !isOn ? 'likeEverybody' : `${level}May`)}</option>
      {/each}
    </select>
  </label>
  {#if !isOn && value !== 'admin'}
    <p>{t('needsEnabling')}</p>
    <EnableAccess onEnabled={() => select?.focus()} />
  {/if}
</div>

<style>
  .choice {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }

  label {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-3);
    font-weight: var(--weight-medium);
  }

  select {
    max-width: 100%;
    font-weight: 400;
  }
</style>
