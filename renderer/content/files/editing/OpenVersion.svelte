<script lang="ts">
  /** Opens one version of a file read-only in its program. A browser downloads it instead. */
  import type { KeyName, Sibling } from '../../../../main/contract/index.ts';
  import { plainFileName } from '../../../../main/shared/meaning/rows.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { displayMessageOf } from '../../../client/client.ts';
  import { writerOfSibling, writerShort } from '../../../client/writer.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { openInDefaultProgram, saveFile } from '../../../ui/platform/save-file.ts';
  import { fetchFile } from '../fetch-file.ts';
  import { fileAddress } from '../file-ranges.ts';
  import { siblingContentType } from '../pictures.ts';
  import { t as files } from '../messages.ts';
  import { t } from './messages.ts';

  interface Props {
    name: KeyName;
    version: Sibling;
    /** The id of the element that names the version. */
    describedBy?: string;
  }
  let { name, version, describedBy }: Props = $props();

  const app = getApp();

  const open = action(async () => {
    // Some programs refuse to open two files of one name.
    const title = plainFileName(name.key).replace(
      /(?:\.\w+)?$/,
      (extension) => ` (${writerShort(writerOfSibling(version))})${extension}`,
    );
    try {
      const file =
        (await fileAddress(app.client, name, version)) ??
        (await fetchFile(app.client, name, version, siblingContentType(version)));
      const saved = await (app.desktop.isAvailable ? openInDefaultProgram : saveFile)(title, file);
      if (saved.outcome === 'failed') notify('error', saved.trouble ?? files('writeFailed'));
    } catch (error) {
      notify('error', displayMessageOf(error));
    }
  });
</script>

<Button
  data-testid="open-version"
  aria-describedby={describedBy}
  disabled={open.isBusy}
  onclick={() => void open.run()}
>
  {t(app.desktop.isAvailable ? 'openReadOnly' : 'download')}
</Button>
