<script lang="ts">
  /** Shows the guide and the pages that it links to. They are part of the app, so they work offline. */
  import { ChevronLeft, Keyboard, List } from '@lucide/svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Drawer from '../../ui/dialogs/Drawer.svelte';
  import { draw, type DrawParts } from '../../content/notes/draw.ts';
  import { piecesOf } from '../../content/notes/pieces.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import {
    anchorsOf,
    CONTENTS,
    GUIDE,
    resolveHelpLink,
    type HelpPage,
    type HelpPlace,
  } from '../../../main/shared/help-pages.ts';
  import { languageTag } from '../../../main/shared/i18n/translator.ts';
  import { fetchHelpPage } from './fetch-help.ts';
  import { t } from './messages.ts';

  interface Visit extends HelpPlace, HelpPage {
    /** Set when the reader leaves the page. */
    scrollTop?: number;
  }

  const MOUSE_BACK = 3;
  const app = getApp();
  /** The last visit is shown. */
  let visits = $state.raw<readonly Visit[]>([]);
  const visit = $derived(visits.at(-1));
  let hasFailed = $state(false);
  let article = $state<HTMLElement>();
  let loading: HelpPlace | undefined;

  void open(app.overlays.guidePlace ?? { page: CONTENTS });

  /** The guide tells readers to drop files, so the drawer must not block a drop. */
  $effect(() => app.overlays.allowFileDrop());

  async function open(place: HelpPlace): Promise<void> {
    loading = place;
    const page = await fetchHelpPage(place.page).catch(() => undefined);
    if (loading !== place) return;
    hasFailed = page === undefined;
    if (page === undefined) return;
    if (visit !== undefined) visit.scrollTop = article?.scrollTop ?? 0;
    visits = [...visits, { ...place, ...page }];
  }

  /** Also keeps a browser from navigating behind the drawer. */
  function back(event: Event): void {
    event.preventDefault();
    loading = undefined;
    hasFailed = false;
    if (visits.length > 1) visits = visits.slice(0, -1);
  }

  const link: DrawParts['link'] = (element, { target }) => {
    const to = resolveHelpLink(target, visit?.page ?? CONTENTS);
    if (to === null) return void Object.assign(element, { href: target, target: '_blank', rel: 'noopener noreferrer' });
    element.href = window.location.hash || '#';
    element.addEventListener('click', (event) => {
      event.preventDefault();
      void open(to);
    });
  };

  function show(element: HTMLElement): void {
    if (visit === undefined) return;
    const { title, body, anchor = '', scrollTop } = visit;
    element.replaceChildren(...draw(piecesOf(body), { link, picture: () => null }));
    // A block that scrolls sideways must be focusable.
    for (const block of element.querySelectorAll<HTMLElement>('pre, table'))
      if (block.scrollWidth > block.clientWidth) block.tabIndex = 0;
    element.scrollTop = scrollTop ?? 0;
    element.focus();
    if (scrollTop !== undefined) return;
    const headings = [...element.querySelectorAll('h2, h3, h4, h5, h6')];
    const [, ...anchors] = anchorsOf([title, ...headings.map(({ textContent }) => textContent)]);
    headings[anchors.indexOf(anchor)]?.scrollIntoView();
  }
</script>

<svelte:window onmouseup={(event) => event.button === MOUSE_BACK && back(event)} />

{#if visit !== undefined || hasFailed}
  <Drawer
    title={visit === undefined || visit.page === CONTENTS ? t('guide') : visit.title}
    description={t(languageTag() === 'en' ? 'guideDescription' : 'guideIsEnglish')}
    width={visit === undefined || visit.page.startsWith(GUIDE) ? 'narrow' : 'wide'}
    testid="guide"
    onkeydown={(event) => event.altKey && event.key === 'ArrowLeft' && back(event)}
    onClose={() => app.overlays.close()}
  >
    {#if hasFailed}<p role="alert">{t('pageFailed')}</p>{/if}
    <!-- The article scrolls, so it must be focusable. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <article
      bind:this={article}
      class="scroll-region"
      lang="en"
      tabindex="0"
      aria-label={visit?.title}
      data-testid="guide-page"
      {@attach show}
    ></article>
    <footer>
      {#if visits.length > 1}
        <Button variant="ghost" data-testid="guide-back" onclick={back}>
          <ChevronLeft aria-hidden="true" />{t('back')}
        </Button>
      {/if}
      {#if visit?.page === CONTENTS}
        <Button variant="ghost" data-testid="guide-keys" onclick={() => app.overlays.show('help')}>
          <Keyboard aria-hidden="true" />{t('shortcuts')}
        </Button>
      {:else}
        <Button variant="ghost" onclick={() => void open({ page: CONTENTS })}>
          <List aria-hidden="true" />{t('allQuestions')}
        </Button>
      {/if}
    </footer>
  </Drawer>
{/if}

<style>
  article {
    flex: 1;
    min-height: 0;
    padding: var(--space-4) var(--space-5);
    overflow: auto;
    line-height: 1.55;
    overflow-wrap: break-word;
    scroll-padding-top: var(--space-4);
  }
  article > :global(* + *) {
    margin-top: var(--space-3);
  }
  article > :global(* + h2) {
    margin-top: var(--space-6);
  }
  article > :global(* + h3) {
    margin-top: var(--space-5);
  }
  article > :global(h2) {
    font-size: var(--size-l);
  }
  article :global(:is(ol, ul)) {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
    padding-left: var(--space-5);
    list-style: revert;
  }
  article :global(pre) {
    padding: var(--space-3);
    overflow-x: auto;
    border-radius: var(--radius-m);
    background: var(--bg-sunken);
    font-family: var(--font-mono);
    font-size: var(--size-s);
  }
  article :global(table) {
    display: block;
    overflow-x: auto;
    border-collapse: collapse;
  }
  article :global(:is(th, td)) {
    padding: var(--space-2) var(--space-3) var(--space-2) 0;
    border-bottom: 1px solid var(--line);
    text-align: left;
    vertical-align: top;
  }
  article :global(th) {
    color: var(--text-muted);
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
  }
  article :global(code) {
    padding: 0 0.25rem;
    border-radius: var(--radius-s);
    background: var(--bg-sunken);
  }
  /* A long route or command wraps, to leave room for its explanation. */
  article :global(td:first-child > code) {
    display: inline-block;
    max-width: 26rem;
  }
  p {
    padding: var(--space-3) var(--space-5);
    color: var(--danger);
  }
  footer {
    display: flex;
    padding: var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
  }
</style>
