/** Loads and caches the pictures of a note. They come only from the team's store, never from another host. */
import { previewUrl } from '../../ui/blob-url.ts';
import { fetchPictures } from './pictures.ts';
import { visible } from '../../../main/shared/visible.ts';
import type { KeyName } from '../../../main/contract/index.ts';
import { destinationOf, type WrittenTarget } from '../../../main/shared/links/targets.ts';
import { messageOf, type Client } from '../../client/client.ts';
import { t } from './messages.ts';

/** Printing waits at most this long for pictures. */
const PRINT_WAIT_MS = 5_000;

interface Loaded {
  /**
   * Empty until loaded, then kept so that printing needs no fetch. There are several entries if disconnected devices
   * used the same name. A string is the error message for a picture that cannot be shown.
   */
  pictures: readonly (HTMLImageElement | string)[];
  /** Resolves to an error message, or to `null` on success. */
  readonly error: Promise<string | null>;
}

export class Pictures {
  readonly #client: Client;
  readonly #note: KeyName;
  readonly #follow: (target: WrittenTarget) => void;
  readonly #loaded = new Map<string, Loaded>();

  constructor(client: Client, note: KeyName, follow: (target: WrittenTarget) => void) {
    this.#client = client;
    this.#note = note;
    this.#follow = follow;
  }

  /** Returns an element that shows the picture, or a placeholder text while it loads or if it fails. */
  element(target: WrittenTarget, words: string): HTMLElement {
    const destination = destinationOf(target, this.#note);
    if (destination?.to !== 'note') return this.#externalLink(destination?.url, target, words);
    const loaded = this.#load(target, destination.names);
    const frame = document.createElement('span');
    const shown = (): readonly (HTMLImageElement | string)[] => {
      const pictures = loaded.pictures.map((one) =>
        typeof one === 'string' ? one : Object.assign(new Image(), { alt: words, src: one.src }),
      );
      return pictures.length === 1
        ? pictures
        : [t('severalPictures', { count: pictures.length, name: visible(target.target) }), ...pictures];
    };
    // Show text while loading, because browsers render an image without data as broken.
    if (loaded.pictures.length > 0) frame.append(...shown());
    else {
      frame.append(words === '' ? t('loadingPicture') : t('loadingNamed', { name: words }));
      void loaded.error.then((why) => frame.replaceChildren(...(why === null ? shown() : [why])));
    }
    return frame;
  }

  /** Resolves when all pictures are decoded, or after `PRINT_WAIT_MS`. */
  async ready(targets: readonly WrittenTarget[]): Promise<void> {
    const all = targets.map(async (target) => {
      const destination = destinationOf(target, this.#note);
      const loaded = destination?.to === 'note' ? this.#load(target, destination.names) : undefined;
      if ((await loaded?.error) !== null) return;
      const images = (loaded?.pictures ?? []).filter((one) => typeof one !== 'string');
      await Promise.all(images.map((one) => one.decode().catch(() => undefined)));
    });
    await Promise.race([Promise.all(all), new Promise((resolve) => setTimeout(resolve, PRINT_WAIT_MS))]);
  }

  close(): void {
    for (const { pictures } of this.#loaded.values())
      for (const one of pictures) if (typeof one !== 'string') URL.revokeObjectURL(one.src);
    this.#loaded.clear();
  }

  #load({ target }: WrittenTarget, names: readonly KeyName[]): Loaded {
    const known = this.#loaded.get(target);
    if (known !== undefined) return known;
    const unread = (error: unknown): string => t('pictureFailed', { name: visible(target), reason: messageOf(error) });
    const trouble = this.#fetch(names).then(async (found) => {
      if (found.length === 0) return t('pictureMissing', { name: visible(target) });
      if (found.every((one) => one instanceof Error)) return unread(found[0]);
      loaded.pictures = await Promise.all(
        found.map(async (one) =>
          one instanceof Error
            ? unread(one)
            : previewUrl(one).then((src) => Object.assign(new Image(), { src }), unread),
        ),
      );
      return null;
    }, unread);
    const loaded: Loaded = { pictures: [], error: trouble };
    this.#loaded.set(target, loaded);
    // Failures are not cached, because the picture may arrive later.
    void trouble.then((why) => why !== null && this.#loaded.delete(target));
    return loaded;
  }

  async #fetch(names: readonly KeyName[]): Promise<readonly (Blob | Error)[]> {
    for (const name of names) {
      const found = await fetchPictures(this.#client, name);
      if (found.length > 0) return found;
    }
    return [];
  }

  /** Web pictures are shown as links. Loading one would reveal to its host who reads the note, and when. */
  #externalLink(url: string | undefined, target: WrittenTarget, words: string): HTMLElement {
    const link = document.createElement('span');
    link.textContent =
      url === undefined
        ? words || visible(target.target)
        : t('webPicture', { name: words || t('kindPicture'), host: new URL(url).host });
    if (url === undefined) return link;
    link.className = 'note-link note-link-closed';
    link.title = url;
    link.addEventListener('click', () => this.#follow(target));
    return link;
  }
}
