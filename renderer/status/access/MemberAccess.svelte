<script lang="ts">
  /** A device's access. For an administrator it is a menu. */
  import { Check, ChevronDown } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';
  import type { Access, MemberInfo } from '../../../main/contract/index.ts';
  import { messageOf } from '../../client/client.ts';
  import { writerAt, writerText } from '../../client/writer.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Badge from '../../ui/Badge.svelte';
  import { notify } from '../../ui/notices.ts';
  import { ACCESS_LEVELS, adminsAmong } from './access-text.ts';
  import GrantDialog from './GrantDialog.svelte';
  import { t } from './messages.ts';

  interface Props {
    member: MemberInfo;
  }
  let { member }: Props = $props();

  const app = getApp();
  const name = $derived(writerText(writerAt(member)));
  /** A team always keeps an administrator. */
  const isLastAdmin = $derived(member.access === 'admin' && adminsAmong(app.members).length === 1);
  /** The lower access that this device chose for itself, until the user confirms it. */
  let steppingDown = $state<Access | null>(null);

  async function grant(access: Access): Promise<void> {
    if (access === member.access) return;
    if (member.self) return void (steppingDown = access);
    const granted = t('granted', { name, access: t(access) });
    try {
      await app.client.setAccess({ memberId: member.memberId, access });
      notify('success', granted);
      await app.refreshTeam();
    } catch (error) {
      notify('error', messageOf(error));
    }
  }
</script>

{#if app.isAdmin && !isLastAdmin}
  <DropdownMenu.Root>
    <DropdownMenu.Trigger aria-label={t('accessOf', { name, access: t(member.access) })} data-testid="member-access">
      {#snippet child({ props })}
        <button {...props}>{t(member.access)}<ChevronDown size={14} aria-hidden="true" /></button>
      {/snippet}
    </DropdownMenu.Trigger>
    <DropdownMenu.Portal to="main">
      <DropdownMenu.Content
        class="menu"
        align="end"
        sideOffset={4}
        collisionPadding={12}
        strategy="fixed"
        aria-label={name}
      >
        <DropdownMenu.RadioGroup value={member.access}>
          {#each ACCESS_LEVELS as level (level)}
            <DropdownMenu.RadioItem value={level} data-testid="grant-{level}" onSelect={() => void grant(level)}>
              {#snippet child({ props })}
                <div {...props} class="menu-item level">
                  <span class="tick">
                    {#if level === member.access}<Check size={16} aria-hidden="true" />{/if}
                  </span>
                  <span>{t(level)}<small class="small-print">{t(`${level}May`)}</small></span>
                </div>
              {/snippet}
            </DropdownMenu.RadioItem>
          {/each}
        </DropdownMenu.RadioGroup>
      </DropdownMenu.Content>
    </DropdownMenu.Portal>
  </DropdownMenu.Root>
{:else}
  <Badge data-testid="member-access" title={t(`${member.access}May`)}>{t(member.access)}</Badge>
{/if}
{#if steppingDown !== null}
  <GrantDialog
    change={{ memberId: member.memberId, access: steppingDown }}
    title={t('stepDownTitle')}
    description={t('stepDownText')}
    label={t('stepDown')}
    onClose={() => (steppingDown = null)}
  />
{/if}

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
