<script lang="ts" generics="Value">
  /** A row of tabs at the foot of a preview. They are radio buttons, so the arrow keys choose one. */
  interface Props {
    legend: string;
    choices: readonly { readonly value: Value; readonly label: string; readonly isDisabled?: boolean }[];
    chosen: Value;
    onChoose: (value: Value) => void;
  }
  let { legend, choices, chosen, onChoose }: Props = $props();

  const name = $props.id();
</script>

<fieldset>
  <legend class="visually-hidden">{legend}</legend>
  {#each choices as { value, label, isDisabled = false } (value)}
    <label class="inline-s form-label">
      <input
        class="cover-input"
        type="radio"
        {name}
        checked={value === chosen}
        disabled={isDisabled}
        onchange={() => onChoose(value)}
      />
      {label}
    </label>
  {/each}
</fieldset>

<style>
  fieldset {
    position: relative;
    display: flex;
    gap: 2px;
    min-width: 0;
    padding: var(--space-1);
    overflow-x: auto;
    scrollbar-width: thin;
  }
  label {
    position: relative;
    flex: none;
    padding: 0.1875rem var(--space-3);
    border-radius: calc(var(--radius-m) - 3px);
    color: var(--text-muted);
    white-space: nowrap;
    cursor: pointer;
  }
  label:has(:checked) {
    background: var(--surface-hover);
    color: var(--text);
  }
  label:has(:focus-visible) {
    box-shadow: var(--focus-ring);
  }
  label:has(:disabled) {
    opacity: 0.55;
    cursor: default;
  }
  @media (pointer: coarse) {
    label {
      min-height: 2.5rem;
    }
  }
</style>
