<script lang="ts">
  /** The team's name as a menu of this device's teams. */
  import { Check, ChevronDown, ListX, Lock, Plus, TriangleAlert } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';
  import type { Snippet } from 'svelte';
  import type { Params } from '../../../main/contract/index.ts';
  import { displayMessageOf } from '../../client/client.ts';
  import { errorText } from '../../client/error-text.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Badge from '../../ui/feedback/Badge.svelte';
  import Leaf from '../../ui/Leaf.svelte';
  import { notify } from '../../ui/feedback/notices.ts';
  import MenuContent from '../../ui/MenuContent.svelte';
  import RemoveTeamDialog from './RemoveTeamDialog.svelte';
  import { t } from './messages.ts';
  import { isRemovable, teamDisplayName, noteOf, teamsOf } from './teams.svelte.ts';

  interface Props {
    /** On a page without the sidebar, the switcher appears only if there is another team. */
    onPage?: boolean;
    /** Hides the team's name. */
    isCompact?: boolean;
    /** Menu items above the teams. */
    items?: Snippet;
  }
  let { onPage = false, isCompact = false, items }: Props = $props();
  const app = getApp();
  const teams = teamsOf(app);
  const { current } = $derived(teams);
  const name = $derived(app.teamTitle || (current === undefined ? '' : teamDisplayName(current)));
  const elsewhere = $derived(app.otherTeams.reduce((sum, { conflicts }) => sum + conflicts, 0));
  const isOneDown = $derived(app.otherTeams.some(({ state }) => state === 'locked' || state === 'failed'));
  const hasOnlyMe = $derived(teams.all.some((team) => (team.title ?? team.name) === t('onlyMe') && !isRemovable(team)));
  let isRemoving = $state(false);

  const addOnlyMe = (): void => add({ name: t('onlyMe') });

  function add(params: Params<'addTeam'>): void {
    teams.add(params).catch((error: unknown) => notify('error', displayMessageOf(error)));
  }

  $effect(() =>
    app.actions.offer(
      app.otherTeams.map((team) => ({
        id: `team:${team.id}`,
        label: t('switchTo', { team: teamDisplayName(team) }),
        detail: t('teams'),
        run: () => void teams.switchTo(team.id),
      })),
    ),
  );

  $effect(() => {
    const entry = { detail: t('teams') };
    return app.actions.offer([
      { ...entry, id: 'add-team', label: t('addTeam'), run: () => add({}) },
      ...(hasOnlyMe ? [] : [{ ...entry, id: 'add-only-me', label: t('addOnlyMe'), run: addOnlyMe }]),
    ]);
  });
</script>

{#if !onPage || teams.all.length > 1}
  <nav class={{ page: onPage, compact: isCompact }} aria-label={t('teams')}>
    <DropdownMenu.Root onOpenChange={(isOpen) => void (isOpen && teams.list.refresh())}>
      <DropdownMenu.Trigger class="team-trigger" title={onPage ? t('switchTeam') : name} data-testid="team-switcher">
        <span class="mark"><Leaf /></span>
        <span class={isCompact ? 'visually-hidden' : 'truncate'}>{name}</span>
        {#if elsewhere > 0}
          <span class="count">
            <Badge tone="conflict" aria-hidden="true" data-testid="teams-to-merge">{elsewhere}</Badge>
            <span class="visually-hidden">{t('toMergeElsewhere', { count: elsewhere })}</span>
          </span>
        {/if}
        {#if isOneDown}
          <span class="down" data-testid="team-is-down">
            <TriangleAlert size={14} aria-hidden="true" /><span class="visually-hidden">{t('oneIsDown')}</span>
          </span>
        {/if}
        <span class="chevron"><ChevronDown size={14} aria-hidden="true" /></span>
        {#if onPage}<span class="visually-hidden">{t('switchTeam')}</span>{/if}
      </DropdownMenu.Trigger>
      <MenuContent class="menu team-menu" align="start" data-testid="team-menu">
        {#if items}{@render items()}<DropdownMenu.Separator class="menu-line" />{/if}
        {#each teams.all as team (team.id)}
          {const note = $derived(noteOf(team))}
          <DropdownMenu.Item
            class="menu-item"
            data-testid="team-{team.id}"
            onSelect={() => void (team.current || teams.switchTo(team.id))}
          >
            <span class="check">
              {#if team.current}<Check size={16} aria-hidden="true" />{/if}
            </span>
            <span class="words">
              {teamDisplayName(team)}
              {#if team.current}<span class="visually-hidden">{t('shown')}</span>{/if}
              {#if note !== ''}<span class="note fine-print">{note}</span>{/if}
            </span>
            {#if team.conflicts > 0}<Badge tone="conflict">{t('toMerge', { count: team.conflicts })}</Badge>{/if}
          </DropdownMenu.Item>
        {/each}
        {#if teams.list.value?.error !== undefined}
          <DropdownMenu.Item class="menu-item" disabled>
            <span class="note fine-print">{errorText(teams.list.value.error)}</span>
          </DropdownMenu.Item>
        {/if}
        {#if !hasOnlyMe}
          <DropdownMenu.Item class="menu-item" data-testid="add-only-me" onSelect={addOnlyMe}>
            <Lock size={16} aria-hidden="true" />{t('addOnlyMe')}
          </DropdownMenu.Item>
        {/if}
        {#if current?.name !== null}
          <DropdownMenu.Item class="menu-item" data-testid="add-team" onSelect={() => add({})}>
            <Plus size={16} aria-hidden="true" />{t('addTeam')}
          </DropdownMenu.Item>
        {/if}
        {#if current !== undefined && isRemovable(current)}
          <DropdownMenu.Item class="menu-item" data-testid="remove-team" onSelect={() => (isRemoving = true)}>
            <ListX size={16} aria-hidden="true" />{t('remove')}
          </DropdownMenu.Item>
        {/if}
      </MenuContent>
    </DropdownMenu.Root>
  </nav>
{/if}
{#if isRemoving && current !== undefined}
  <RemoveTeamDialog team={current} onClose={() => (isRemoving = false)} />
{/if}

<style>
  .page {
    flex: none;
    width: min(15rem, 100%);
    margin: 0;
    padding: var(--space-3);
  }
  :global(.team-trigger) {
    position: relative;
    display: flex;
    align-items: center;
    gap: var(--space-2);
    width: 100%;
    min-height: 2.25rem;
    padding: var(--space-1) var(--space-2);
    border: 0;
    border-radius: var(--radius-m);
    background: none;
    font-weight: var(--weight-strong);
    text-align: left;
    cursor: pointer;
  }
  :global(.team-trigger:hover),
  :global(.team-trigger[data-state='open']) {
    background: var(--surface-hover);
  }
  nav :global(.team-menu) {
    max-width: min(24rem, calc(100vw - 1.5rem));
  }
  nav :global(.menu-item svg) {
    flex: none;
  }
  .mark,
  .chevron,
  .count {
    display: grid;
    flex: none;
  }
  .mark {
    color: var(--accent);
  }
  .down {
    display: grid;
    flex: none;
    color: var(--warn);
  }
  .chevron {
    color: var(--text-faint);
  }
  .check {
    display: grid;
    flex: none;
    width: 1rem;
  }
  .words {
    flex: 1;
    min-width: 0;
    padding: var(--space-1) 0;
    overflow-wrap: anywhere;
  }
  .note {
    display: block;
  }
  .compact .chevron {
    display: none;
  }
  .compact :is(.count, .down) {
    position: absolute;
    right: 0;
  }
  .compact .count {
    top: -0.25rem;
  }
  .compact .down {
    bottom: 0;
  }
</style>
