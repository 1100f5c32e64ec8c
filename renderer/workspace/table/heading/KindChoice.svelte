<script lang="ts">
  /** The kinds of a column as radio buttons, with the explanation of the chosen or hovered one. */
  import type { DeclaredKind } from '../../../../main/contract/index.ts';
  import { KIND_NAMES, kindHint, kindLabel } from '../../../../main/shared/fields/column-types.ts';
  import KindIcon from './KindIcon.svelte';
  import { t } from './messages.ts';

  interface Props {
    kind: DeclaredKind;
  }
  let { kind = $bindable() }: Props = $props();

  const id = $props.id();
</script>

<fieldset aria-describedby={id}>
  <legend class="form-label">{t('kind')}</legend>
  <div>
    {#each KIND_NAMES as name (name)}
      <label class={['inline-s', { chosen: name === kind }]} title={kindHint(name)}>
        <input
          class="cover-input"
          type="radio"
          name={id}
          value={name}
          bind:group={kind}
          aria-describedby={name === kind ? id : undefined}
          data-testid="kind-{name}"
        />
        <KindIcon kind={name} size={15} /><span>{kindLabel(name)}</span>
      </label>
    {/each}
  </div>
  <p class="small-print" {id}>{kindHint(kind)}</p>
</fieldset>

<style>
  legend {
    margin-bottom: var(--space-1);
    padding: 0;
  }
  div {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(8.25rem, 1fr));
    gap: var(--space-1);
  }
  label {
    position: relative;
    min-height: var(--control-height);
    padding: 0 var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    font-size: var(--size-s);
  }
  label:hover {
    background: var(--surface-hover);
  }
  label.chosen {
    border-color: var(--accent);
    outline: 1px solid var(--accent);
    background: var(--surface-selected);
  }
  label:has(:focus-visible) {
    box-shadow: var(--focus-ring);
  }
  label :global(svg) {
    flex: none;
    color: var(--text-muted);
  }
  span {
    min-width: 0;
    line-height: 1.1;
    overflow-wrap: anywhere;
  }
  input {
    cursor: pointer;
  }
  p {
    margin-top: var(--space-2);
  }
</style>
