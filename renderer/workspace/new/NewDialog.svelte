<script lang="ts">
  /** The one place to start anything. Tables and folders get their name in a second step. */
  import { untrack } from 'svelte';
  import { action } from '../../client/action.svelte.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import { windowStorage } from '../../client/window-storage.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { readViewSettings } from '../../context/view-settings.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { preventDefault } from '../../ui/prevent-default.ts';
  import { t as folderText } from '../folders/messages.ts';
  import Choices from './Choices.svelte';
  import FolderFields from './FolderFields.svelte';
  import { t } from './messages.ts';
  import { NAMED_CHOICES } from './new-commands.ts';
  import TableFields from './TableFields.svelte';

  const app = getApp();
  const { overlays } = app;
  const { bucket, path, choice: requested } = untrack(() => overlays.newRequest);
  const view = $derived(readViewSettings(windowStorage, app.status?.team?.teamId ?? '', bucket).view);
  /** A table that this device has never opened has columns, but no stored view. */
  const schema = liveQuery(app, async () => (bucket === '' ? undefined : app.client.schema({ bucket })), {
    when: (event) => event.type === 'schema' && event.bucket === bucket,
  });
  const isTable = $derived(
    view === undefined
      ? schema.value?.columns.some(({ deleted, role }) => deleted !== true && role !== 'body') === true
      : view === 'table',
  );
  let choice = $state(NAMED_CHOICES.find((one) => one === requested));
  let fields = $state<{ create(): Promise<void> }>();
  const create = action(async () => fields?.create());

  function back(): void {
    create.clearError();
    choice = undefined;
  }
</script>

{#snippet footer()}
  <Button disabled={create.isBusy} onclick={back}>{t('back')}</Button>
  <Button variant="primary" type="submit" form="new-folder" busy={create.isBusy} data-testid="new-folder-make">
    {t(choice === 'folder' ? 'makeFolder' : 'makeTable')}
  </Button>
{/snippet}

<Dialog
  open
  title={choice === undefined ? folderText('newPage') : folderText('commandNew', { choice })}
  step={choice ?? ''}
  testid={choice === 'folder' ? 'new-folder' : 'new-dialog'}
  returnsFocus={overlays.open !== 'new-key'}
  onClose={() => overlays.close()}
  {...choice !== undefined && { footer }}
>
  {#if choice === undefined}
    <Choices {bucket} {path} {isTable} onName={(chosen) => (choice = chosen)} />
  {:else}
    <form
      class="stack"
      id="new-folder"
      onsubmit={preventDefault(() => create.run())}
      oninput={() => create.clearError()}
    >
      {#if choice === 'folder'}
        <FolderFields bind:this={fields} {bucket} {path} {isTable} />
      {:else}
        <TableFields bind:this={fields} {choice} />
      {/if}
      <ErrorText error={create.error} small />
    </form>
  {/if}
</Dialog>
