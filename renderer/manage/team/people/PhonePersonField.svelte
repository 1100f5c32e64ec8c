<script lang="ts">
  /** The field for a phone's user, which suggests the team's people. */
  import { getApp } from '../../../context/app.svelte.ts';
  import Field from '../../../ui/controls/Field.svelte';
  import { t } from '../messages.ts';

  let { value = $bindable() }: { value: string } = $props();
  const app = getApp();
  const id = $props.id();
</script>

<Field label={t('phonePerson')} hint={t('phonePersonHint')} data-testid="phone-person" bind:value list={id} />
<datalist {id}>
  {#each app.people.names as name (name)}<option value={name}></option>{/each}
</datalist>
