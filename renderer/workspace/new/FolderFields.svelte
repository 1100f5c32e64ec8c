<script lang="ts">
  /** Names a new folder. A subfolder exists only through its keys, so it starts with a page. */
  import { untrack } from 'svelte';
  import { storedTitle } from '../../../main/shared/meaning/rows.ts';
  import { bucketOfTyped } from '../../client/folder-names.ts';
  import { validateName } from '../../client/key-name.ts';
  import { keyLocationText } from '../../client/key-place.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Field from '../../ui/controls/Field.svelte';
  import SelectField from '../../ui/controls/SelectField.svelte';
  import { createFolders } from './create-folders.ts';
  import { t } from './messages.ts';

  let { bucket, path }: { bucket: string; path: string } = $props();
  const app = getApp();
  let name = $state('');
  let where = $state(untrack(() => (path === '' ? 'top' : 'inside')));
  let tried = $state(false);
  const nameError = $derived(validateName('bucket', name.trim()));

  export async function create(): Promise<void> {
    tried = true;
    if (nameError !== null) return;
    if (where === 'inside') return app.overlays.showNewKey(bucket, null, `${path}${storedTitle(name.trim())}/`);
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
  hint={t(where === 'inside' ? 'subfolderHint' : app.isAlone ? 'folderHintAlone' : 'folderHint')}
  data-testid="new-folder-name"
/>
{#if bucket !== ''}
  <SelectField label={t('where')} bind:value={where} data-testid="new-folder-place">
    <option value="top">{t('topLevel')}</option>
    <option value="inside">{t('inside', { name: keyLocationText({ bucket, key: path }) })}</option>
  </SelectField>
{/if}
