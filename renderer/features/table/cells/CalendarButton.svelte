<script lang="ts">
  /** Opens the browser's calendar for a cell editor, without taking the focus from its input. */
  import { CalendarDays } from '@lucide/svelte';
  import { t } from './messages.ts';

  interface Props {
    /** ISO 8601, or `''`. */
    day: string;
    onPick: (day: string) => void;
  }
  let { day, onPick }: Props = $props();

  let calendar = $state<HTMLInputElement>();

  export function open(): void {
    calendar?.showPicker();
  }
</script>

<input
  bind:this={calendar}
  type="date"
  tabindex="-1"
  aria-hidden="true"
  value={day}
  data-testid="cell-day"
  onchange={(event) => onPick(event.currentTarget.value)}
/>
<button
  type="button"
  tabindex="-1"
  aria-label={t('chooseDay')}
  title={t('chooseDay')}
  data-testid="cell-calendar"
  onmousedown={(event) => (event.preventDefault(), event.stopPropagation())}
  onclick={open}
>
  <CalendarDays size={15} aria-hidden="true" />
</button>

<style>
  input {
    position: absolute;
    inset: 0;
    width: 100%;
    opacity: 0;
    pointer-events: none;
  }
  button {
    position: absolute;
    inset: 2px 2px 2px auto;
    display: grid;
    place-items: center;
    width: calc(var(--row-height) - 5px);
    padding: 0;
    border: 0;
    background: var(--surface-raised);
    color: var(--text-muted);
    cursor: pointer;
  }
  button:hover {
    color: var(--accent);
  }
</style>
