<script lang="ts">
  /** The sidebar's favourites, and their palette commands. */
  import { Star } from '@lucide/svelte';
  import type { KeyName } from '../../main/contract/index.ts';
  import { isSameKey } from '../../main/shared/same-key.ts';
  import { visible } from '../../main/shared/visible.ts';
  import { getApp } from '../context/app.svelte.ts';
  import { titleOf } from '../context/movable.ts';
  import { hrefOf } from '../context/router.svelte.ts';
  import { getFavourites } from '../workspace/folders/favourites.svelte.ts';
  import KeyMenu from '../workspace/folders/KeyMenu.svelte';
  import NavLink from './NavLink.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  const favourites = getFavourites();
  let list = $state<HTMLElement>();
  /** The favourite whose context menu is open. */
  let picked: readonly KeyName[] = [];

  const open = $derived.by(() => {
    const { route } = app.router;
    if (route.screen !== 'keys' || route.bucket === undefined || route.key === undefined) return null;
    return { bucket: route.bucket, key: route.key };
  });

  function pick(target: Element): boolean {
    picked = favourites.all.filter((_name, index) => list?.children[index]?.contains(target));
    return picked.length > 0;
  }

  $effect(() => {
    const name = open;
    if (name === null) return undefined;
    const isFavourite = favourites.has(name);
    return app.actions.offer([
      {
        id: 'favourite',
        label: t(isFavourite ? 'removeFavourite' : 'addFavourite'),
        detail: visible(titleOf(name)),
        run: () => favourites.set([name], !isFavourite),
      },
    ]);
  });
  $effect(() =>
    app.actions.offer(
      favourites.all.map((name) => ({
        id: `favourite:${hrefOf({ screen: 'keys', ...name })}`,
        label: visible(titleOf(name)),
        detail: t('favourites'),
        run: () => app.router.go({ screen: 'keys', ...name }),
      })),
    ),
  );
</script>

{#if favourites.all.length > 0}
  <div class="favourites">
    <h2>{t('favourites')}</h2>
    <KeyMenu
      items={[{ id: 'favourite', label: t('removeFavourite'), run: () => favourites.set(picked, false) }]}
      onPick={pick}
    >
      <ul bind:this={list}>
        {#each favourites.all as name (hrefOf({ screen: 'keys', ...name }))}
          <NavLink
            href={hrefOf({ screen: 'keys', ...name })}
            label={visible(titleOf(name))}
            current={open !== null && isSameKey(open, name)}
            quiet
            testid="favourite"
          >
            {#snippet icon()}<Star />{/snippet}
          </NavLink>
        {/each}
      </ul>
    </KeyMenu>
  </div>
{/if}

<style>
  .favourites {
    display: flex;
    flex: none;
    flex-direction: column;
    max-height: 30vh;
    margin-top: var(--space-4);
  }
  h2 {
    padding: var(--space-2);
    color: var(--text-faint);
    font-size: var(--size-xs);
    font-weight: var(--weight-medium);
  }
  ul {
    min-height: 0;
    margin: 0 calc(-1 * var(--space-1));
    padding: 0 var(--space-1);
    overflow-y: auto;
  }
  /* A narrow sidebar shows only icons. The palette lists the favourites. */
  @media (max-width: 52rem) {
    .favourites {
      display: none;
    }
  }
</style>
