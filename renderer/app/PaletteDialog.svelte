<script lang="ts">
  import { ArrowRight, ChevronsDown, CircleHelp, Search, Zap } from '@lucide/svelte';
  import { Dialog } from 'bits-ui';
  import { onDestroy } from 'svelte';
  import { getApp } from '../context/app.svelte.ts';
  import { recoverFocus } from '../ui/keyboard/focus.ts';
  import { getFolderTables } from './folder-tables.svelte.ts';
  import { Palette } from './palette.svelte.ts';
  import AwayLine from '../workspace/folders/OfflineLine.svelte';
  import ThingIcon from '../workspace/folders/KindIcon.svelte';
  import { handleScan } from '../content/labels/scan.ts';
  import { getOfflineDevices } from '../status/copies/offline-devices.svelte.ts';
  import { getPairingHost } from '../manage/team/pairing-host.svelte.ts';
  import { t } from './messages.ts';

  const ICONS = { screen: ArrowRight, action: Zap, key: Zap, help: CircleHelp, more: ChevronsDown };
  const app = getApp();
  const pairingHost = getPairingHost();
  const offlineDevices = getOfflineDevices();
  const palette = new Palette(app, { offlineDevices, pairingHost, tables: getFolderTables() });
  onDestroy(() => palette.close());

  const openedAt = location.hash;

  /** After a jump, the focus goes to the destination instead of returning. */
  function onCloseAutoFocus(event: Event): void {
    if (location.hash !== openedAt) event.preventDefault();
    recoverFocus();
  }

  function onkeydown(event: KeyboardEvent): void {
    if (handleScan(app, event, () => app.overlays.close())) return;
    if (event.key === 'ArrowDown') palette.move(1);
    else if (event.key === 'ArrowUp') palette.move(-1);
    else if (event.key === 'Enter') palette.run(palette.items[palette.active]);
    else return;
    event.preventDefault();
  }
</script>

<Dialog.Root bind:open={() => true, (open) => !open && app.overlays.close()}>
  <Dialog.Portal>
    <Dialog.Overlay class="dialog-scrim" />
    <Dialog.Content class="dialog palette" data-testid="palette" {onCloseAutoFocus}>
      <Dialog.Title class="visually-hidden" level={2}>{t('palette')}</Dialog.Title>
      <div class="query inline">
        <Search size={18} aria-hidden="true" />
        <input
          bind:value={() => palette.query, (query) => palette.setQuery(query)}
          {onkeydown}
          type="text"
          role="combobox"
          aria-label={t('palette')}
          aria-expanded="true"
          aria-controls="palette-list"
          aria-activedescendant={palette.items.length > 0 ? `palette-${palette.active}` : undefined}
          placeholder={t('palettePlaceholder')}
          autocomplete="off"
          spellcheck="false"
          data-testid="palette-input"
        />
      </div>
      <div
        class={['items', { expanded: palette.isExpanded }]}
        id="palette-list"
        role="listbox"
        aria-label={t('results')}
        aria-busy={palette.isSearching}
      >
        {#each palette.items as item, index (item.id)}
          <!-- The input above keeps the focus and handles the keyboard. -->
          <!-- svelte-ignore a11y_click_events_have_key_events -->
          <div
            class="item inline"
            id={`palette-${index}`}
            role="option"
            tabindex="-1"
            aria-selected={index === palette.active}
            data-testid="palette-item"
            data-kind={item.kind}
            onclick={() => palette.run(item)}
            onpointermove={() => (palette.active = index)}
            {@attach (node) => {
              if (index === palette.active) node.scrollIntoView({ block: 'nearest' });
            }}
          >
            {#if item.thing !== undefined}
              <ThingIcon thing={item.thing} size={15} />
            {:else}
              {const Icon = $derived(ICONS[item.kind])}
              <Icon size={15} aria-hidden="true" />
            {/if}
            <span class="label truncate">
              {item.label}
              {#if item.line !== undefined}
                <span class="line small-print" data-testid="palette-line">
                  {item.line}
                </span>
              {/if}
            </span>
            <span class="detail">{item.detail}</span>
          </div>
        {/each}
      </div>
      {#if palette.statusText !== ''}<p class="none" role="status">{palette.statusText}</p>{/if}
      {#if palette.isEmptyButForHelp && palette.offline.length > 0}<AwayLine away={palette.offline} />{/if}
    </Dialog.Content>
  </Dialog.Portal>
</Dialog.Root>

<style>
  :global(.dialog.palette) {
    width: min(36rem, calc(100vw - 2rem));
    gap: 0;
    padding: 0;
    overflow: hidden;
  }
  .query {
    padding: var(--space-3) var(--space-4);
    border-bottom: 1px solid var(--line);
    color: var(--text-muted);
  }
  input {
    flex: 1;
    height: 1.75rem;
    border: 0;
    outline: none;
    background: none;
    box-shadow: none;
    color: var(--text);
    font-size: var(--size-l);
  }
  input::placeholder {
    color: var(--text-faint);
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    .query {
      padding: var(--space-1) var(--space-4);
    }
    input {
      height: var(--control-height);
    }
    .item {
      min-height: var(--control-height);
    }
  }
  .items {
    flex: 0 1 auto;
    min-height: 0;
    max-height: 22rem;
    padding: var(--space-2);
    overflow-y: auto;
    scroll-padding-bottom: 3rem;
  }
  .expanded {
    max-height: 70vh;
  }
  .item {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-m);
    color: var(--text-muted);
    cursor: pointer;
  }
  /* It stays in sight while the results scroll. */
  .item[data-kind='more'] {
    position: sticky;
    bottom: 0;
    background: var(--surface-raised);
    box-shadow:
      0 var(--space-2) 0 var(--space-2) var(--surface-raised),
      0 calc(var(--space-2) - 1px) 0 var(--space-2) var(--line);
  }
  .item[aria-selected='true'] {
    background: var(--surface-selected);
  }
  .label {
    flex: 1;
    color: var(--text);
  }
  .line {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .detail {
    font-size: var(--size-xs);
  }
  .none {
    padding: var(--space-2) var(--space-4) var(--space-4);
    color: var(--text-muted);
  }
</style>
