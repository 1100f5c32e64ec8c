<script lang="ts">
  /** The Team screen: its name, its actions, and the tabs for members and the ring. */
  import type { MemberInfo, TeamNames } from '../../../main/contract/index.ts';
  import { CircleDashed, LogOut, MailOpen, Pencil, Stethoscope, UserPlus, Users } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';
  import { displayMessageOf } from '../../client/client.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import Badge from '../../ui/feedback/Badge.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import Later from '../../ui/Lazy.svelte';
  import MenuContent from '../../ui/MenuContent.svelte';
  import MenuTrigger from '../../ui/MenuTrigger.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import type { Route } from '../../context/screens.ts';
  import { Departure } from './departure.svelte.ts';
  import { notify } from '../../ui/feedback/notices.ts';
  import { isForScreen } from '../../context/shortcuts.ts';
  import DepartureDialog from './DepartureDialog.svelte';
  import MembersTab from './MembersTab.svelte';
  import RenameTeamDialog from './RenameTeamDialog.svelte';
  import { shortcutKey } from '../../ui/keyboard/shortcut-key.ts';
  import { t } from './messages.ts';

  const TABS = [
    { screen: 'team', label: 'members', Icon: Users },
    { screen: 'ring', label: 'ring', Icon: CircleDashed },
  ] as const;

  let { route }: { route: Route } = $props();

  const app = getApp();
  const departure = new Departure(app, (words) => notify('success', words));
  const isFormer = (member: MemberInfo): boolean => member.status === 'left' || member.status === 'removed';
  const members = $derived(app.members.filter((member) => !isFormer(member)));
  const former = $derived(app.members.filter(isFormer));
  const alive = $derived(members.filter((member) => member.liveness === 'alive' || member.indirect).length);
  const ringView = () => import('../../status/diagnostics/RingView.svelte');
  let renaming = $state.raw<TeamNames | null>(null);

  /** Used for the count of open invitations. */
  const invitations = liveQuery(app, async () => (app.isAdmin ? await app.client.invites({}) : []), {
    when: ({ type }) => type === 'members',
  });
  /** Refresh when an overlay closes, because it may have created or withdrawn an invitation. */
  $effect(() => void (app.overlays.open === null && app.isAdmin && invitations.refresh()));
  const open = $derived(invitations.value?.filter(({ used }) => used === null).length ?? 0);

  function startRename(): void {
    app.client.teamTitle({}).then(
      (names) => (renaming = names),
      (error: unknown) => notify('error', displayMessageOf(error)),
    );
  }

  function onkeydown(event: KeyboardEvent): void {
    if (!isForScreen(app, event)) return;
    const key = shortcutKey(event);
    if (key === 'i' && app.isAdmin) app.overlays.show('invite');
    else if (key === 'a' && app.isAdmin) app.overlays.show('invitations');
    else if (key === 'd') app.overlays.show('doctor');
    else return;
    event.preventDefault();
  }

  $effect(() =>
    app.actions.offer([
      { id: 'rename-team', label: t('renameAction'), detail: t('team'), needs: 'admin', run: startRename },
      {
        id: 'leave-team',
        label: t('leaveAction'),
        detail: t('team'),
        can: () => !app.isRemoved,
        run: () => departure.ask({ kind: 'leave' }),
      },
    ]),
  );
</script>

<svelte:window {onkeydown} />

<div class="team" data-testid="team">
  <header>
    <div>
      <div class="inline-s">
        <h1 class="screen-title">{app.teamTitle}</h1>
        {#if app.isAdmin}
          <IconButton label={t('renameAction')} data-testid="rename-team" onclick={startRename}>
            <Pencil aria-hidden="true" />
          </IconButton>
        {/if}
      </div>
      {#if members.length > 0}
        <p>
          {t('devicesOnline', { alive, count: members.length })}
        </p>
      {/if}
    </div>
    <div class="button-row">
      <Button variant="ghost" data-testid="open-doctor" onclick={() => app.overlays.show('doctor')}>
        <Stethoscope aria-hidden="true" />{t('connectionHelp')}
      </Button>
      {#if app.isRemoved}
        <Button variant="primary" data-testid="rejoin" onclick={() => app.overlays.show('rejoin')}>
          <UserPlus aria-hidden="true" />{t('rejoin')}
        </Button>
      {:else if app.isAdmin}
        <Button variant="ghost" data-testid="open-invitations" onclick={() => app.overlays.show('invitations')}>
          <MailOpen aria-hidden="true" />{t('invitations')}{#if open > 0}
            &nbsp;<Badge tone="info" data-testid="invitations-open">
              {open}
            </Badge>
          {/if}
        </Button>
        <Button variant="primary" data-testid="invite" onclick={() => app.overlays.show('invite')}>
          <UserPlus aria-hidden="true" />{t('invite')}
        </Button>
      {/if}
    </div>
    {#if !app.isRemoved}
      <div class="more">
        <DropdownMenu.Root>
          <MenuTrigger label={t('teamActions')} data-testid="team-actions" />
          <MenuContent>
            <DropdownMenu.Item
              class="menu-item"
              data-testid="leave-team"
              onSelect={() => departure.ask({ kind: 'leave' })}
            >
              <LogOut size={16} aria-hidden="true" />{t('leaveAction')}
            </DropdownMenu.Item>
          </MenuContent>
        </DropdownMenu.Root>
      </div>
    {/if}
  </header>
  <nav aria-label={t('team')}>
    {#each TABS as { screen, label, Icon } (screen)}
      <a
        class="inline-s"
        href={hrefOf({ screen })}
        aria-current={route.screen === screen ? 'page' : undefined}
        data-testid="team-{label}"
      >
        <Icon size={16} aria-hidden="true" />{t(label)}
      </a>
    {/each}
  </nav>
  {#if route.screen === 'ring'}
    {const lookup = $derived({ bucket: route.bucket, entryKey: route.key })}
    <Later load={ringView}>
      {#snippet children(RingView)}<RingView {...lookup} />{/snippet}
    </Later>
  {:else}
    <MembersTab {members} {former} {departure} hasOpenInvite={open > 0} />
  {/if}
</div>
{#if renaming !== null}<RenameTeamDialog names={renaming} onClose={() => (renaming = null)} />{/if}
<DepartureDialog {departure} team={app.teamTitle || t('theTeam')} hasKept={(app.status?.teamAccess.kept ?? 0) > 0} />

<style>
  .team {
    display: flex;
    flex-direction: column;
    height: 100%;
    overflow: auto;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-start;
    justify-content: space-between;
    gap: var(--space-3) var(--space-4);
    max-width: calc(60rem + 2 * var(--space-5));
    padding: var(--space-5) var(--space-5) var(--space-2);
  }
  header > div:first-child {
    flex: 1 1 14rem;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .more {
    margin-inline-start: calc(var(--space-2) - var(--space-4));
  }
  p {
    color: var(--text-muted);
    font-variant-numeric: tabular-nums;
  }
  nav {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-2);
    padding-inline: var(--space-4);
    border-bottom: 1px solid var(--line);
  }
  a {
    min-height: 2.75rem;
    margin-bottom: -1px;
    padding-inline: var(--space-2);
    border-radius: var(--radius-m) var(--radius-m) 0 0;
    outline-offset: -2px;
    color: var(--text-muted);
    font-weight: var(--weight-medium);
    text-decoration: none;
  }
  a:hover,
  a[aria-current] {
    color: var(--text);
  }
  a[aria-current] {
    padding-top: 2px;
    border-bottom: 2px solid var(--accent);
  }
  @media (max-width: 30rem) {
    .button-row {
      order: 1;
      flex: 1 1 100%;
    }
    .button-row :global(.button) {
      flex: 1 1 10rem;
      padding-inline: var(--space-1);
      border-color: var(--line);
      font-size: var(--size-s);
      white-space: normal;
    }
  }
</style>
