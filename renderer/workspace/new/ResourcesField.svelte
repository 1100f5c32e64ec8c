<script lang="ts">
  /** Asks what a new table of bookings offers. */
  import Field from '../../ui/controls/Field.svelte';
  import { t } from './messages.ts';
  import { parseResources } from './resources.ts';

  let text = $state('');
  let tried = $state(false);
  let root = $state<HTMLElement>();
  const resources = $derived(parseResources(text));

  /** Returns the names. If there are none, it shows an error, focuses the field and returns `null`. */
  export function validate(): readonly string[] | null {
    tried = true;
    if (resources.length > 0) return resources;
    root?.querySelector('input')?.focus();
    return null;
  }
</script>

<div bind:this={root}>
  <Field
    label={t('resources')}
    bind:value={text}
    placeholder={t('resourcesExample')}
    hint={t('resourcesHint')}
    error={tried && resources.length === 0 ? t('resourcesMissing') : null}
    data-testid="new-resources"
  />
</div>
