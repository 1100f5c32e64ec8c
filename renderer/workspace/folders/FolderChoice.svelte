<script lang="ts">
  /**
   * A folder selector for windows too narrow for the sidebar's folder list. Place it directly before the heading that
   * it replaces.
   */
  import { withSlashes } from '../../../main/shared/meaning/rows.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { t } from './messages.ts';
  import { folderName } from '../../client/folder-names.ts';

  interface Props {
    bucket: string;
    /** The open subfolder. */
    path?: string;
  }
  let { bucket, path = '' }: Props = $props();
  const app = getApp();
</script>

<label>
  <span class="visually-hidden">{t('folder')}</span>
  <select
    value={bucket}
    onchange={({ currentTarget }) => app.router.go({ screen: 'keys', bucket: currentTarget.value })}
    data-testid="folder-choice"
  >
    {#each [...new Set([...(app.buckets ?? []), bucket])] as name (name)}
      <option value={name}>
        {visible(name === bucket && path !== '' ? `${folderName(name)}/${withSlashes(path)}` : folderName(name))}
      </option>
    {/each}
  </select>
</label>

<style>
  label {
    display: none;
  }
  select {
    width: 100%;
    border: 1px solid var(--line);
    font-weight: var(--weight-strong);
  }
  @media (max-width: 52rem) {
    label {
      display: block;
      flex: 1 1 14rem;
      min-width: 0;
    }
    label + :global(h2) {
      position: absolute;
      clip-path: inset(50%);
    }
  }
  /* A phone's header wraps, so a preferred width would push the buttons to a second line. */
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    label {
      flex-basis: 0;
    }
  }
</style>
