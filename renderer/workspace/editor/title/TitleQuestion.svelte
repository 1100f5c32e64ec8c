<script lang="ts">
  /** Asks which title a note should keep after two people have renamed it differently. */
  import type { KeyName } from '../../../../main/contract/index.ts';
  import { visibleTitle } from '../../../../main/shared/meaning/rows.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { displayMessageOf } from '../../../client/client.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Banner from '../../../ui/feedback/Banner.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import { notify } from '../../../ui/feedback/notices.ts';
  import type { Entry } from '../entry/entry.svelte.ts';
  import { t } from '../messages.ts';
  import { visiblePlace } from '../../../client/folder-names.ts';

  interface Props {
    entry: Entry;
    other: KeyName;
  }
  let { entry, other }: Props = $props();
  const { moves } = getApp();

  function titleOf({ bucket, key }: KeyName): string {
    return other.bucket === entry.bucket ? visibleTitle(key) : visiblePlace(bucket, key);
  }

  const answer = action((choose: () => Promise<void>) =>
    choose().catch((error: unknown) => notify('error', displayMessageOf(error))),
  );

  async function useOther(): Promise<void> {
    const isMoved = await moves.move({ bucket: entry.bucket, key: entry.key, isFolder: false }, other);
    if (!isMoved) throw new Error(moves.error ?? t('renameFailed'));
  }
</script>

<Banner tone="info" testid="other-title">
  {t('alsoRenamed', { title: titleOf(other) })}
  <span class="answers button-row">
    <Button data-testid="keep-title" onclick={() => void answer.run(() => entry.keepTitle())}>
      {t('keepTitle', { title: titleOf(entry) })}
    </Button>
    <Button data-testid="use-title" onclick={() => void answer.run(useOther)}>
      {t('useTitle', { title: titleOf(other) })}
    </Button>
  </span>
</Banner>

<style>
  /* A title can be longer than a line, so the buttons wrap. */
  .answers {
    padding-top: var(--space-2);
  }
  .answers :global(button) {
    max-width: 100%;
    padding-block: var(--space-1);
    overflow-wrap: anywhere;
    white-space: normal;
  }
</style>
