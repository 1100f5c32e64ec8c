<script lang="ts">
  /** The concurrent versions of a file. Each can be opened read-only or chosen, or all can be kept. */
  import type { KeyName, ReadResult, Sibling } from '../../../../main/contract/index.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { displayMessageOf } from '../../../client/client.ts';
  import { formatNames } from '../../../client/format-names.ts';
  import { formatTimestamp } from '../../../client/timestamps.ts';
  import { authorName, writerOfSibling, writerText } from '../../../client/writer.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { formatSize } from '../../../ui/format/size.ts';
  import { siblingSizeOf } from '../file-view.svelte.ts';
  import OpenVersion from './OpenVersion.svelte';
  import { t } from './messages.ts';

  interface Props {
    name: KeyName;
    read: Pick<ReadResult, 'siblings' | 'context'>;
    /** False for a reader. */
    canResolve: boolean;
  }
  let { name, read, canResolve }: Props = $props();

  const app = getApp();
  const id = $props.id();
  const versions = $derived(
    read.siblings.filter(({ deleted }) => !deleted).toSorted((a, b) => a.writtenAt.localeCompare(b.writtenAt)),
  );
  const resolve = action((write: () => Promise<void>) =>
    write().catch((error: unknown) => notify('error', displayMessageOf(error))),
  );

  async function choose({ value, encoding, contentType }: Sibling): Promise<void> {
    await app.client.put({ ...name, value: value ?? '', encoding, contentType, context: read.context, fallback: true });
    app.undo.pushFinal('version');
    notify('success', t('chosen'));
  }

  /** The oldest version keeps the name. */
  async function keepBoth(): Promise<void> {
    const dot = versions[0]?.dot ?? '';
    const others = read.siblings.map((one) => one.dot).filter((other) => other !== dot);
    const { keys } = await app.client.keepBoth({ ...name, dot, others });
    if (keys.length > 0) notify('success', t('keptAs', { names: formatNames(keys.map(visible)) }));
  }
</script>

<section aria-label={t('versions')} data-testid="file-versions">
  <ul>
    {#each versions as version, index (version.dot)}
      <li class="inline-s" data-testid="file-version">
        <p id="{id}-{index}">
          <strong title={writerText(writerOfSibling(version))}>{authorName(version, versions)}</strong>
          <span>{formatTimestamp(version.writtenAt, app.clock.nowMs)} · {formatSize(siblingSizeOf(version))}</span>
        </p>
        <OpenVersion {name} {version} describedBy="{id}-{index}" />
        {#if canResolve}
          <Button
            data-testid="choose-version"
            aria-describedby="{id}-{index}"
            disabled={resolve.isBusy}
            onclick={() => void resolve.run(() => choose(version))}
          >
            {t('choose')}
          </Button>
        {/if}
      </li>
    {/each}
    {#if canResolve && versions.length > 1}
      <li class="inline-s">
        <p id="{id}-both"><span>{t('keepBothHint', { count: versions.length })}</span></p>
        <Button
          data-testid="keep-both"
          aria-describedby="{id}-both"
          disabled={resolve.isBusy}
          onclick={() => void resolve.run(keepBoth)}
        >
          {t('keepBoth', { count: versions.length })}
        </Button>
      </li>
    {/if}
  </ul>
</section>

<style>
  li {
    flex-wrap: wrap;
    padding: var(--space-2) var(--space-4);
    border-bottom: 1px solid var(--line);
  }
  p {
    display: grid;
    flex: 1 1 12rem;
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
  span {
    color: var(--text-muted);
  }
</style>
