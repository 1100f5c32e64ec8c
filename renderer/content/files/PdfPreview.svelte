<script lang="ts">
  /** A scrolling PDF viewer. It renders only the pages near the viewport, and reads only the bytes that they need. */
  import { onDestroy, tick } from 'svelte';
  import type { Attachment } from 'svelte/attachments';
  import { SvelteSet } from 'svelte/reactivity';
  import Button from '../../ui/controls/Button.svelte';
  import { IMAGE_MEGAPIXELS_MAX, PAGE_MEGAPIXELS_MAX } from './pdf-image-budget.ts';
  import type { PdfPages } from './pdf-pages.ts';
  import { FileParts } from './file-parts.ts';
  import type { ByteSource } from './file-ranges.ts';
  import { t } from './messages.ts';
  import Message from '../../ui/Message.svelte';
  import { pausableInterval } from '../../ui/pause.ts';

  interface Props {
    source: ByteSource;
    title: string;
  }
  let { source, title }: Props = $props();

  const WIDTH_MAX = 900;
  /** The canvas width of an unrendered page. Only its aspect ratio matters. */
  const BLANK_WIDTH = 100;
  const RETRY_MS = 15_000;
  /** Delays rendering, so that pages that scroll past quickly are skipped. */
  const RENDER_DELAY_MS = 60;
  let pdf = $state.raw<PdfPages | null>(null);
  let read = $state(0);
  let parts = $state.raw<FileParts | null>(null);
  /** The error of a failed read. Pages that are already rendered stay visible. */
  let missing = $state('');
  let isDamaged = $state(false);
  let width = $state(0);
  /** The number of the page in the middle of the viewport. */
  let current = $state(1);
  const near = new SvelteSet<number>();
  /** Pages that failed to render. */
  const failed = new SvelteSet<number>();
  /** Pages that were rendered with a picture missing. */
  const incomplete = new SvelteSet<number>();
  let gone = new AbortController();
  onDestroy(() => gone.abort());

  async function open(): Promise<void> {
    gone.abort();
    gone = new AbortController();
    const { signal } = gone;
    [pdf, missing, isDamaged, read] = [null, '', false, 0];
    failed.clear();
    incomplete.clear();
    const counted = async (start: number, end: number): Promise<Uint8Array<ArrayBuffer>> => {
      const bytes = await source.read(start, end);
      read += bytes.length;
      return bytes;
    };
    const asked = new FileParts({ size: source.size, read: counted }, (why) => {
      if (!signal.aborted) missing = why;
    });
    parts = asked;
    try {
      const { openPdf } = await import('./pdf-pages.ts');
      const opened = await openPdf(asked, signal);
      if (!signal.aborted) pdf = opened;
    } catch {
      if (!signal.aborted) isDamaged = true;
    }
  }
  void open();

  /** Retry failed reads: the data, or a device that has it, may have become available. */
  $effect(() => {
    if (missing === '') return;
    return pausableInterval(() => parts?.retry(), RETRY_MS);
  });

  function page(number: number): Attachment<HTMLCanvasElement> {
    return (canvas) => {
      const left = new AbortController();
      // The width is read only once, because a running render cannot restart when the window is resized.
      const timer = setTimeout(() => {
        pdf?.draw(number, canvas, Math.min(width, WIDTH_MAX), left.signal).then(
          ({ lacksPicture }) => {
            if (lacksPicture) incomplete.add(number);
            canvas.dataset['state'] = 'drawn';
          },
          () => {
            if (!left.signal.aborted && !gone.signal.aborted) failed.add(number);
          },
        );
      }, RENDER_DELAY_MS);
      return () => {
        clearTimeout(timer);
        left.abort();
      };
    };
  }

  /** Tracks which pages are near the viewport, and which is in its middle. */
  const watched: Attachment<HTMLElement> = (pages) => {
    const root = scrollerOf(pages);
    const numberOf = ({ target }: IntersectionObserverEntry): number => Number((target as HTMLElement).dataset['page']);
    const around = new IntersectionObserver(
      (entries) => {
        for (const entry of entries) near[entry.isIntersecting ? 'add' : 'delete'](numberOf(entry));
      },
      { root, rootMargin: '100% 0px' },
    );
    const middle = new IntersectionObserver(
      (entries) => {
        for (const entry of entries) if (entry.isIntersecting) current = numberOf(entry);
      },
      { root, rootMargin: '-50% 0px' },
    );
    for (const figure of pages.querySelectorAll('figure')) {
      around.observe(figure);
      middle.observe(figure);
    }
    return () => {
      around.disconnect();
      middle.disconnect();
    };
  };

  function scrollerOf(inside: Element): Element | null {
    const outer = inside.parentElement;
    return outer === null || ['auto', 'scroll'].includes(getComputedStyle(outer).overflowY) ? outer : scrollerOf(outer);
  }

  async function goTo(input: HTMLInputElement): Promise<void> {
    const number = Math.min(
      pdf?.count ?? 1,
      Math.max(1, Math.round(input.value === '' ? current : Number(input.value))),
    );
    input.closest('[data-testid=pdf-pages]')?.querySelector(`[data-page="${number}"]`)?.scrollIntoView();
    await tick();
    input.value = String(number);
  }
</script>

<!-- Focusable, so that it can be scrolled by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  class="pages"
  role="group"
  aria-label={t('pdfPages', { title })}
  tabindex="0"
  bind:clientWidth={width}
  data-testid="pdf-pages"
  data-read={read}
>
  {#if missing !== '' && !isDamaged}
    <div class="missing" role="alert" data-testid="pdf-missing">
      <span>{t('pdfIncomplete')} {missing}</span><Button onclick={() => parts?.retry()}>{t('tryAgain')}</Button>
    </div>
  {/if}
  {#if isDamaged}
    <p role="alert">
      {t('pdfDamaged')}
    </p>
    <Button onclick={() => void open()}>{t('tryAgain')}</Button>
  {:else if pdf === null}
    <p role="status">{t('pdfLoading')}</p>
  {:else if width > 0}
    {#if pdf.count > 1}
      <label class="place">
        <Message parts={t.rich('pdfPageField', { count: pdf.count })}>
          {#snippet field()}
            <input
              type="number"
              min="1"
              max={pdf?.count}
              value={current}
              onchange={({ currentTarget }) => void goTo(currentTarget)}
              data-testid="pdf-page"
            />
          {/snippet}
        </Message>
      </label>
    {/if}
    <div class="list stack-l" {@attach watched}>
      {#each { length: pdf.count }, index (index)}
        <figure
          data-page={index + 1}
          aria-label={t('pdfPage', { title, page: index + 1, count: pdf.count })}
          style:aspect-ratio={near.has(index + 1) ? 'auto' : `1 / ${pdf.shape}`}
        >
          {#if incomplete.has(index + 1)}
            <figcaption>
              {t('pdfPictureLeftOut', {
                page: index + 1,
                imageMax: IMAGE_MEGAPIXELS_MAX,
                pageMax: PAGE_MEGAPIXELS_MAX,
              })}
            </figcaption>
          {/if}
          {#if failed.has(index + 1)}
            <p>
              {t('pdfPageFailed', { page: index + 1 })}
            </p>
          {:else if near.has(index + 1)}
            <canvas width={BLANK_WIDTH} height={Math.ceil(BLANK_WIDTH * pdf.shape)} {@attach page(index + 1)}></canvas>
          {/if}
        </figure>
      {/each}
    </div>
  {/if}
</div>

<style>
  .pages {
    place-self: stretch;
    padding: var(--space-4);
  }
  .missing {
    position: sticky;
    z-index: 2;
    top: var(--space-2);
    display: flex;
    gap: var(--space-3);
    align-items: center;
    justify-content: space-between;
    margin-bottom: var(--space-2);
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-m);
    background: var(--warn-soft);
    color: var(--warn);
    font-size: var(--size-s);
  }
  .place {
    position: sticky;
    z-index: 1;
    top: var(--space-2);
    display: block;
    width: fit-content;
    margin: 0 0 var(--space-2) auto;
    padding: var(--space-1) var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
  }
  input {
    width: 4.5em;
  }
  .list {
    justify-items: center;
  }
  figure {
    position: relative;
    display: grid;
    width: 100%;
    max-width: 900px;
    background: white;
  }
  figcaption {
    position: absolute;
    inset: 0 0 auto;
    padding: var(--space-2) var(--space-3);
    background: var(--warn-soft);
    color: var(--warn);
    font-size: var(--size-s);
  }
  canvas {
    width: 100%;
    background: white;
  }
  p {
    place-self: center;
    color: var(--text-muted);
  }
</style>
