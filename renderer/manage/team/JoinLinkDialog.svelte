<script lang="ts">
  /** Asks before using a `ringleaf://join/…` link, since any web page can contain one. */
  import { untrack } from 'svelte';
  import { action } from '../../client/action.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { teamDisplayName, teamsOf } from '../../exchange/other-teams/teams.svelte.ts';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { Welcome } from './welcome.svelte.ts';
  import EncryptionStep from './EncryptionStep.svelte';
  import InviteSaying from './InvitePreview.svelte';
  import PersonField from './PersonField.svelte';
  import { t } from './messages.ts';

  interface Props {
    invite: string;
  }
  let { invite }: Props = $props();

  const app = getApp();
  const welcome = new Welcome(app);
  const team = $derived(app.status?.membership?.status === 'removed' ? null : (app.status?.team ?? null));
  const teams = teamsOf(app);
  /** Another team of this device that the link leads to. */
  const other = $derived(app.joinedTeams.find(({ teamId }) => teamId === welcome.reading.facts?.teamId));
  const isOwn = $derived(other !== undefined || (team !== null && welcome.reading.facts?.teamId === team.teamId));
  const joinFurther = action(() => teams.add({ invite: welcome.invite }));
  const close = (): void => app.router.dropInvite();
  welcome.choose('join');
  welcome.onDone = close;

  welcome.invite = `ringleaf://join/${untrack(() => invite)}`;
  welcome.readInvite();
</script>

<Dialog
  open
  title={team === null ? t('linkTitle') : isOwn ? t('linkToOwnTeamTitle') : t('linkToOtherTeamTitle')}
  description={
    team === null
      ? t('linkText')
      : isOwn
        ? t('linkToOwnTeam', { team: other === undefined ? app.teamTitle : teamDisplayName(other) })
        : t('linkToOtherTeam', { team: app.teamTitle })
  }
  testid="join-link-dialog"
  onClose={close}
>
  {#if welcome.reading.facts !== null}
    {#if !isOwn}<InviteSaying facts={welcome.reading.facts} />{/if}
  {:else}
    <p class="code fine-print">{invite.length > 48 ? `${invite.slice(0, 47)}…` : invite}</p>
  {/if}
  {#if team === null && welcome.reading.error === null}<PersonField {welcome} />{/if}
  <ErrorText error={welcome.reading.error} small />
  <ErrorText error={welcome.error} small />
  <ErrorText error={joinFurther.error} small />
  <p role="status">{welcome.isWorking || joinFurther.isBusy ? t('reachingInviter') : ''}</p>
  {#snippet footer()}
    {#if team === null}
      <Button
        variant="primary"
        busy={welcome.isWorking}
        data-testid="join-link-submit"
        disabled={welcome.reading.error !== null}
        onclick={() => void welcome.submit()}
      >
        {t('submitJoin')}
      </Button>
    {:else if other !== undefined}
      <Button variant="primary" onclick={() => void teams.switchTo(other.id)}>{t('openOtherTeam')}</Button>
    {:else if !isOwn}
      <Button
        variant="primary"
        busy={joinFurther.isBusy}
        disabled={welcome.reading.facts === null}
        data-testid="join-link-further"
        onclick={() => void joinFurther.run()}
      >
        {t('joinFurther')}
      </Button>
    {/if}
    <Button data-testid="join-link-cancel" onclick={close}>{team !== null && isOwn ? t('close') : t('notNow')}</Button>
  {/snippet}
</Dialog>
<EncryptionStep choice={welcome.encryption} />

<style>
  .code {
    font-family: var(--font-mono);
    overflow-wrap: anywhere;
  }
</style>
