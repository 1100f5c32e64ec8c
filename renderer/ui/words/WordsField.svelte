<script lang="ts">
  /** A field for secret words. */
  interface Props {
    label: string;
    value: string;
    isInvalid: boolean;
    oninput: () => void;
  }
  let { label, value = $bindable(), isInvalid, oninput }: Props = $props();
</script>

<label class="stack-s">
  {label}
  <!-- Browsers store a field with autocomplete, and may send its text to a spelling service. -->
  <textarea
    class="text-box"
    rows="4"
    autocomplete="off"
    autocapitalize="off"
    spellcheck="false"
    aria-invalid={isInvalid}
    data-autofocus
    bind:value
    {oninput}
  ></textarea>
</label>

<style>
  textarea {
    height: auto;
    padding: var(--space-2) var(--space-3);
    font-family: var(--font-mono);
    resize: vertical;
  }
</style>
