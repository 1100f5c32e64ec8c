<script lang="ts">
  /** The popup of a `DropdownMenu.Root`, next to its trigger. */
  import { DropdownMenu } from 'bits-ui';

  interface Props extends DropdownMenu.ContentProps {
    /** The selector of the element to render in. By default it is in place, so that screen readers find it there. */
    to?: string;
  }
  let { to, ...content }: Props = $props();
</script>

<DropdownMenu.Portal {...to === undefined ? { disabled: true } : { to }}>
  <DropdownMenu.Content class="menu" align="end" sideOffset={4} collisionPadding={12} strategy="fixed" {...content} />
</DropdownMenu.Portal>
