<script lang="ts">
  /** Makes another name an alias of a person, or separates an alias again. */
  import { personKey } from '../../../../main/shared/people/names.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Field from '../../../ui/controls/Field.svelte';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import { preventDefault } from '../../../ui/prevent-default.ts';
  import { t } from '../messages.ts';

  let { to, onClose }: { to: string; onClose: () => void } = $props();

  const app = getApp();
  const form = $props.id();
  let typed = $state('');
  const from = $derived(typed.trim());
  const merge = action(async () => {
    const names = { from, to };
    const before = app.people.resolve(from);
    const undo = async (): Promise<void> => {
      if (personKey(before) === personKey(names.from)) await app.client.separatePerson({ name: names.from });
      else await app.client.mergePeople({ from: names.from, to: before });
    };
    await app.client.mergePeople(names);
    app.undo.announce({ label: t('merged', { from: visible(names.from), to: visible(names.to) }), undo });
    onClose();
  });
  const separate = action((name: string) => app.client.separatePerson({ name }));
</script>

<ConfirmDialog
  title={t('mergeTitle')}
  description={t('mergeText', { name: visible(to) })}
  label={t('merge')}
  {form}
  disabled={from === '' || app.people.resolve(from) === to}
  busy={merge.isBusy}
  error={merge.error ?? separate.error}
  testid="merge-people-dialog"
  {onClose}
>
  <form id={form} onsubmit={preventDefault(() => merge.run())}>
    <Field label={t('otherName')} hint={t('otherNameHint')} bind:value={typed} />
  </form>
  {#each app.people.find(to)?.aliases ?? [] as alias (alias)}
    <div class="inline">
      <p>{t('formerly', { names: visible(alias) })}</p>
      <Button
        variant="ghost"
        aria-label={t('separateName', { name: visible(alias) })}
        onclick={() => void separate.run(alias)}
      >
        {t('separate')}
      </Button>
    </div>
  {/each}
</ConfirmDialog>

<style>
  p {
    flex: 1;
    overflow-wrap: anywhere;
  }
</style>
