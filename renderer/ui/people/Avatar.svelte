<script lang="ts">
  /** Initials on a colour derived from the name. Hidden from screen readers, because the name is shown next to it. */
  import { colorOf } from './hue.ts';

  interface Props {
    name: string;
    size?: 'small' | 'medium' | 'large';
  }
  let { name, size = 'medium' }: Props = $props();

  const initials = $derived(
    name
      .split(/[\s._-]+/u)
      .filter((word) => word !== '')
      .slice(0, 2)
      .map((word) => Array.from(word)[0]?.toUpperCase() ?? '')
      .join(''),
  );
</script>

<span class={['avatar', size]} style:--ink={colorOf(name)} aria-hidden="true">{initials}</span>

<style>
  .avatar {
    display: inline-grid;
    place-items: center;
    flex: none;
    width: 1.75rem;
    height: 1.75rem;
    border-radius: 50%;
    background: color-mix(in oklab, var(--ink) 14%, var(--surface));
    color: var(--ink);
    font-size: 0.6875rem;
    font-weight: var(--weight-strong);
    line-height: 1;
    user-select: none;
  }
  .small {
    width: 1.25rem;
    height: 1.25rem;
    font-size: 0.5625rem;
  }
  .large {
    width: 2.5rem;
    height: 2.5rem;
    font-size: var(--size-m);
  }
</style>
