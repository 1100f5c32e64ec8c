<script lang="ts">
  /** The headings of the open note. Choosing one moves the cursor there and scrolls it to the top. */
  import { EditorView, type Command } from '@codemirror/view';
  import { untrack } from 'svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { toEditorLineEndings } from '../text/line-endings.ts';
  import { headingsIn } from './headings.ts';
  import { t } from './messages.ts';

  interface Props {
    text: string;
    onDo: (command: Command) => void;
  }
  let { text, onDo }: Props = $props();

  /** Parsing a long note is too slow for every keystroke. */
  const PAUSE_MS = 300;
  let parsed = $state(untrack(() => text));
  const headings = $derived(headingsIn(toEditorLineEndings(parsed)));

  $effect(() => {
    const latest = text;
    const timer = setTimeout(() => (parsed = latest), PAUSE_MS);
    return () => clearTimeout(timer);
  });

  function jump(index: number): void {
    parsed = text;
    const anchor = headings[index]?.to;
    if (anchor === undefined) return;
    onDo((view) => {
      const top = view.state.doc.lineAt(anchor).from;
      view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(top, { y: 'start' }) });
      return true;
    });
  }
</script>

<nav aria-labelledby="outline-title" data-testid="outline">
  <h3 id="outline-title">{t('outline')}</h3>
  {#if headings.length === 0}
    <p>{t('noHeadings')}</p>
  {:else}
    <ul>
      {#each headings as heading, index (index)}
        <li>
          <button type="button" style:--depth={heading.depth} onclick={() => jump(index)}>
            {visible(heading.text)}
          </button>
        </li>
      {/each}
    </ul>
  {/if}
</nav>
