<script lang="ts">
  /** A device's access. For an administrator it is a menu. */
  import type { Access, MemberInfo } from '../../../main/contract/index.ts';
  import { displayMessageOf } from '../../client/client.ts';
  import { writerOfMember, writerText } from '../../client/writer.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Badge from '../../ui/feedback/Badge.svelte';
  import { notify } from '../../ui/feedback/notices.ts';
  import { adminsAmong } from './access-text.ts';
  import AccessMenu from './AccessMenu.svelte';
  import GrantDialog from './GrantDialog.svelte';
  import { t } from './messages.ts';

  interface Props {
    member: MemberInfo;
  }
  let { member }: Props = $props();

  const app = getApp();
  const name = $derived(writerText(writerOfMember(member)));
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
      notify('error', displayMessageOf(error));
    }
  }
</script>

{#if app.isAdmin && !isLastAdmin}
  <AccessMenu
    {name}
    value={member.access}
    text={t(member.access)}
    testid="member-access"
    onChoose={(access) => void grant(access)}
  />
{:else}
  <Badge data-testid="member-access" title={t(`${member.access}May`)}>{t(member.access)}</Badge>
{/if}
{#if steppingDown !== null}
  <GrantDialog
    change={{ members: [member.memberId], access: steppingDown }}
    title={t('stepDownTitle')}
    description={t('stepDownText')}
    label={t('stepDown')}
    onClose={() => (steppingDown = null)}
  />
{/if}
