<script lang="ts">
  /** Editing in place for a file that the window shows as text, such as a small CSV. */
  import { ExternalLink } from '@lucide/svelte';
  import type { KeyName, Sibling } from '../../../../main/contract/index.ts';
  import { displayMessageOf } from '../../../client/client.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { notify } from '../../../ui/feedback/notices.ts';
  import EditStatus from './EditStatus.svelte';
  import OpenVersion from './OpenVersion.svelte';
  import { openWorkingCopy } from './working-copies.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    name: KeyName;
    version: Sibling;
    /** False while the stored version differs from the text on screen, or is in conflict. */
    canOpen: boolean;
  }
  let { name, version, canOpen }: Props = $props();
  const app = getApp();

  function open(): void {
    openWorkingCopy(app.client, name).catch((error: unknown) => notify('error', displayMessageOf(error)));
  }
</script>

<EditStatus {name} />
{#if app.desktop.isAvailable}
  <div class="bar">
    {#if !app.isReader}
      <Button data-testid="open-file" disabled={!canOpen} onclick={open}>
        <ExternalLink size={16} aria-hidden="true" />{t('openInProgram')}
      </Button>
    {:else}
      <OpenVersion {name} {version} />
    {/if}
  </div>
{/if}

<style>
  .bar {
    display: flex;
    justify-content: end;
    padding: var(--space-2) var(--space-4);
    border-bottom: 1px solid var(--line);
  }
</style>
