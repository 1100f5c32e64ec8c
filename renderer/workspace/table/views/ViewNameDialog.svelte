<script lang="ts">
  /** Asks for the name of a new view, or for the open view's new name. */
  import { untrack } from 'svelte';
  import { getApp } from '../../../context/app.svelte.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import Field from '../../../ui/controls/Field.svelte';
  import { t } from './messages.ts';
  import type { TableViews } from './table-views.svelte.ts';

  interface Props {
    views: TableViews;
  }
  let { views }: Props = $props();

  const app = getApp();
  const NAME_MAX = 80;
  const uid = $props.id();
  const renamed = untrack(() => (views.naming === 'rename' ? views.open : undefined));
  let typed = $state(renamed?.name ?? '');
  let error = $state<string | null>(null);

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    const name = typed.trim();
    if (name === '') error = t('nameMissing');
    else if (name.length > NAME_MAX) error = t('nameTooLong', { count: NAME_MAX });
    else if (name === t('all') || views.all.some((view) => view.name === name && view.id !== renamed?.id))
      error = t('nameTaken');
    else {
      void (renamed === undefined ? views.saveAs(name) : views.rename(name));
      views.naming = null;
    }
  }
</script>

<ConfirmDialog
  title={t(renamed === undefined ? 'newViewTitle' : 'renameViewTitle')}
  description={t(app.isAlone ? 'savedHintAlone' : 'sharedHint')}
  label={t('save')}
  form={uid}
  onClose={() => (views.naming = null)}
  testid="view-name-dialog"
>
  <form id={uid} {onsubmit}>
    <Field
      label={t('name')}
      bind:value={typed}
      {error}
      onfocus={(event) => event.currentTarget.select()}
      oninput={() => (error = null)}
      data-testid="view-name"
    />
  </form>
</ConfirmDialog>
