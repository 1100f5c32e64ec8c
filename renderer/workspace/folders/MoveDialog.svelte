<script lang="ts">
  /** Renames or moves a record, several records, or a subfolder. Another team is one of the destinations. */
  import { untrack } from 'svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { retitledRow, shownTitle, storedTitle, withSlashes } from '../../../main/shared/meaning/rows.ts';
  import { action } from '../../client/action.svelte.ts';
  import { bucketOfTyped, visibleFolder } from '../../client/folder-names.ts';
  import { validateName } from '../../client/key-name.ts';
  import { parentOf } from '../../../main/shared/links/resolve.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { canMoveInto, type Movable } from '../../context/movable.ts';
  import ExpiryNotice from '../../status/expiry/ExpiryNotice.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import SelectField from '../../ui/controls/SelectField.svelte';
  import { t } from './messages.ts';
  import SubfolderChoice from './SubfolderChoice.svelte';

  interface Props {
    items: readonly Movable[];
  }
  let { items: given }: Props = $props();
  const app = getApp();
  const { moves } = app;
  /** Prefixes a team's id in the list of destinations. No bucket name has a control character. */
  const TEAM = '\t';

  const items = untrack(() => given);
  const [what = { bucket: '', key: '', isFolder: false }] = items;
  const dropped = untrack(() => moves.dialog?.into);
  const isMany = items.length > 1;
  const segment = what.title ?? what.key.slice(parentOf(what.key).length);
  let title = $state(what.isFolder ? withSlashes(segment.slice(0, -1)) : shownTitle(segment));
  /** A bucket, a team, or empty for a new folder. */
  let destination = $state(dropped?.bucket ?? what.bucket);
  let path = $state(dropped?.key ?? (what.title === undefined ? parentOf(what.key) : ''));
  let newFolder = $state('');
  let newSubfolder = $state('');
  let tried = $state(false);
  const isTeam = $derived(destination.startsWith(TEAM));
  const offered = $derived(new Set([...(app.buckets ?? []), ...(isTeam || destination === '' ? [] : [destination])]));
  const folderError = $derived(destination === '' ? validateName('bucket', newFolder.trim()) : null);
  const titleError = $derived(isMany ? null : validateName('key', storedTitle(title.trim())));

  const move = action(async () => {
    const key = newSubfolder.trim() === '' ? path : `${path}${storedTitle(newSubfolder.trim())}/`;
    const bucket = destination || (await bucketOfTyped(newFolder.trim(), app.client.claimFolder));
    // The typed name may be that of a folder with a rule, which the user must see first.
    if (destination === '' && (await moves.entersRule(items, bucket))) return chooseDestination(bucket);
    if (!isMany) {
      const name = what.isFolder ? `${storedTitle(title.trim())}/` : retitledRow(segment, title.trim());
      return moves.move(what, { bucket, key: key + name });
    }
    if (!canMoveInto(items, { bucket, key })) throw new Error(t('sameFolder'));
    return moves.moveInto(items, { bucket, key });
  });

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    tried = true;
    if (isTeam) moves.dialog = { kind: 'team', items, team: destination.slice(TEAM.length) };
    else if (folderError === null && titleError === null) void move.run();
  }

  function chooseDestination(chosen: string): void {
    destination = chosen;
    path = '';
  }
</script>

<ConfirmDialog
  title={isMany ? t('moveManyTitle', { count: items.length }) : t('moveTitle')}
  description={t(isTeam ? 'moveTeamText' : isMany ? 'moveManyText' : what.isFolder ? 'moveFolderText' : 'moveOneText')}
  testid="rename-dialog"
  label={t(isTeam ? 'next' : 'move')}
  confirmTestid="confirm-rename"
  form="move"
  busy={move.isBusy}
  canCancel={!move.isBusy}
  error={move.error ?? moves.error}
  onClose={() => moves.cancel()}
>
  <form class="stack" id="move" {onsubmit} oninput={() => move.clearError()}>
    {#if !isMany}
      <Field
        label={what.isFolder ? t('folder') : t('title')}
        bind:value={title}
        disabled={isTeam}
        error={tried ? titleError : null}
        data-testid="rename-key"
      />
    {/if}
    <SelectField
      label={t('moveIn')}
      bind:value={() => destination, chooseDestination}
      data-autofocus={isMany || undefined}
      data-testid="rename-bucket"
    >
      {#each offered as name (name)}<option value={name}>{visibleFolder(name)}</option>{/each}
      <option value="">{t('moveToNew')}</option>
      {#if app.copyTargets.length > 0}
        <optgroup label={t('otherTeams')}>
          {#each app.copyTargets as team (team.id)}
            <option value={TEAM + team.id}>
              {visible(team.title ?? team.name ?? '')}
            </option>
          {/each}
        </optgroup>
      {/if}
    </SelectField>
    {#if destination === ''}
      <Field
        label={t('folderPlaceholder')}
        bind:value={newFolder}
        error={tried ? folderError : null}
        data-testid="move-to"
      />
    {:else if !isTeam}
      {#key destination}<SubfolderChoice bucket={destination} without={items} bind:path />{/key}
    {/if}
    {#if !isTeam}<Field label={t('moveToSubfolder')} bind:value={newSubfolder} data-testid="move-subfolder" />{/if}
    {#if !isTeam && destination !== what.bucket}<ExpiryNotice bucket={destination} />{/if}
  </form>
</ConfirmDialog>
