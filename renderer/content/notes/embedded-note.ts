/** Shows `![[Note]]` and `![[Note#Heading]]` as a read-only excerpt that follows changes, and other files as a link. */
import type { ResolvedLink, WrittenTarget } from '../../../main/contract/index.ts';
import { languageOf } from '../../../main/shared/content-type.ts';
import { withoutKeyMarks } from '../../../main/shared/meaning/rows.ts';
import { sectionMarkdown } from '../../../main/shared/links/sections.ts';
import { titleOf } from '../../../main/shared/links/targets.ts';
import { readKey } from '../../../main/shared/reads.ts';
import { isSameKey, keyId } from '../../../main/shared/same-key.ts';
import { visible, visibleText } from '../../../main/shared/visible.ts';
import type { Client } from '../../client/client.ts';
import { asText, newest } from '../../client/sibling.ts';
import { oneAtATime } from '../../ui/one-at-a-time.ts';
import type { SizedWords } from '../files/picture-size.ts';
import { Pictures, type Embed } from '../files/picture-store.ts';
import { type TextVersion, textVersions, versionSections } from '../paper/versions.ts';
import { draw } from './draw.ts';
import { t } from './messages.ts';
import { piecesOf } from './pieces.ts';
import { pictureTargetsIn } from './print.ts';
import { viewLoader } from './view-links.ts';
import './embedded-note.css';

export interface EmbedParts {
  readonly client: Client;
  /** Opens a link that is written in `note`. */
  readonly follow: (target: WrittenTarget, note: ResolvedLink) => void;
  /** Opens the embedded key. */
  readonly open: (found: ResolvedLink) => void;
}

/** The position of an embed within other embeds. */
interface Nesting {
  /** The keys and fragments that enclose it. */
  readonly within: readonly string[];
  /** The most characters that it may show, including its own embeds. */
  readonly chars: number;
}

const DEPTH_MAX = 3;
const TOP: Nesting = { within: [], chars: 200_000 };

/** An excerpt, a notice, or `undefined` if only the link is shown. */
type Content = Excerpt | string | undefined;

interface Excerpt {
  /** Several if a conflict affects the excerpt. */
  readonly versions: readonly TextVersion[];
  readonly targets: readonly WrittenTarget[];
  readonly pictures: Pictures;
}

export async function loadEmbed(parts: EmbedParts, found: ResolvedLink, nesting = TOP): Promise<Embed> {
  const embed = new EmbeddedNote(parts, found, nesting);
  await embed.open();
  return embed;
}

class EmbeddedNote implements Embed {
  readonly #parts: EmbedParts;
  #found: ResolvedLink;
  readonly #nesting: Nesting;
  /** The editor discards elements as it scrolls, so they are held weakly. */
  #frames: { readonly frame: WeakRef<HTMLElement>; readonly words: string }[] = [];
  #content: Content;
  #isClosed = false;
  #unsubscribe = (): void => undefined;

  constructor(parts: EmbedParts, found: ResolvedLink, nesting: Nesting) {
    this.#parts = parts;
    this.#found = found;
    this.#nesting = nesting;
  }

  async open(): Promise<void> {
    this.#content = await this.#read();
    this.#unsubscribe = this.#parts.client.onEvent((event) => {
      const isChange = ['put', 'delete', 'conflict', 'resolved'].includes(event.type);
      if (event.type === 'missed' || (isChange && 'key' in event && isSameKey(event, this.#found)))
        void this.#refresh();
    });
  }

  draw({ words }: SizedWords): readonly HTMLElement[] {
    const frame = document.createElement('span');
    this.#frames = [...this.#frames.filter((one) => one.frame.deref()), { frame: new WeakRef(frame), words }];
    this.#fill(frame, words);
    return [frame];
  }

  async ready(): Promise<void> {
    if (typeof this.#content === 'object') await this.#content.pictures.ready(this.#content.targets);
  }

  close(): void {
    this.#isClosed = true;
    this.#unsubscribe();
    closeContent(this.#content);
  }

  /** If the read fails, the earlier content stays. */
  readonly #refresh = oneAtATime(async () => {
    const content = await this.#read().catch(() => null);
    if (content === null) return;
    if (this.#isClosed) return closeContent(content);
    closeContent(this.#content);
    this.#content = content;
    for (const { frame, words } of this.#frames) {
      const element = frame.deref();
      if (element?.isConnected !== true) continue;
      this.#fill(element, words);
      element.dispatchEvent(new Event('load'));
    }
  });

  /** @param mayFollow Whether to read the new key of a note that has moved. */
  async #read(mayFollow = true): Promise<Content> {
    const [parts, found] = [this.#parts, this.#found];
    const { bucket, key, fragment } = found;
    const { within, chars } = this.#nesting;
    const id = `${keyId(found)}\0${fragment}`;
    if (within.length >= DEPTH_MAX || within.includes(id)) return undefined;
    const { siblings, movedTo } = await readKey(parts.client, { bucket, key });
    if (movedTo !== undefined && mayFollow) {
      this.#found = { ...movedTo, fragment };
      return this.#read(false);
    }
    const version = newest(siblings.filter(({ deleted }) => !deleted));
    if (version === null) return t('embedGone');
    const { encoding, contentType } = asText(version);
    if (encoding !== 'utf8' || languageOf(contentType) !== 'markdown') return undefined;
    const whole = textVersions(siblings);
    const sections = whole.map(({ text }) => (text === undefined ? undefined : sectionMarkdown(text, fragment)));
    if (sections.every((section) => section === undefined)) return t('sectionMissing', { name: visible(fragment) });
    const versions = whole
      .map(({ sibling, text }, at) => ({ sibling, text: text === undefined ? undefined : (sections[at] ?? '') }))
      .slice(0, new Set(sections).size === 1 ? 1 : undefined);
    const text = versions.map((one) => one.text).join('\n\n');
    if (text.length > chars) return undefined;
    const targets = pictureTargetsIn(text);
    const nesting = { within: [...within, id], chars: (chars - text.length) / Math.max(1, targets.length) };
    const pictures = new Pictures(parts.client, found, {
      follow: (target) => parts.follow(target, found),
      embed: (inner) => loadEmbed(parts, inner, nesting),
      view: viewLoader,
    });
    return { versions, targets, pictures };
  }

  #fill(frame: HTMLElement, words: string): void {
    const [{ follow, open }, found, content] = [this.#parts, this.#found, this.#content];
    const title = document.createElement('a');
    const path = [
      titleOf(found.key),
      ...(content === undefined || found.fragment.startsWith('^') ? [] : [found.fragment]),
    ];
    title.textContent = words || visible(path.filter(Boolean).join(' › '));
    asLink(title, withoutKeyMarks(found.key), () => open(found));
    frame.className = content === undefined ? '' : 'note-embed';
    if (typeof content !== 'object') return frame.replaceChildren(title, content ?? '');
    const render = (text = '') =>
      draw(piecesOf(text), {
        link: (element, target) => asLink(element, target.target, () => follow(target, found)),
        picture: (target, alt) => content.pictures.element(target, alt),
      });
    const { versions } = content;
    frame.replaceChildren(
      title,
      ...(versions.length > 1 ? versionSections(versions, render) : render(versions[0]?.text)),
    );
  }
}

function asLink(element: HTMLElement, title: string, onClick: () => void): void {
  element.className = 'note-link note-link-closed';
  element.title = visibleText(title);
  element.addEventListener('click', onClick);
}

function closeContent(content: Content): void {
  if (typeof content === 'object') content.pictures.close();
}
