<script lang="ts">
  /** Asks whether a new user name corrects the old one. */
  import { visible } from '../../../main/shared/visible.ts';
  import { formatNames } from '../../client/format-names.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import ChoiceCard from '../../ui/controls/ChoiceCard.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import { t } from './messages.ts';

  interface Props {
    from: string;
    to: string;
    onAnswer: (samePerson: boolean) => void;
    onClose: () => void;
  }
  let { from, to, onAnswer, onClose }: Props = $props();

  const app = getApp();
  const names = $derived({ from: visible(from), to: visible(to) });
  const teammate = $derived(app.people.isMe(to) ? undefined : app.people.find(to));
  const others = $derived(
    app.people.find(from)?.devices.filter(({ memberId }) => memberId !== app.status?.memberId) ?? [],
  );
  let chosen = $state<boolean>();
  /** A shared name has no default, because "same person" could merge two people or rename a namesake. */
  const samePerson = $derived(chosen ?? (teammate === undefined && others.length === 0 ? true : undefined));
</script>

<ConfirmDialog
  title={t('samePersonTitle')}
  label={t('save')}
  disabled={samePerson === undefined}
  testid="same-person-dialog"
  confirmTestid="confirm-person"
  onConfirm={() => onAnswer(samePerson === true)}
  {onClose}
>
  {#if teammate !== undefined}<p>{t('teammatesName', { name: visible(teammate.name) })}</p>{/if}
  <div class="stack-s" role="radiogroup" aria-label={t('samePersonTitle')}>
    <ChoiceCard
      name="same-person"
      value="same"
      checked={samePerson === true}
      words={t('samePerson')}
      detail={t('samePersonText', names)}
      testid="same-person"
      onChoose={() => (chosen = true)}
    />
    <ChoiceCard
      name="same-person"
      value="other"
      checked={samePerson === false}
      words={t('otherPerson')}
      detail={t('otherPersonText', { from: names.from })}
      testid="other-person"
      onChoose={() => (chosen = false)}
    />
  </div>
  {#if samePerson === false}
    <p class="small-print" role="status">{t('handedOn', { to: names.to })}</p>
  {:else if samePerson === true && others.length > 0}
    <p class="small-print" role="status">
      {t(app.isReader ? 'renameOthers' : 'othersFollow', {
        from: names.from,
        devices: formatNames(others.map(({ name }) => visible(name))),
      })}
    </p>
  {/if}
</ConfirmDialog>
