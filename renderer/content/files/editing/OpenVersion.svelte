<script lang="ts">
  /** Opens one version of a file read-only in its program. A browser downloads it instead. */
  import type { KeyName, Sibling } from '../../../../main/contract/index.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { displayMessageOf } from '../../../client/client.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { openInDefaultProgram, saveFile } from '../../../ui/platform/save-file.ts';
  import { downloadVersion } from './open-version.ts';
  import { t } from './messages.ts';

  interface Props {
    name: KeyName;
    version: Sibling;
    /** The id of the element that names the version. */
    describedBy?: string;
  }
  let { name, version, describedBy }: Props = $props();

  const app = getApp();

  const open = action(() =>
    downloadVersion(app.client, name, version, app.desktop.isAvailable ? openInDefaultProgram : saveFile).catch(
      (error: unknown) => notify('error', displayMessageOf(error)),
    ),
  );
</script>

<Button
  data-testid="open-version"
  aria-describedby={describedBy}
  disabled={open.isBusy}
  onclick={() => void open.run()}
>
  {t(app.desktop.isAvailable ? 'openReadOnly' : 'download')}
</Button>
