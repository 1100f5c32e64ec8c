<script lang="ts">
  /** The menu under the team's name. A phone has one team, and so no switcher. */
  import { CircleHelp, Hash, Monitor, Moon, Settings, Sun, Trash, UserPlus, Users } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';
  import { getApp } from '../context/app.svelte.ts';
  import { isScreenOnPhone } from '../context/on-phone.ts';
  import { SCREENS } from '../context/screens.ts';
  import TeamSwitcher from '../exchange/other-teams/TeamSwitcher.svelte';
  import Leaf from '../ui/Leaf.svelte';
  import { t } from './messages.ts';

  let { isCompact }: { isCompact: boolean } = $props();

  const ENTRIES = [
    ['team', Users],
    ['tags', Hash],
    ['trash', Trash],
    ['settings', Settings],
  ] as const;

  const app = getApp();
  const ThemeIcon = $derived({ system: Monitor, light: Sun, dark: Moon }[app.theme.choice]);
</script>

{#snippet items()}
  {#if app.canInvite}
    <DropdownMenu.Item class="menu-item" data-testid="menu-invite" onSelect={() => app.overlays.show('invite')}>
      <UserPlus size={16} aria-hidden="true" />{t('inviteFirst')}
    </DropdownMenu.Item>
  {/if}
  {#each ENTRIES.filter(([screen]) => !app.isPhone || isScreenOnPhone(screen)) as [screen, Icon] (screen)}
    <DropdownMenu.Item class="menu-item" data-testid="nav-{screen}" onSelect={() => app.router.go({ screen })}>
      <Icon size={16} aria-hidden="true" />{SCREENS[screen].label()}
    </DropdownMenu.Item>
  {/each}
  <DropdownMenu.Separator class="menu-line" />
  <DropdownMenu.Item
    class="menu-item"
    data-testid="theme-toggle"
    closeOnSelect={false}
    onSelect={() => app.theme.next()}
  >
    <ThemeIcon size={16} aria-hidden="true" />{t('switchTheme', { theme: app.theme.choice })}
  </DropdownMenu.Item>
  <DropdownMenu.Item class="menu-item" data-testid="open-guide" onSelect={() => app.overlays.show('guide')}>
    <CircleHelp size={16} aria-hidden="true" />{t('guide')}
  </DropdownMenu.Item>
{/snippet}

{#if app.isPhone}
  <DropdownMenu.Root>
    <DropdownMenu.Trigger class="team-trigger" data-testid="team-switcher">
      <span class="mark"><Leaf /></span>
      <span class={isCompact ? 'visually-hidden' : 'truncate'}>{app.teamTitle}</span>
    </DropdownMenu.Trigger>
    <DropdownMenu.Content class="menu" align="start" collisionPadding={12} strategy="fixed" data-testid="team-menu">
      {@render items()}
    </DropdownMenu.Content>
  </DropdownMenu.Root>
{:else}
  <TeamSwitcher {isCompact} {items} />
{/if}

<style>
  .mark {
    display: grid;
    color: var(--accent);
  }
</style>
