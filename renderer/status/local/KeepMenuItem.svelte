<script lang="ts">
  /** The item of a folder's menu that keeps the whole folder. */
  import { Pin } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';
  import { getApp } from '../../context/app.svelte.ts';
  import { localFilesOf } from './local-files.svelte.ts';

  interface Props {
    bucket: string;
  }
  let { bucket }: Props = $props();

  const local = localFilesOf(getApp());
  const action = $derived(local.actionFor([{ bucket, key: '', isFolder: true }]));
</script>

<DropdownMenu.Item class="menu-item" data-testid="keep-bucket" onSelect={action.run}>
  <Pin size={16} aria-hidden="true" />{action.label}
</DropdownMenu.Item>
