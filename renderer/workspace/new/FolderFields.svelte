<script lang="ts">
  /** Names a new folder. */
  import { storedTitle } from '../../../main/shared/meaning/rows.ts';
  import { bucketOfTyped } from '../../client/folder-names.ts';
  import { validateName } from '../../client/key-name.ts';
  import { keyLocationText } from '../../client/key-place.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Field from '../../ui/controls/Field.svelte';
  import SelectField from '../../ui/controls/SelectField.svelte';
  import { createFolders } from './create-folders.ts';
  import { t } from './messages.ts';

  interface Props {
    bucket: string;
    path: string;
    /** A table shows no subfolders. */
    isTable: boolean;
  }
  let { bucket, path, isTable }: Props = $props();
  const app = getApp();
  let name = $state('');
  const canNest = $derived(bucket !== '' && !isTable);
  let where = $derived(canNest ? 'inside' : 'top');
  let tried = $state(false);
  const nameError = $derived(validateName('bucket', name.trim()));

  export async function create(): Promise<void> {
    tried = true;
    if (nameError !== null) return;
    if (where === 'inside') {
      const key = `${path}${storedTitle(name.trim())}/`.normalize();
      const { keys } = await app.client.keys({ bucket, prefix: key, limit: 1, here: true });
      if (keys.length === 0) app.emptySubfolders.create({ bucket, key });
      app.overlays.close();
      return app.router.enter({ bucket, path: key });
    }
    const created = await bucketOfTyped(name.trim(), app.client.claimFolder);
    if (app.buckets?.includes(created) !== true) return createFolders(app, { bucket: created });
    app.overlays.close();
    app.router.go({ screen: 'keys', bucket: created });
  }
</script>

<Field
  label={t('name')}
  bind:value={name}
  error={tried ? nameError : null}
  hint={t(app.isAlone ? 'folderHintAlone' : where === 'inside' ? 'subfolderHint' : 'folderHint')}
  data-testid="new-folder-name"
/>
{#if canNest}
  <SelectField label={t('where')} bind:value={where} data-testid="new-folder-place">
    <option value="top">{t('topLevel')}</option>
    <option value="inside">{t('inside', { name: keyLocationText({ bucket, key: path }) })}</option>
  </SelectField>
{/if}
