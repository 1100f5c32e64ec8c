<script lang="ts">
  /** The person who comes in with this device. Optional; an earlier name is there already. */
  import Field from '../../ui/Field.svelte';
  import type { Welcome } from './team.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    welcome: Welcome;
    /** The writing goes on here. */
    isNext?: boolean;
  }
  let { welcome, isNext = false }: Props = $props();
</script>

<Field
  label={t('personName')}
  bind:value={welcome.person}
  placeholder={t('personNameExample')}
  hint={t('personNameHint')}
  error={welcome.personError}
  disabled={welcome.busy}
  data-testid="welcome-person"
  {@attach (field: HTMLInputElement) => {
    if (isNext) field.focus();
  }}
/>
