<script lang="ts">
  /** Shows `docs/guide`, which is bundled so that it works offline. */
  import { ChevronLeft, Keyboard } from '@lucide/svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Drawer from '../../ui/dialogs/Drawer.svelte';
  import { draw, type DrawParts } from '../../content/notes/draw.ts';
  import { piecesOf } from '../../content/notes/pieces.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { anchorOf, CONTENTS, type GuidePlace, pagesByName, resolveGuideLink, splitTitle } from './guide-pages.ts';
  import { languageTag } from '../../../main/shared/i18n/translator.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const pages = pagesByName(
    import.meta.glob<string>('../../../docs/guide/*.md', { query: '?raw', import: 'default', eager: true }),
  );
  let place = $state.raw<GuidePlace>({ page: app.overlays.guidePage ?? CONTENTS });
  const name = $derived(place.page);
  const page = $derived(splitTitle(pages.get(name) ?? ''));

  /** The guide tells readers to drop files, so the drawer must not block a drop. */
  $effect(() => app.overlays.allowFileDrop());

  const link: DrawParts['link'] = (element, { target }) => {
    const to = resolveGuideLink(target, name);
    // Only the guide is bundled, so a link to another part of the manual stays plain text.
    if (to === null) return;
    element.href = window.location.hash || '#';
    element.addEventListener('click', (event) => {
      event.preventDefault();
      place = to;
    });
  };

  function show(article: HTMLElement): void {
    article.replaceChildren(...draw(piecesOf(page.body), { link, picture: () => null }));
    article.scrollTop = 0;
    article.focus();
    const headings = [...article.querySelectorAll('h2, h3, h4, h5, h6')];
    headings.find(({ textContent }) => anchorOf(textContent) === place.anchor)?.scrollIntoView();
  }
</script>

<Drawer
  title={name === CONTENTS ? t('guide') : page.title}
  description={t(languageTag() === 'en' ? 'guideDescription' : 'guideIsEnglish')}
  width="narrow"
  testid="guide"
  onClose={() => app.overlays.close()}
>
  <!-- The article scrolls, so it must be focusable. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <article
    class="scroll-region"
    lang="en"
    tabindex="0"
    aria-label={page.title}
    data-testid="guide-page"
    data-page={name}
    {@attach show}
  ></article>
  <footer>
    {#if name === CONTENTS}
      <Button variant="ghost" data-testid="guide-keys" onclick={() => app.overlays.show('help')}>
        <Keyboard aria-hidden="true" />{t('shortcuts')}
      </Button>
    {:else}
      <Button variant="ghost" data-testid="guide-back" onclick={() => (place = { page: CONTENTS })}>
        <ChevronLeft aria-hidden="true" />{t('allQuestions')}
      </Button>
    {/if}
  </footer>
</Drawer>

<style>
  article {
    flex: 1;
    min-height: 0;
    padding: var(--space-4) var(--space-5);
    overflow: auto;
    line-height: 1.55;
  }
  article > :global(* + *) {
    margin-top: var(--space-3);
  }
  article > :global(* + h2) {
    margin-top: var(--space-6);
  }
  article > :global(h2) {
    font-size: var(--size-l);
  }
  article :global(:is(ol, ul)) {
    display: grid;
    gap: var(--space-2);
    padding-left: var(--space-5);
    list-style: revert;
  }
  article :global(a:not([href])) {
    color: inherit;
  }
  article :global(table) {
    width: 100%;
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
    overflow-wrap: anywhere;
  }
  footer {
    display: flex;
    padding: var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
  }
</style>
