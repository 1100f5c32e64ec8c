/**
 * Presents a record's body to the note editor as a text of its own. Every edit is an edit of the record's JSON, so saving,
 * drafts, undo and live typing need no second state.
 */
import { apply, changesFromSplices, splicesOf, type Changes } from '../../../../main/shared/merge/changes.ts';
import { displayMessageOf } from '../../../client/client.ts';
import type { KnownEdit } from '../../../content/text/line-endings.ts';
import type { Mark } from '../../../content/text/marks.ts';
import {
  bodyIn,
  bodyOffset,
  bodySplices,
  sourceOffset,
  sourceSplices,
  withBody,
} from '../../../content/text/record-body.ts';
import { notify } from '../../../ui/feedback/notices.ts';
import type { DeclaredRecord } from '../forms/columns/declared-record.svelte.ts';
import { t } from '../forms/messages.ts';
import type { LiveTyping } from '../remote/live-typing.svelte.ts';
import { bodyClient, type TextClient } from './body-client.ts';

export class BodyText {
  readonly contentType = 'text/markdown';
  readonly client: TextClient;
  /** The cursor's offset in the body, or `null` if the focus is elsewhere. */
  cursor = $state<number | null>(null);

  readonly #record: DeclaredRecord;
  readonly #live: LiveTyping;
  readonly #field: string;
  #publishedCursor: number | null = null;
  #converted: { readonly from?: KnownEdit; readonly edit?: KnownEdit | undefined } = {};
  #hasTriedDeclaring = false;

  readonly text = $derived.by(() => this.#record.body?.text ?? '');
  readonly marks = $derived.by((): readonly Mark[] => {
    const { marks } = this.#live;
    return [...new Set(marks.map(({ member }) => member))].flatMap((member) => {
      const own = marks.filter((mark) => mark.member === member);
      return (bodySplices(this.#record.entry.text, this.#field, own) ?? []).map((piece) => ({ ...piece, member }));
    });
  });

  constructor(record: DeclaredRecord, live: LiveTyping, client: TextClient) {
    this.#record = record;
    this.#live = live;
    this.#field = record.bodyField;
    this.client = bodyClient(client, this.#field);
  }

  get readOnly(): boolean {
    return this.#record.entry.isLocked(this.#field);
  }

  /** `LiveTyping.remoteEdit`, as an edit of the body. */
  get remoteEdit(): KnownEdit | undefined {
    const from = this.#live.remoteEdit;
    if (from !== undefined && from !== this.#converted.from) {
      const before = bodyIn(from.before, this.#field);
      const splices = bodySplices(from.before, this.#field, from.splices);
      this.#converted = { from, edit: before && splices && { before: before.text, splices } };
    }
    return this.#converted.edit;
  }

  edit(changes: Changes, place: string, typing: boolean): void {
    const { entry, body } = this.#record;
    if (body === undefined || this.readOnly) return;
    this.#declare();
    const after = withBody(entry.text, this.#field, apply(body.text, changes));
    const splices = sourceSplices(entry.text, after, this.#field, splicesOf(changes));
    entry.edit(changesFromSplices(entry.text, splices), place, typing);
  }

  undo(): number | undefined {
    return this.#offsetOf(this.#record.entry.undo());
  }

  redo(): number | undefined {
    return this.#offsetOf(this.#record.entry.redo());
  }

  /** Call in an effect. It never clears a cursor that a property's input has published. */
  publishCursor(): void {
    const { body } = this.#record;
    const at =
      this.cursor === null || body === undefined || !this.#live.hasOthers ? null : sourceOffset(body, this.cursor);
    if (at !== null || this.#live.cursor === this.#publishedCursor) this.#live.cursor = at;
    this.#publishedCursor = at;
  }

  /** The text is saved even if this fails. The next page that is edited tries again. */
  #declare(): void {
    const { schema } = this.#record;
    if (this.#hasTriedDeclaring || schema.column(this.#field) !== undefined) return;
    this.#hasTriedDeclaring = true;
    schema
      .change([{ column: this.#field, set: { label: t('bodyLabel'), kind: 'text', role: 'body', hidden: true } }])
      .catch((error: unknown) => notify('error', t('bodyNotDeclared', { reason: displayMessageOf(error) })));
  }

  /** The cursor stays if the step changed a property. */
  #offsetOf(at: number | undefined): number | undefined {
    const { body } = this.#record;
    if (at === undefined) return undefined;
    return body === undefined || at < body.from || at > body.to ? (this.cursor ?? 0) : bodyOffset(body, at);
  }
}
