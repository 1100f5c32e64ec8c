<script lang="ts">
  /** Saves and opens a file that the window shows as text, such as a small CSV. */
  import { Download, ExternalLink } from '@lucide/svelte';
  import type { KeyName, Sibling } from '../../../../main/contract/index.ts';
  import { readKey } from '../../../../main/shared/reads.ts';
  import { displayMessageOf } from '../../../client/client.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { notify } from '../../../ui/feedback/notices.ts';
  import EditStatus from './EditStatus.svelte';
  import { saveVersion } from './open-version.ts';
  import OpenVersion from './OpenVersion.svelte';
  import { openWorkingCopy } from './working-copies.svelte.ts';
  import { t as fileText } from '../messages.ts';
  import { t } from './messages.ts';

  interface Props {
    name: KeyName;
    version: Sibling;
    /** False while the stored version differs from the text on screen, or is in conflict. */
    canOpen: boolean;
  }
  let { name, version, canOpen }: Props = $props();
  const app = getApp();

  const report = (error: unknown): void => notify('error', displayMessageOf(error));

  /** Pending typing is stored first, and replaces the shown version. In a conflict, that is this device's own. */
  async function save(): Promise<void> {
    const shown = version;
    await app.moves.settle(name);
    const live = (await readKey(app.client, name)).siblings.filter(({ deleted }) => !deleted);
    const own = live.findLast(({ writtenBy }) => writtenBy === app.status?.memberId);
    await saveVersion(app.client, name, live.find(({ dot }) => dot === shown.dot) ?? own ?? live[0] ?? shown);
  }
</script>

<EditStatus {name} />
<div class="bar inline-s">
  {#if app.desktop.isAvailable && !app.isReader}
    <Button
      data-testid="open-file"
      disabled={!canOpen}
      onclick={() => void openWorkingCopy(app.client, name).catch(report)}
    >
      <ExternalLink size={16} aria-hidden="true" />{t('openInProgram')}
    </Button>
  {:else if app.desktop.isAvailable}
    <OpenVersion {name} {version} />
  {/if}
  <Button data-testid="save-file" onclick={() => void save().catch(report)}>
    <Download size={16} aria-hidden="true" />{fileText('saveAs')}
  </Button>
</div>

<style>
  .bar {
    flex-wrap: wrap;
    justify-content: end;
    padding: var(--space-2) var(--space-4);
    border-bottom: 1px solid var(--line);
  }
</style>
