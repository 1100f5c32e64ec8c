<script lang="ts">
  /** Opens the phone's camera and passes the photo on as a file. */
  import { Camera } from '@lucide/svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import { t } from './messages.ts';

  interface Props {
    disabled?: boolean;
    onPhoto: (photos: readonly File[]) => void;
    onmousedown?: (event: MouseEvent) => void;
  }
  let { disabled = false, onPhoto, onmousedown = () => undefined }: Props = $props();
  let input = $state<HTMLInputElement>();

  function onchange(event: Event & { readonly currentTarget: HTMLInputElement }): void {
    const photos = [...(event.currentTarget.files ?? [])];
    event.currentTarget.value = '';
    if (photos.length > 0) onPhoto(photos);
  }
</script>

<IconButton label={t('takePhoto')} {disabled} data-testid="take-photo" {onmousedown} onclick={() => input?.click()}>
  <Camera />
</IconButton>
<input bind:this={input} type="file" accept="image/*" capture="environment" hidden {onchange} />
