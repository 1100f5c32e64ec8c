<script lang="ts">
  /** The menu of access levels, for a device or a person. */
  import { Check, ChevronDown } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';
  import type { Access } from '../../../main/contract/index.ts';
  import MenuContent from '../../ui/MenuContent.svelte';
  import { ACCESS_OPTIONS } from './access-text.ts';
  import { t } from './messages.ts';

  interface Props {
    name: string;
    /** `undefined` if the devices differ. */
    value: Access | undefined;
    text: string;
    levels?: readonly Access[];
    mustStayAdmin?: boolean;
    testid: string;
    onChoose: (access: Access) => void;
  }
  let { name, value, text, levels = ACCESS_OPTIONS, mustStayAdmin = false, testid, onChoose }: Props = $props();
</script>

<DropdownMenu.Root>
  <DropdownMenu.Trigger aria-label={t('accessOf', { name, access: text })} data-testid={testid}>
    {#snippet child({ props })}
      <button {...props}>{text}<ChevronDown size={14} aria-hidden="true" /></button>
    {/snippet}
  </DropdownMenu.Trigger>
  <MenuContent to="main" aria-label={name}>
    <DropdownMenu.RadioGroup value={value ?? ''}>
      {#each levels as level (level)}
        <DropdownMenu.RadioItem
          value={level}
          data-testid="grant-{level}"
          disabled={mustStayAdmin && level !== 'admin'}
          onSelect={() => onChoose(level)}
        >
          {#snippet child({ props })}
            <div {...props} class="menu-item level">
              <span class="tick">
                {#if level === value}<Check size={16} aria-hidden="true" />{/if}
              </span>
              <span>{t(level)}<small class="small-print">{t(`${level}May`)}</small></span>
            </div>
          {/snippet}
        </DropdownMenu.RadioItem>
      {/each}
    </DropdownMenu.RadioGroup>
  </MenuContent>
</DropdownMenu.Root>

<style>
  button {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    height: var(--control-height);
    padding: 0 var(--space-2) 0 var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    cursor: pointer;
  }

  button:hover {
    border-color: var(--line-strong);
  }

  .level {
    max-width: calc(100vw - 2.5rem);
    height: auto;
    padding-block: var(--space-1);
    white-space: normal;
  }

  .tick {
    display: grid;
    flex: none;
    width: 1rem;
  }

  small {
    display: block;
  }
</style>
