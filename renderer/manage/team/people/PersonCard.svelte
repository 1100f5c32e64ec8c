<script lang="ts">
  /** A person's name, the controls for all of their devices, and the devices' rows. */
  import { Merge, UserMinus } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';
  import type { Snippet } from 'svelte';
  import { visible } from '../../../../main/shared/visible.ts';
  import { formatNames } from '../../../client/format-names.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Avatar from '../../../ui/people/Avatar.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import MenuContent from '../../../ui/MenuContent.svelte';
  import MenuTrigger from '../../../ui/MenuTrigger.svelte';
  import type { DeviceGroup } from './groups.ts';
  import PersonAccess from './PersonAccess.svelte';
  import { t } from '../messages.ts';

  interface Props {
    group: DeviceGroup;
    onMerge: (name: string) => void;
    onRemove: (name: string) => void;
    children: Snippet;
  }
  let { group, onMerge, onRemove, children }: Props = $props();

  const app = getApp();
  const { person, members, phones } = $derived(group);
  const name = $derived(person === null ? t('nobody') : visible(person.name));
  /** A single computer has these controls in its row. */
  const canChangeAll = $derived(app.canInvite && (members.length > 1 || phones.length > 0));
</script>

<li data-testid="team-person" data-person={person?.name}>
  <header>
    {#if person !== null}<Avatar {name} />{/if}
    <div class="name">
      <h2>{name}</h2>
      {#if person !== null && person.aliases.length > 0}
        <p class="fine-print">{t('formerly', { names: formatNames(person.aliases.map(visible)) })}</p>
      {/if}
    </div>
    {#if person !== null}
      <div class="button-row">
        {#if canChangeAll && app.status?.teamAccess.enabled}<PersonAccess {group} {name} />{/if}
        {#if canChangeAll && !members.some(({ self }) => self)}
          <Button
            variant="ghost"
            aria-label={t('removeAllOf', { name })}
            data-testid="remove-person"
            onclick={() => onRemove(name)}
          >
            <UserMinus aria-hidden="true" />{t('removeAll')}
          </Button>
        {/if}
        {#if !app.isReader}
          <DropdownMenu.Root>
            <MenuTrigger label={t('personActions', { name })} data-testid="person-actions" />
            <MenuContent>
              <DropdownMenu.Item class="menu-item" data-testid="merge-person" onSelect={() => onMerge(person.name)}>
                <Merge size={16} aria-hidden="true" />{t('mergeAction')}
              </DropdownMenu.Item>
            </MenuContent>
          </DropdownMenu.Root>
        {/if}
      </div>
    {/if}
  </header>
  <ul aria-label={name}>
    {@render children()}
  </ul>
</li>

<style>
  li,
  ul,
  ul > :global(li) {
    display: grid;
    grid-template-columns: subgrid;
    grid-column: 1 / -1;
    align-items: center;
  }
  li {
    padding: var(--space-3) var(--space-4) var(--space-1);
  }
  li:not(:first-child) {
    border-top: 1px solid var(--line);
  }
  /* The cells of `MemberRow` and `PhoneRow`. */
  ul :global {
    > li {
      padding-block: var(--space-1);
    }
    > li > svg {
      box-sizing: content-box;
      padding-inline: 0.375rem calc(0.375rem + var(--space-3));
      color: var(--text-muted);
    }
    h3 {
      display: flex;
      flex-wrap: wrap;
      align-items: center;
      gap: var(--space-1) var(--space-2);
      font: inherit;
      overflow-wrap: anywhere;
    }
    .cells {
      display: contents;
    }
    .cells > * {
      margin-left: var(--space-3);
    }
    .state {
      grid-column: 3;
      width: 12rem;
    }
    .access {
      grid-column: 4;
    }
    .removal {
      grid-column: 5;
      justify-self: end;
    }
    .more {
      grid-area: 1 / 6;
    }
    @media (max-width: 64rem) {
      .device {
        grid-column: 2 / 6;
      }
      .cells {
        display: flex;
        flex-wrap: wrap;
        grid-column: 2 / -1;
        align-items: center;
        gap: var(--space-1) var(--space-2);
      }
      .cells > * {
        margin-left: 0;
      }
      .state {
        flex: 1 1 12rem;
      }
    }
  }
  header {
    display: flex;
    grid-column: 1 / -1;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-3);
  }
  h2 {
    font-size: var(--size-m);
  }
  .name {
    flex: 1 1 7rem;
    overflow-wrap: anywhere;
  }
</style>
