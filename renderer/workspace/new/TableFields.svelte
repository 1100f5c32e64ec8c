<script lang="ts">
  /** Names a new table. A stock list also gets the table of its suppliers. */
  import { untrack } from 'svelte';
  import { bookingsTable, readyTable, stockTable, suppliersTable } from '../../../main/shared/ready-tables/schemas.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { folderTitle, visibleFolder } from '../../client/folder-names.ts';
  import { validateName } from '../../client/key-name.ts';
  import { freeName } from '../../client/free-name.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import CurrencyField from '../../ui/controls/CurrencyField.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import { localCurrency } from '../../ui/format/local-currency.ts';
  import SelectField from '../../ui/controls/SelectField.svelte';
  import { createFolders } from './create-folders.ts';
  import { t } from './messages.ts';
  import type { TableChoice } from './new-commands.ts';
  import ResourcesField from './ResourcesField.svelte';

  let { choice }: { choice: TableChoice } = $props();
  const app = getApp();
  const buckets = untrack(() => app.buckets ?? []);
  const titles = buckets.map(folderTitle);

  let name = $state(untrack(() => freeName(t(choice), titles)));
  /** Empty for a new table. */
  let suppliers = $state(buckets.find((one) => folderTitle(one).toLowerCase() === t('suppliers').toLowerCase()) ?? '');
  let currency = $state(localCurrency());
  let resourcesField = $state<{ validate(): readonly string[] | null }>();
  let tried = $state(false);
  const title = $derived(name.trim().normalize('NFC'));
  const suppliersTitle = $derived(freeName(t('suppliers'), [...titles, title]));
  const nameError = $derived(validateName('bucket', title));

  /** Refuses an existing folder, whose columns would be overwritten. */
  async function claim(wanted: string): Promise<string> {
    const { existing, bucket } = await app.client.claimFolder({ title: wanted });
    if (existing.length > 0 || buckets.includes(bucket)) throw new Error(t('taken', { name: visible(wanted) }));
    return bucket;
  }

  export async function create(): Promise<void> {
    tried = true;
    if (nameError !== null) return;
    const resources = resourcesField?.validate();
    if (resources === null) return;
    // The dialog may close during the calls, and its derived state with it.
    const wanted = { choice, suppliersTitle };
    const bucket = await claim(title);
    if (wanted.choice === 'bookings') return createFolders(app, { bucket, schema: bookingsTable(resources ?? []) });
    if (wanted.choice !== 'stock') return createFolders(app, { bucket, schema: readyTable(wanted.choice) });
    const linked =
      suppliers === '' ? [{ bucket: await claim(wanted.suppliersTitle), schema: suppliersTable(bucket) }] : [];
    const schema = stockTable({ currency, suppliers: linked[0]?.bucket ?? suppliers });
    return createFolders(app, { bucket, schema }, ...linked);
  }
</script>

<Field
  label={t('name')}
  bind:value={name}
  error={tried ? nameError : null}
  hint={t(`${choice}Hint`)}
  onfocus={({ currentTarget }) => currentTarget.select()}
  data-testid="new-folder-name"
/>
{#if choice === 'stock'}
  <SelectField label={t('suppliersFrom')} bind:value={suppliers} data-testid="new-suppliers">
    <option value="">{t('newSuppliers', { name: suppliersTitle })}</option>
    {#each buckets as bucket (bucket)}<option value={bucket}>{visibleFolder(bucket)}</option>{/each}
  </SelectField>
  <CurrencyField bind:value={currency} data-testid="new-currency" />
{:else if choice === 'bookings'}
  <ResourcesField bind:this={resourcesField} />
{/if}
