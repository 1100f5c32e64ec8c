/** Turns one Evernote note and its resources into the items of an import. */
import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { unescape as percentDecoded } from 'node:querystring';
import type { LeftOutReason } from '../../../../contract/index.ts';
import { destinationOf, escaped } from '../../../../shared/html/escape.ts';
import type { HtmlAttributes } from '../../../../shared/html/tree.ts';
import type { Item, Spooled } from '../../reader.ts';
import { claimAttachment, type Attachment } from '../attachments.ts';
import { frontMatter, formatRelativeLink, safeTag, type Titles } from '../notes.ts';
import { parseEnexDate, type Fields, type Note } from './enex.ts';
import { enmlToMarkdown, type EnmlHooks } from './enml.ts';
import type { NoteIndex } from './notebooks.ts';

export interface Resource {
  /** The MD5 in hex, by which the note's text names the resource. */
  readonly hash: string;
  readonly content: Uint8Array | Spooled;
}

const DATA_URL = /^data:(image\/[\w.+-]+)[^,]*?(;base64)?,/i;

export class NoteWriter implements EnmlHooks {
  readonly #key: string;
  readonly #titles: Titles;
  readonly #index: NoteIndex;
  /** By hash. */
  readonly #attachments = new Map<string, Attachment>();
  /** The hashes that the text names. */
  readonly #named = new Set<string>();
  readonly #items: Item[] = [];

  constructor(key: string, titles: Titles, index: NoteIndex) {
    this.#key = key;
    this.#titles = titles;
    this.#index = index;
  }

  /** Returns the items that arose since the last call. */
  take(): readonly Item[] {
    return this.#items.splice(0);
  }

  /** @param resource `undefined` if the export has no data for it. */
  attach(fields: Fields, resource: Resource | undefined): void {
    const name = fields.get('file-name') ?? '';
    if (resource === undefined) this.#leaveOut('missing', name);
    else this.#add(resource, name, fields.get('mime') ?? '');
  }

  finish({ fields, tags, tasks, content }: Note): void {
    if (content === undefined) this.#leaveOut('size');
    const text = enmlToMarkdown(content ?? '', tasks, this);
    const unnamed = [...this.#attachments].filter(([hash]) => !this.#named.has(hash));
    const body = [text, ...unnamed.map(([, attachment]) => this.#linkTo(attachment, ''))].filter((part) => part !== '');
    const properties = frontMatter({
      tags: tags.filter((tag) => tag !== '').map(safeTag),
      created: parseEnexDate(fields.get('created')),
      updated: parseEnexDate(fields.get('updated')),
      source: fields.get('source-url'),
      author: fields.get('author'),
      reminder: fields.has('reminder-done-time') ? undefined : parseEnexDate(fields.get('reminder-time')),
    });
    const markdown = properties + body.map((part) => `${part}\n`).join('\n');
    const modifiedMs = parseEnexDate(fields.get('updated') ?? fields.get('created'))?.getTime();
    this.#items.push({ kind: 'value', key: this.#key, contentType: 'text/markdown', content: markdown, modifiedMs });
  }

  media({ hash, src = '', alt = '' }: HtmlAttributes): string | undefined {
    const wanted = hash?.toLowerCase() ?? this.#addDataUrl(src);
    if (wanted === undefined) return undefined;
    const attachment = this.#attachments.get(wanted);
    if (attachment === undefined && !this.#named.has(wanted)) this.#leaveOut('missing', alt || wanted);
    this.#named.add(wanted);
    return attachment && this.#linkTo(attachment, alt);
  }

  link(address: string, text: string): string | undefined {
    const key = this.#index.keyOf(address, text);
    if (key !== undefined) return formatRelativeLink(this.#key, key, text);
    if (!/^(?:evernote|file|ftp|tel):/i.test(address) || !URL.canParse(address)) return undefined;
    const words = text.replaceAll(/\s+/g, ' ').trim() || address;
    if (/^evernote:/i.test(address)) this.#leaveOut('missing', words);
    return `[${escaped(words)}](${destinationOf(address).replaceAll(' ', '%20')})`;
  }

  encrypted(): string {
    this.#leaveOut('encrypted');
    return '🔒';
  }

  #add({ hash, content }: Resource, name: string, type: string): void {
    if (this.#attachments.has(hash)) return;
    const attachment = claimAttachment(this.#titles, this.#key, name, type);
    this.#attachments.set(hash, attachment);
    this.#items.push({ kind: 'value', ...attachment, content });
  }

  /** @returns The hash, or `undefined` if `url` holds no picture. */
  #addDataUrl(url: string): string | undefined {
    const [head, type = '', base64] = DATA_URL.exec(url) ?? [];
    if (head === undefined) return undefined;
    const data = percentDecoded(url.slice(head.length));
    const content = new Uint8Array(Buffer.from(data, base64 === undefined ? 'utf8' : 'base64'));
    const hash = createHash('md5').update(content).digest('hex');
    this.#add({ hash, content }, '', type);
    return hash;
  }

  #linkTo({ key, contentType }: Attachment, alt: string): string {
    const embed = contentType.startsWith('image/');
    return formatRelativeLink(this.#key, key, embed ? alt : posix.basename(key), { embed });
  }

  #leaveOut(reason: LeftOutReason, detail = ''): void {
    const title = this.#key.replace(/\.md$/, '');
    this.#items.push({ kind: 'left-out', name: detail === '' ? title : `${title}: ${detail}`, reason });
  }
}
