<script lang="ts">
  /** The sidebar's link to the Due screen. It appears once the team has a reminder. */
  import { liveQuery } from '../client/live-query.svelte.ts';
  import { getApp } from '../context/app.svelte.ts';
  import { hrefOf } from '../context/router.svelte.ts';
  import { SCREENS } from '../context/screens.ts';
  import { t } from '../content/due/messages.ts';
  import { watchReminders } from '../content/due/reminder-toasts.ts';
  import NavLink from './NavLink.svelte';
  import { VIEWS } from './views.ts';

  const COUNT_MAX = 99;

  const app = getApp();
  const query = liveQuery(app, () => app.client.due({ days: 0, limit: 1 }), {
    when: ({ type }) => type === 'due' || type === 'team',
  });

  const hasReminders = $derived(query.value?.hasReminders === true);
  const count = $derived(query.value?.reminding ?? 0);
  const isOpen = $derived(app.router.route.screen === 'due');
  $effect(() => (hasReminders && !app.isPhone && !app.desktop.isAvailable ? watchReminders(app) : undefined));
</script>

{#if hasReminders || isOpen}
  <NavLink
    href={hrefOf({ screen: 'due' })}
    label={SCREENS.due.label()}
    current={isOpen}
    count={count > COUNT_MAX ? `${COUNT_MAX}+` : String(count || '')}
    countUnit={t('countUnit')}
    testid="nav-due"
  >
    {#snippet icon()}<VIEWS.due.icon />{/snippet}
  </NavLink>
{/if}
