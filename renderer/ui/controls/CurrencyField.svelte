<script lang="ts">
  /** Selects an ISO 4217 code. A stored code stays selectable, even if the system does not list it. */
  import { t } from '../messages.ts';
  import SelectField from './SelectField.svelte';

  interface Props {
    value: string;
    'data-testid': string;
  }
  let { value = $bindable(), ...rest }: Props = $props();

  const names = new Intl.DisplayNames([document.documentElement.lang || 'en'], { type: 'currency' });
  const known = Intl.supportedValuesOf('currency');
  const codes = $derived(known.includes(value) ? known : [...known, value]);
</script>

<SelectField label={t('currency')} bind:value {...rest}>
  {#each codes as code (code)}<option value={code}>{code} · {names.of(code) ?? code}</option>{/each}
</SelectField>
