<script lang="ts">
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import Kbd from '../../ui/keyboard/Kbd.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { shortcutGroups, type ShortcutGroup } from './shortcut-list.ts';
  import { t } from './messages.ts';

  const app = getApp();

  /** Groups shortcuts with the same description into one row. */
  function rowsOf({
    rows,
  }: ShortcutGroup): readonly { readonly words: string; readonly ways: readonly (readonly string[])[] }[] {
    const ways = new Map<string, (readonly string[])[]>();
    for (const { description: words, keys } of rows.filter((row) => app.allows(row)))
      ways.set(words, [...(ways.get(words) ?? []), keys]);
    return [...ways].map(([words, all]) => ({ words, ways: all }));
  }
</script>

<Dialog open title={t('shortcuts')} testid="help" onClose={() => app.overlays.close()}>
  <div class="groups">
    {#each shortcutGroups().filter((group) => app.allows(group)) as group (group.title)}
      <section>
        <h3>{group.title}</h3>
        <dl>
          {#each rowsOf(group) as { words, ways } (words)}
            <div>
              <dt>{words}</dt>
              <dd>
                {#each ways as keys, index (index)}
                  {#if index > 0}<span class="or">{t('or')}</span>{/if}<Kbd {keys} />
                {/each}
              </dd>
            </div>
          {/each}
        </dl>
      </section>
    {/each}
  </div>
</Dialog>

<style>
  :global(.dialog:has(> .groups)) {
    top: 7vh;
    width: min(62rem, calc(100vw - 2rem));
    max-height: 86vh;
  }
  @media (max-height: 40rem) {
    :global(.dialog:has(> .groups)) {
      top: 0;
      max-height: calc(100vh - 2rem);
    }
  }
  .groups {
    min-width: 0;
    columns: 16rem 3;
    column-gap: var(--space-6);
  }
  section {
    break-inside: avoid;
    padding-bottom: var(--space-4);
  }
  h3 {
    padding-bottom: var(--space-2);
    color: var(--text-faint);
    font-size: var(--size-xs);
    font-weight: var(--weight-medium);
  }
  .or {
    padding: 0 0.25rem;
    color: var(--text-faint);
    font-size: var(--size-xs);
  }
  dd {
    text-align: right;
  }
  dl div {
    display: flex;
    justify-content: space-between;
    gap: var(--space-3);
    padding: 0.1875rem 0;
    font-size: var(--size-s);
  }
</style>
