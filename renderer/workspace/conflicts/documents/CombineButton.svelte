<script lang="ts">
  /** Starts to combine. It is the footer's main action until the user picks a version to keep. */
  import Button from '../../../ui/controls/Button.svelte';
  import { getMerge } from '../merge.svelte.ts';
  import { getCombine } from './combine.svelte.ts';
  import type { DocumentVersion } from './versions.ts';
  import { t } from './messages.ts';

  let { version }: { version: DocumentVersion } = $props();
  const merge = getMerge();
  const { start } = getCombine();
</script>

<Button
  variant={merge.touched ? 'ghost' : 'primary'}
  disabled={merge.phase !== 'merging'}
  busy={start.running?.[0].number === version.number}
  onclick={() => void start.run(version)}
>
  {t('combine')}
</Button>
