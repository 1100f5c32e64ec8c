<script lang="ts">
  /** Prints the list of a file's versions while it is in conflict, because its preview shows only one of them. */
  import { onDestroy } from 'svelte';
  import { shownTitle } from '../../../main/shared/meaning/rows.ts';
  import { textVersions, versionSections } from '../../content/paper/versions.ts';
  import type { Entry } from './entry/entry.svelte.ts';
  import { bodyOf, printSheet } from './text/print-sheet.ts';

  interface Props {
    entry: Entry;
  }
  let { entry }: Props = $props();

  let sheet: HTMLElement | undefined;

  function addSheet(): void {
    removeSheet();
    const siblings = entry.read?.siblings ?? [];
    if (siblings.length < 2) return;
    const sections = versionSections(textVersions(siblings), (text) => bodyOf(text, null));
    sheet = printSheet(shownTitle(entry.key), sections);
    document.body.append(sheet);
  }

  function removeSheet(): void {
    sheet?.remove();
  }

  onDestroy(removeSheet);
</script>

<svelte:window onbeforeprint={addSheet} onafterprint={removeSheet} />
