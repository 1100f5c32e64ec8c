/** The state of the `Ctrl+K` palette. It lists recent notes or exact hits, then commands, loose hits and Help. */
import type { KeyPage, SearchHit, TagCount } from '../../main/contract/index.ts';
import { BODY_FIELD } from '../../main/shared/merge/body-field.ts';
import { visibleTitle, withoutKeyMarks } from '../../main/shared/meaning/rows.ts';
import { visible } from '../../main/shared/visible.ts';
import type { App } from '../context/app.svelte.ts';
import { displayMessageOf, type Unsubscribe } from '../client/client.ts';
import { PartialRetry } from '../client/partial-retry.ts';
import { nextLimit, searchUpTo } from '../client/search-rows.ts';
import { t as folderText } from '../workspace/folders/messages.ts';
import { commandsOf, type Command } from './commands.ts';
import { recordKindOf, type RecordKind } from '../../main/shared/content-type.ts';
import { toSearchQuery } from '../../main/shared/search-query.ts';
import { existingPages } from '../context/recent-pages.ts';
import { fetchRecordKinds, type Typed } from '../workspace/folders/record-kinds.ts';
import { hrefOfComment } from '../context/router.svelte.ts';
import { bucketIn } from '../context/screens.ts';
import { findTemplates } from '../content/templates/find-templates.ts';
import type { Features } from './features.ts';
import type { HeadingSearch } from './help/heading-search.ts';
import { fetchRowTitles } from './row-titles.svelte.ts';
import { t } from './messages.ts';
import { folderName, visibleFolder, unindexedText } from '../client/folder-names.ts';

const DEBOUNCE_MS = 120;
/** How long to wait before repeating a search while the index is incomplete. */
const RETRY_MS = 1_000;
const FIRST_HITS = 12;
/** Limits the prefix search, which also finds titles that contain no word. */
const KEYS_PER_BUCKET = 5;
const BUCKETS_MAX = 12;
const RECENT_MAX = 7;

interface Hit extends Typed {
  readonly line?: string;
  /** The record field that contains `line`. */
  readonly field?: string;
  /** The words to select, if the note's text matched. */
  readonly words?: string;
  readonly isLoose?: boolean;
  /** The id of the comment that matched. */
  readonly comment?: string;
}

interface Found {
  readonly hits: readonly Hit[];
  readonly tags?: readonly TagCount[];
  /** The search has a further page. */
  readonly isMore: boolean;
  /** The search has skipped loose matches, which only a longer word finds. */
  readonly isCut?: boolean;
  /** Some devices did not answer. */
  readonly isPartial?: boolean;
  readonly unindexed?: readonly string[] | undefined;
  readonly complete: boolean;
  readonly failure: string;
}

type PaletteFeatures = Pick<Features, 'offlineDevices' | 'pairingHost' | 'tables'>;

export class Palette {
  readonly #app: App;
  readonly #features: PaletteFeatures;
  query = $state('');
  active = $state(0);
  #found = $state.raw<readonly Command[]>([]);
  /** Recently opened notes, without the open one. */
  #recent = $state.raw<readonly Command[]>([]);
  #templates = $state.raw<readonly Command[]>([]);
  #searchHelp = $state.raw<HeadingSearch>();
  #helpLoading: Promise<void> | undefined;
  /** The query that `#found` belongs to. */
  #foundFor = $state('');
  /** False while the index is being built. */
  #isComplete = $state(true);
  /** The search has more hits than are listed. */
  #hasMore = $state(false);
  #isCut = $state(false);
  #isPartial = $state(false);
  #unindexed = $state.raw<Found['unindexed']>();
  /** The number of hits to fetch, and the number that `#found` was fetched with. */
  #limit = FIRST_HITS;
  #foundLimit = $state(FIRST_HITS);
  /** The error of the last search, or empty. */
  #error = $state('');
  /** Offline devices that may hold further matches. */
  offline = $state.raw<readonly string[]>([]);
  #timer: ReturnType<typeof setTimeout> | undefined;
  #search = 0;
  readonly #retry = new PartialRetry(() => this.#find(this.query.trim()));
  readonly #unsubscribe: Unsubscribe;

  readonly items = $derived.by(() => {
    const words = this.query.toLowerCase().split(/\s+/).filter(Boolean);
    const has = ({ label, detail, line = '', keywords = '' }: Command): boolean =>
      words.every((word) => `${label} ${detail} ${line} ${keywords}`.toLowerCase().includes(word));
    // While a search is pending, filter the old results so that Enter cannot open one that does not match.
    const found = words.length === 0 ? this.#recent : this.isSearching ? this.#found.filter(has) : this.#found;
    const commands = [
      ...commandsOf(this.#app, this.#features.pairingHost, this.#features.tables),
      ...this.#templates,
    ].filter((command) => (words.length === 0 ? command.isFolded !== true : has(command)));
    const more = this.#hasMore && !this.isSearching ? [this.#moreCommand()] : [];
    const own = [...found.filter(({ isLoose }) => !isLoose), ...commands, ...found.filter(({ isLoose }) => isLoose)];
    // Help never leads the list while a search is pending, so that an early Enter cannot open it instead of a note.
    const help = this.isSearching && own.length === 0 ? [] : (this.#searchHelp?.(this.query.trim()) ?? []);
    return [...own, ...help, ...more];
  });

  /** The status line below the list. It reports "nothing found" only after the search has finished. */
  readonly statusText = $derived.by(() => {
    const isEmpty = this.items.length === 0;
    if (this.isSearching) return isEmpty ? t('searching') : '';
    if (this.#error !== '') return t('searchFailed', { reason: this.#error });
    if (!this.#isComplete) return t('indexing');
    if (this.#isPartial) return folderText('resultsPartial');
    if (this.#isCut && !this.#hasMore) return folderText('moreFound');
    const omitted = unindexedText(this.#unindexed, this.#app.buckets);
    return isEmpty ? `${t('noResults', { query: visible(this.query) })} ${omitted}`.trimEnd() : omitted;
  });

  constructor(app: App, features: PaletteFeatures) {
    this.#features = features;
    this.#app = app;
    this.#unsubscribe = app.onEvent((event) => this.#retry.onEvent(event));
    void this.#loadRecent();
    if (!app.isReader) void this.#loadTemplates();
  }

  get isSearching(): boolean {
    return this.#foundFor !== this.query.trim();
  }

  get isEmptyButForHelp(): boolean {
    return this.items.every(({ kind }) => kind === 'help');
  }

  /** Whether the user has asked for all results. */
  get isExpanded(): boolean {
    return this.#foundLimit > FIRST_HITS;
  }

  setQuery(query: string): void {
    this.query = query;
    this.active = 0;
    this.#limit = FIRST_HITS;
    this.#retry.cancel();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#find(query.trim()), DEBOUNCE_MS);
    // If Help fails to load, the other results stand, and the next keystroke retries.
    if (!this.#app.isPhone) this.#helpLoading ??= this.#loadHelp().catch(() => (this.#helpLoading = undefined));
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#retry.cancel();
    this.#unsubscribe();
    this.#search += 1;
  }

  move(by: number): void {
    const count = this.items.length;
    if (count > 0) this.active = (this.active + by + count) % count;
  }

  run(item: Command | undefined): void {
    if (item === undefined) return;
    if (item.kind !== 'more') this.#app.overlays.close();
    item.run();
  }

  #moreCommand(): Command {
    const label = folderText(this.isExpanded ? 'showMoreResults' : 'showAllResults');
    return { id: 'more-results', label, detail: '', kind: 'more', run: () => void this.#showMore() };
  }

  /** Lists further hits, and selects the first of them. */
  async #showMore(): Promise<void> {
    const query = this.#foundFor;
    const listed = new Set(this.items.map(({ id }) => id));
    this.#limit = nextLimit(this.#foundLimit);
    clearTimeout(this.#timer);
    await this.#find(query);
    const first = this.items.findIndex(({ id }) => !listed.has(id));
    if (first >= 0 && this.query.trim() === query) this.active = first;
  }

  async #loadRecent(): Promise<void> {
    const {
      client,
      recent,
      router: { route },
      status,
    } = this.#app;
    const others = recent
      .of(status?.team?.teamId ?? '')
      .filter(({ bucket, key }) => route.screen !== 'keys' || route.bucket !== bucket || route.key !== key);
    // Show the stored list immediately, because Enter opens its first entry.
    this.#recent = others.slice(0, RECENT_MAX).map((page) => this.#openCommand(page, recordKindOf(page.contentType)));
    const existing = await this.#toCommands(
      (await existingPages(client, others.slice(0, 2 * RECENT_MAX))).slice(0, RECENT_MAX),
    );
    this.#keepingSelection(() => (this.#recent = existing));
  }

  async #loadTemplates(): Promise<void> {
    const { client, buckets, overlays } = this.#app;
    const bucket = bucketIn(this.#app);
    this.#templates = (await findTemplates(client, buckets ?? [], bucket)).map((template) => ({
      id: `template:${JSON.stringify([template.bucket, template.key])}`,
      label: t('newFromTemplate', { name: visible(template.label) }),
      detail: t('writeGroup'),
      kind: 'action',
      run: () => overlays.showNewFromTemplate(bucket, template),
    }));
  }

  async #loadHelp(): Promise<void> {
    const { loadHeadingSearch } = await import('./help/heading-search.ts');
    const search = await loadHeadingSearch(this.#app.overlays);
    this.#keepingSelection(() => (this.#searchHelp = search));
  }

  async #find(query: string): Promise<void> {
    const [search, limit] = [++this.#search, this.#limit];
    const [{ hits, tags = [], isMore, isCut = false, isPartial = false, unindexed, complete, failure }, names] =
      await Promise.all([this.#hits(query), this.#names(query)]);
    const all = new Map(
      [...hits, ...names.hits].toReversed().map((hit) => [JSON.stringify([hit.bucket, hit.key]), hit]),
    );
    const notes = await this.#toCommands([...all.values()].toReversed());
    const found = [...notes, ...tags.map((tag) => this.#tagCommand(tag))];
    if (search !== this.#search) return;
    this.offline = this.#features.offlineDevices.among({ maybeStale: true, away: names.away });
    [this.#hasMore, this.#isCut, this.#isComplete, this.#error] = [isMore, isCut, complete, failure];
    this.#keepingSelection(() => ([this.#found, this.#foundFor, this.#foundLimit] = [found, query, limit]));
    [this.#isPartial, this.#unindexed] = [isPartial, unindexed];
    this.#retry.onAnswer(isPartial && complete);
    if (!complete) this.#timer = setTimeout(() => void this.#find(query), RETRY_MS);
  }

  /** Applies `change` and keeps the same item selected, even if new results appear above it. */
  #keepingSelection(change: () => void): void {
    const chosen = this.active === 0 ? undefined : this.items[this.active]?.id;
    change();
    if (chosen !== undefined)
      this.active = Math.max(
        0,
        this.items.findIndex(({ id }) => id === chosen),
      );
  }

  async #hits(q: string): Promise<Found> {
    try {
      const tagged = /^#\S*$/.test(q) ? await this.#tagged(q.slice(1)) : undefined;
      if (tagged !== undefined) return tagged;
      if (!/[\p{L}\p{N}]/u.test(q)) return { hits: [], isMore: false, complete: true, failure: '' };
      const {
        hits,
        next,
        complete,
        cut = false,
        partial = false,
        unindexed,
      } = await searchUpTo(this.#app.client, { q: toSearchQuery(q), loose: true }, this.#limit);
      return {
        hits: hits.map((hit) => ({
          ...hit,
          line: lineOf(hit),
          isLoose: hit.matched !== undefined,
          ...(hit.where === 'text' && { words: hit.matched?.[0] ?? q }),
        })),
        isMore: next !== undefined,
        isCut: cut,
        isPartial: partial,
        unindexed,
        complete: cut || complete,
        failure: '',
      };
    } catch (error) {
      return { hits: [], isMore: false, complete: false, failure: displayMessageOf(error) };
    }
  }

  /** Finds the notes with this tag, and the tags that contain it. `undefined` if no tag does. */
  async #tagged(typed: string): Promise<Found | undefined> {
    const { client } = this.#app;
    const { tags: all, complete, partial = false, unindexed } = await client.tags({});
    const wanted = typed.normalize('NFC').toLowerCase();
    const tags = all.filter(({ tag }) => tag.toLowerCase().includes(wanted)).slice(0, FIRST_HITS);
    if (tags.length === 0) return undefined;
    const page = typed === '' ? undefined : await client.tagged({ tag: typed, limit: FIRST_HITS });
    return {
      hits: page?.keys ?? [],
      tags,
      isMore: false,
      isPartial: page?.partial ?? partial,
      unindexed,
      complete,
      failure: '',
    };
  }

  #tagCommand({ tag, count }: TagCount): Command {
    return {
      id: `tag:${tag}`,
      label: `#${visible(tag)}`,
      detail: t('taggedCount', { count }),
      kind: 'screen',
      run: () => this.#app.router.go({ screen: 'tags', tag }),
    };
  }

  async #names(typed: string): Promise<{ readonly hits: readonly Hit[]; readonly away: readonly string[] }> {
    const buckets = typed === '' ? [] : (this.#app.buckets ?? []).slice(0, BUCKETS_MAX);
    const found = await Promise.all(
      buckets.map(async (bucket) => {
        const path = `${folderName(bucket)}/`;
        const prefix = typed.startsWith(path) ? typed.slice(path.length) : typed;
        const page = await this.#app.client
          .keys({ bucket, prefix, limit: KEYS_PER_BUCKET })
          .catch((): KeyPage => ({ keys: [] }));
        return { hits: page.keys.map(({ key, contentType }) => ({ bucket, key, contentType })), away: page.away ?? [] };
      }),
    );
    return { hits: found.flatMap(({ hits }) => hits), away: found.flatMap(({ away }) => away) };
  }

  async #toCommands(hits: readonly Hit[]): Promise<readonly Command[]> {
    const { client } = this.#app;
    const [things, titleOf] = await Promise.all([
      fetchRecordKinds(client, hits),
      fetchRowTitles(client, this.#features.tables, hits),
    ]);
    return hits.map((hit, at) => this.#openCommand(hit, things[at] ?? recordKindOf(hit.contentType), titleOf(hit)));
  }

  #fieldPrefix(bucket: string, field: string): string {
    const column = this.#features.tables.columnsOf(bucket).find((one) => one.field === field);
    return field === BODY_FIELD || column?.role === 'body' ? '' : `${visible(column?.label ?? field)}: `;
  }

  #openCommand(hit: Hit, thing: RecordKind, title?: string): Command {
    const { bucket, key, line, field, words, comment, isLoose = false } = hit;
    // A checklist's field names are internal.
    const label = field === undefined || thing === 'Checklist' ? '' : this.#fieldPrefix(bucket, field);
    return {
      id: `key:${JSON.stringify([bucket, key])}`,
      label: title ?? visibleTitle(key),
      detail: visibleFolder(bucket),
      kind: 'key',
      thing,
      isLoose,
      ...(line !== undefined && line !== '' && line !== title && { line: label + line }),
      run: () => {
        if (comment !== undefined) return window.location.assign(hrefOfComment({ bucket, key, id: comment }));
        this.#app.overlays.searchTarget = words === undefined ? null : { name: { bucket, key }, words };
        this.#app.router.go({ screen: 'keys', bucket, key });
      },
    };
  }
}

function lineOf({ snippet, comment }: SearchHit): string {
  const text = visible(withoutKeyMarks(snippet));
  return comment === undefined ? text : t('inComment', { text });
}
