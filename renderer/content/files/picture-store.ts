/** Loads and caches the pictures and embeds of a note. They come only from the team's store, never from another host. */
import { previewUrl } from '../../ui/platform/blob-url.ts';
import { fetchPictures } from './pictures.ts';
import { visible } from '../../../main/shared/visible.ts';
import type { KeyName, ResolvedLink } from '../../../main/contract/index.ts';
import { isExternal, shownTarget, webUrlOf, type WrittenTarget } from '../../../main/shared/links/targets.ts';
import { displayMessageOf, type Client } from '../../client/client.ts';
import { findLinkTarget } from './find-target.ts';
import { t } from './messages.ts';
import { sizedWords, type SizedWords } from './picture-size.ts';

/** Printing waits at most this long for pictures. */
const PRINT_WAIT_MS = 5_000;
/** Each try waits a few seconds for the member's index. */
const INDEXING_TRIES = 40;

/** Loaded content. It is kept until the note closes, so that printing needs no fetch. */
export interface Embed {
  draw(look: SizedWords): readonly (HTMLElement | string)[];
  /** Resolves when the content can be printed. */
  ready(): Promise<unknown>;
  close(): void;
  /** Set if the content is a picture. */
  readonly images?: readonly HTMLImageElement[];
}

export interface PictureParts {
  readonly follow: (target: WrittenTarget) => void;
  /** Loads a key that is not a picture. Without it, such a key is reported as a missing picture. */
  readonly embed?: (found: ResolvedLink) => Promise<Embed>;
  /** Returns a loader if the target is a table's view. */
  readonly view?: (target: WrittenTarget) => (() => Promise<Embed>) | undefined;
}

interface Loaded {
  /** `undefined` while loading. */
  embed?: Embed;
  /** Resolves to the content or to an error message. */
  readonly result: Promise<Embed | string>;
}

export class Pictures {
  readonly #client: Client;
  readonly #note: KeyName;
  readonly #parts: PictureParts;
  readonly #loaded = new Map<string, Loaded>();
  readonly #failed = new Set<string>();
  #isClosed = false;

  constructor(client: Client, note: KeyName, parts: PictureParts) {
    this.#client = client;
    this.#note = note;
    this.#parts = parts;
  }

  /** Returns an element that shows the picture, or a placeholder text while it loads or if it fails. */
  element(target: WrittenTarget, written: string): HTMLElement {
    const look = sizedWords(target.kind, written);
    if (this.#isExternal(target)) return this.#externalLink(target, look.words);
    const { embed, result } = this.#load(target);
    const frame = document.createElement('span');
    // Show text while loading, because browsers render an image without data as broken.
    if (embed !== undefined) frame.append(...embed.draw(look));
    else {
      frame.append(look.words === '' ? t('loadingPicture') : t('loadingNamed', { name: look.words }));
      void result.then((one) => {
        frame.replaceChildren(...(typeof one === 'string' ? [one] : one.draw(look)));
        // The editor measures its lines again after a `load` event.
        frame.dispatchEvent(new Event('load'));
      });
    }
    return frame;
  }

  /** Returns `undefined` while the target loads, and no images if it is not a picture. */
  imagesOf(target: WrittenTarget): readonly HTMLImageElement[] | undefined {
    if (isExternal(target)) return [];
    const { embed } = this.#load(target);
    return embed?.images ?? (embed !== undefined || this.#failed.has(idOf(target)) ? [] : undefined);
  }

  /** Resolves when all pictures are decoded, or after `PRINT_WAIT_MS`. */
  async ready(targets: readonly WrittenTarget[]): Promise<void> {
    const all = targets
      .filter((target) => !this.#isExternal(target))
      .map((target) => this.#load(target).result.then((one) => typeof one !== 'string' && one.ready()));
    await Promise.race([Promise.all(all), new Promise((resolve) => setTimeout(resolve, PRINT_WAIT_MS))]);
  }

  close(): void {
    this.#isClosed = true;
    for (const { result } of this.#loaded.values()) void result.then((one) => typeof one !== 'string' && one.close());
    this.#loaded.clear();
  }

  #isExternal(target: WrittenTarget): boolean {
    return isExternal(target) && this.#parts.view?.(target) === undefined;
  }

  #load(target: WrittenTarget): Loaded {
    const id = idOf(target);
    const known = this.#loaded.get(id);
    if (known !== undefined) return known;
    const fetched = this.#parts.view?.(target)?.() ?? this.#fetch(target);
    const loaded: Loaded = { result: fetched.catch((error: unknown) => failure(target, error)) };
    this.#loaded.set(id, loaded);
    void loaded.result.then((one) => {
      // Failures are not cached, because the picture may arrive later.
      if (typeof one === 'string') {
        this.#loaded.delete(id);
        this.#failed.add(id);
      } else loaded.embed = one;
    });
    return loaded;
  }

  async #fetch(target: WrittenTarget): Promise<Embed | string> {
    let found = await findLinkTarget(this.#client, target, this.#note);
    for (let tries = 1; found === 'indexing' && tries < INDEXING_TRIES && !this.#isClosed; tries += 1)
      found = await findLinkTarget(this.#client, target, this.#note);
    if (found === 'indexing') return t('stillIndexing', { name: visible(shownTarget(target)) });
    if (found === 'unreachable') return t('targetUnreachable', { name: visible(shownTarget(target)) });
    if (found === 'unindexed') return t('targetUnindexed', { name: visible(shownTarget(target)) });
    if (found === 'ambiguous') return t('severalRows', { name: visible(shownTarget(target)) });
    const blobs =
      found === 'missing' ? [] : await fetchPictures(this.#client, { bucket: found.bucket, key: found.key });
    if (blobs.length === 0) {
      if (found !== 'missing' && this.#parts.embed !== undefined) return this.#parts.embed(found);
      const isNote = target.kind === 'name' && !/\.[a-z]{3,4}(?:#|$)/i.test(target.target);
      return t(isNote ? 'embedMissing' : 'pictureMissing', { name: visible(shownTarget(target)) });
    }
    if (blobs.every((one) => one instanceof Error)) return failure(target, blobs[0]);
    const loadPreviewImage = async (one: Blob | Error): Promise<HTMLImageElement | string> =>
      one instanceof Error
        ? failure(target, one)
        : previewUrl(one).then(
            (src) => imageOf(src, one.type),
            (error: unknown) => failure(target, error),
          );
    return pictureEmbed(target, await Promise.all(blobs.map(loadPreviewImage)));
  }

  /** Web pictures are shown as links. Loading one would reveal to its host who reads the note, and when. */
  #externalLink(target: WrittenTarget, words: string): HTMLElement {
    const url = webUrlOf(target);
    const link = document.createElement('span');
    link.textContent =
      url === undefined
        ? words || visible(target.target)
        : t('webPicture', { name: words || t('kindPicture'), host: new URL(url).host });
    if (url === undefined) return link;
    link.className = 'note-link note-link-closed';
    link.title = url;
    link.addEventListener('click', () => this.#parts.follow(target));
    return link;
  }
}

/**
 * @param pictures There are several if disconnected devices used the same name. A string is the error message for a
 * picture that cannot be shown.
 */
function pictureEmbed(target: WrittenTarget, pictures: readonly (HTMLImageElement | string)[]): Embed {
  const images = pictures.filter((one) => typeof one !== 'string');
  const heading = (): readonly string[] =>
    pictures.length === 1 ? [] : [t('severalPictures', { count: pictures.length, name: visible(shownTarget(target)) })];
  return {
    draw: (look) => [...heading(), ...pictures.map((one) => (typeof one === 'string' ? one : sized(one.src, look)))],
    ready: () => Promise.all(images.map((one) => one.decode().catch(() => undefined))),
    images,
    close: () => images.forEach(({ src }) => URL.revokeObjectURL(src)),
  };
}

function idOf({ kind, target }: WrittenTarget): string {
  return `${kind} ${target}`;
}

function imageOf(src: string, type: string): HTMLImageElement {
  const image = Object.assign(new Image(), { src });
  image.dataset['type'] = type;
  return image;
}

/** The picture fits into the given size and keeps its proportions. */
export function sized(src: string, { words, width, height }: SizedWords): HTMLImageElement {
  const image = Object.assign(new Image(width), { alt: words, src });
  if (width !== undefined) Object.assign(image.style, { objectFit: 'contain', objectPosition: 'left' });
  if (height !== undefined) image.style.maxHeight = `${height}px`;
  return image;
}

function failure(target: WrittenTarget, error: unknown): string {
  return t('pictureFailed', { name: visible(shownTarget(target)), reason: displayMessageOf(error) });
}
