<script lang="ts">
  /** Offers the typing that a demotion left unsaved, for copying or as a file. */
  import { fileWriteError } from '../../client/transfer-text.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Message from '../../ui/Message.svelte';
  import { notify, copySourceAndNotify } from '../../ui/feedback/notices.ts';
  import { saveFile } from '../../ui/platform/save-file.ts';
  import { t } from './messages.ts';

  interface Props {
    /** The file's name. */
    name: string;
    text: () => string;
    onDiscard: () => void;
  }
  let { name, text, onDiscard }: Props = $props();

  function copy(): void {
    void copySourceAndNotify(text(), t('copied'), t('notCopied'));
  }

  async function save(): Promise<void> {
    const saved = await saveFile(name, new Blob([text()], { type: 'text/plain' }));
    if (saved.outcome !== 'failed') return;
    const error = fileWriteError(saved.path);
    notify('error', `${error.title}. ${error.text}`);
  }
</script>

<Banner tone="warn" testid="unsaved-text">
  <Message parts={t.rich('unsaved')} />
  <span class="answers button-row">
    <Button data-testid="unsaved-copy" onclick={copy}>{t('copy')}</Button>
    <Button data-testid="unsaved-save" onclick={() => void save()}>{t('saveFile')}</Button>
    <Button variant="ghost" data-testid="unsaved-discard" onclick={onDiscard}>{t('discard')}</Button>
  </span>
</Banner>

<style>
  .answers {
    margin-top: var(--space-2);
  }
</style>
