<script lang="ts">
  /** Changes the access of all of a person's devices. */
  import type { Access } from '../../../../main/contract/index.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { ACCESS_OPTIONS, adminsAmong } from '../../../status/access/access-text.ts';
  import AccessMenu from '../../../status/access/AccessMenu.svelte';
  import GrantDialog from '../../../status/access/GrantDialog.svelte';
  import { t as accessText } from '../../../status/access/messages.ts';
  import AffectedDevices from './AffectedDevices.svelte';
  import { selectionOf, type DeviceGroup } from './groups.ts';
  import { t } from '../messages.ts';

  let { group, name }: { group: DeviceGroup; name: string } = $props();

  const ALLOWED = { admin: 'adminMay', editor: 'editorMay', reader: 'readerMay' } as const;

  const app = getApp();
  /** A phone cannot be an administrator, so one that may write agrees with an administrator's computer. */
  const writing = $derived(group.members.some(({ access }) => access === 'admin') ? 'admin' : 'editor');
  const levels = $derived([
    ...new Set<Access>([
      ...group.members.map(({ access }) => access),
      ...group.phones.map(({ readOnly, pending }) =>
        (pending ? pending !== 'editor' : readOnly) ? 'reader' : writing,
      ),
    ]),
  ]);
  const current = $derived(levels.length === 1 ? levels[0] : undefined);
  const hasAllAdmins = $derived(adminsAmong(group.members).length === adminsAmong(app.members).length);
  /** Holds the devices as they were shown, so that one that takes the name meanwhile gains nothing. */
  let asked = $state.raw<{ readonly access: Access; readonly devices: DeviceGroup } | null>(null);
</script>

<AccessMenu
  {name}
  value={current}
  text={current === undefined ? t('mixedAccess') : t('allAccess', { access: accessText(current) })}
  levels={group.members.length > 0 ? ACCESS_OPTIONS : ['editor', 'reader']}
  mustStayAdmin={hasAllAdmins}
  testid="person-access"
  onChoose={(access) => (asked = { access, devices: group })}
/>
{#if asked !== null}
  {const { access, devices } = $derived(asked)}
  <GrantDialog
    change={{ ...selectionOf(devices), access }}
    title={accessText('granted', { name, access: accessText(access) })}
    description={accessText(ALLOWED[access])}
    label={t('changeAll')}
    variant="primary"
    onClose={() => (asked = null)}
  >
    <AffectedDevices group={devices} access={access === 'reader' ? 'reader' : 'editor'} />
    {#if access !== 'admin' && devices.members.some(({ self }) => self)}
      <p><strong>{accessText('stepDownText')}</strong></p>
    {/if}
  </GrantDialog>
{/if}
