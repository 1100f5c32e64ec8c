<script lang="ts">
  /** The page of a team that is locked or has failed to start. */
  import { visible } from '../../../main/shared/visible.ts';
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import TeamSwitcher from './TeamSwitcher.svelte';
  import UnlockWordsDialog from './UnlockWordsDialog.svelte';
  import { t } from './messages.ts';
  import { isRemovable, teamDisplayName, teamsOf } from './teams.svelte.ts';

  const app = getApp();
  const teams = teamsOf(app);
  const team = $derived(teams.current);
  const isLocked = $derived(team?.state === 'locked');
  let passphrase = $state('');
  let usesWords = $state(false);
  const opening = action((id: string) => app.client.openTeam({ team: id, ...(isLocked && { passphrase }) }));

  async function open(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (team === undefined || opening.isBusy) return;
    await opening.run(team.id);
    passphrase = '';
  }
</script>

<div class="page">
  <TeamSwitcher onPage />
  <main class="stack" data-testid="team-down">
    {#if team !== undefined}
      <h1>{team.name === null && team.isEncrypted === true ? t('unlockHeading') : teamDisplayName(team)}</h1>
      <p>
        {isLocked ? t('lockedText') : t('failedText')}
        {#if app.otherTeams.some(({ state }) => state === 'running')}{t('othersWork')}{/if}
      </p>
      <form class="stack" onsubmit={(event) => void open(event)}>
        {#if isLocked}
          <Field
            label={t('passphrase')}
            type="password"
            required
            bind:value={passphrase}
            error={opening.error}
            data-testid="team-passphrase"
          />
        {:else}
          <div class="cause"><ErrorText error={opening.error ?? visible(team.error ?? '')} /></div>
        {/if}
        <div class="button-row">
          <Button variant="primary" type="submit" busy={opening.isBusy} data-testid="open-team">
            {isLocked ? t('unlock') : t('tryAgain')}
          </Button>
          {#if team.isEncrypted}<Button onclick={() => (usesWords = true)}>{t('useWords')}</Button>{/if}
        </div>
      </form>
      {#if team.isEncrypted}
        <details class="small-print">
          <summary>{t('noWords')}</summary>
          <p>{t('noWordsText', { firstStep: t(isRemovable(team) ? 'unlistFirst' : 'renameFirst') })}</p>
        </details>
      {/if}
      {#if usesWords}<UnlockWordsDialog {team} onClose={() => (usesWords = false)} />{/if}
      <p class="small-print">{t('dataFolder', { path: team.dataDir })}</p>
    {/if}
  </main>
</div>

<style>
  .page {
    display: flex;
    flex-direction: column;
    height: 100%;
    overflow: auto;
  }
  main {
    width: min(30rem, 100%);
    margin: auto;
    padding: var(--space-6) var(--space-4);
    overflow-wrap: anywhere;
  }
  h1 {
    font-size: var(--size-2xl);
  }
  summary {
    padding-block: var(--space-1);
    cursor: pointer;
  }
  .cause {
    white-space: pre-line;
  }
</style>
