<script lang="ts">
  /** Edits the names of this device and its user. */
  import { untrack } from 'svelte';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import { writerOfMember, writerText } from '../../client/writer.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { notify } from '../../ui/feedback/notices.ts';
  import { OwnNamesForm } from './own-names.svelte.ts';
  import SamePersonDialog from './SamePersonDialog.svelte';
  import { t } from './messages.ts';
  import Message from '../../ui/Message.svelte';

  const app = getApp();
  const names = new OwnNamesForm({
    client: app.client,
    onSaved: () => {
      app.undo.pushFinal('settings');
      notify('success', t('namesSaved'));
      void app.refreshTeam();
    },
  });
  const shown = $derived(app.self === null ? '' : writerText(writerOfMember(app.self)));
  let isAsking = $state(false);

  // Loads the names whenever the connection opens.
  $effect(() => {
    const isOpen = app.connection === 'open';
    untrack(() => isOpen && void names.read());
  });

  $effect(() => {
    const { me } = app.people;
    if (names.isKnown && me !== null) untrack(() => names.suggest(me));
  });

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    if (names.replacedPerson === null) void names.save();
    else isAsking = true;
  }

  function onAnswer(samePerson: boolean): void {
    isAsking = false;
    void names.save({ samePerson });
  }
</script>

<section aria-labelledby="settings-names" data-testid="settings-names">
  <h2 class="card-title" id="settings-names">{t('names')}</h2>
  <form class="outlined stack-l" {onsubmit} aria-busy={names.request.isBusy}>
    <div class="fields">
      <Field
        label={t('personName')}
        bind:value={names.person}
        placeholder={t('personNameExample')}
        hint={
          names.replacedPerson !== null && names.person === names.suggested
            ? t('personNameCorrected')
            : t('personNameHint')
        }
        error={names.personError}
        disabled={!names.isKnown}
        data-testid="own-person"
      />
      <Field
        label={t('deviceName')}
        bind:value={names.name}
        placeholder={t('deviceNameExample')}
        hint={t('deviceNameHint')}
        error={names.nameError}
        disabled={!names.isKnown}
        data-testid="own-name"
      />
    </div>
    {#if names.personError === null && names.nameError === null}
      <ErrorText error={names.request.error} small testid="own-names-error" />
    {/if}
    <div class="foot small-print">
      <p data-testid="own-names-shown">
        {#if shown !== ''}<Message parts={t.rich('shownAs', { name: shown })} />{/if}
      </p>
      <Button
        type="submit"
        variant="primary"
        busy={names.request.isBusy && names.isChanged}
        disabled={!names.isChanged}
        data-testid="save-own-names"
      >
        {t('save')}
      </Button>
    </div>
  </form>
</section>
{#if isAsking && names.replacedPerson !== null}
  <SamePersonDialog
    from={names.replacedPerson}
    to={names.person.trim()}
    {onAnswer}
    onClose={() => (isAsking = false)}
  />
{/if}

<style>
  form {
    padding: var(--space-4);
  }
  .fields {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(14rem, 1fr));
    gap: var(--space-4);
  }
  .foot {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-4);
    align-items: center;
    justify-content: space-between;
  }
  .foot p {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .foot :global(strong) {
    color: var(--text);
    font-weight: var(--weight-medium);
  }
</style>
