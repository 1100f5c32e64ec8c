<script lang="ts">
  /** A progress bar. The caller shows the numbers as text. */
  interface Props {
    label: string;
    done: number;
    of: number;
  }
  let { label, done, of }: Props = $props();
</script>

<progress max={Math.max(1, of)} value={done} aria-label={label}></progress>

<style>
  progress {
    display: block;
    width: 100%;
    height: 0.5rem;
    border: 0;
    border-radius: var(--radius-round);
    background: var(--surface-hover);
    appearance: none;
    overflow: hidden;
  }
  progress::-webkit-progress-bar {
    background: var(--surface-hover);
  }
  progress::-webkit-progress-value {
    border-radius: var(--radius-round);
    background: var(--accent);
    transition: width 300ms;
  }
</style>
