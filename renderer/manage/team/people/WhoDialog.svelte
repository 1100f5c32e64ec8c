<script lang="ts">
  /** Assigns a new computer to a known person, or to a name that nobody in the team has. */
  import { visible } from '../../../../main/shared/visible.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { errorOfField } from '../../../client/field-error.ts';
  import { formatNames } from '../../../client/format-names.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import ChoiceCard from '../../../ui/controls/ChoiceCard.svelte';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import Field from '../../../ui/controls/Field.svelte';
  import { preventDefault } from '../../../ui/prevent-default.ts';
  import type { KnownPerson } from './groups.ts';
  import { t } from '../messages.ts';

  interface Props {
    known: readonly KnownPerson[];
    onDone: () => void;
    onClose: () => void;
  }
  let { known, onDone, onClose }: Props = $props();

  const app = getApp();
  const form = $props.id();
  let typed = $state(app.people.me ?? '');
  /** `null` once the user types. */
  let chosen = $state<string | null>(null);
  const person = $derived(typed.trim());
  const namesake = $derived(
    chosen === null ? known.find(({ name }) => name === app.people.resolve(person)) : undefined,
  );
  const save = action(async () => {
    // The name typed at joining may be a teammate's, whose assignments must not follow.
    await app.client.rename({ person, samePerson: false });
    onDone();
  });
</script>

<ConfirmDialog
  title={t('whoTitle')}
  label={t('save')}
  {form}
  disabled={person === '' || namesake !== undefined}
  busy={save.isBusy}
  error={errorOfField(save.failure, 'person') ?? save.error}
  testid="who-dialog"
  {onClose}
>
  <form id={form} class="stack-l" onsubmit={preventDefault(() => save.run())}>
    <Field
      label={t('yourName')}
      bind:value={typed}
      error={namesake === undefined ? null : t('nameTaken', { name: visible(namesake.name) })}
      oninput={() => (chosen = null)}
    />
    <fieldset class="stack-s">
      <legend class="small-print card-title">{t('knownPeople')}</legend>
      {#each known as { name, devices } (name)}
        <ChoiceCard
          name="person"
          value={name}
          checked={chosen === name}
          words={visible(name)}
          detail={formatNames(devices)}
          testid="known-person"
          onChoose={() => {
            chosen = name;
            typed = name;
          }}
        />
      {/each}
    </fieldset>
  </form>
</ConfirmDialog>
