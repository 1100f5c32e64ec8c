<script lang="ts">
  /** The optional field for the user's name, prefilled if a name was saved earlier. */
  import Field from '../../ui/controls/Field.svelte';
  import type { Welcome } from './welcome.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    welcome: Welcome;
    /** Whether the field takes the focus. */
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
  disabled={welcome.submission.isBusy}
  data-testid="welcome-person"
  {@attach (field: HTMLInputElement) => {
    if (isNext) field.focus();
  }}
/>
