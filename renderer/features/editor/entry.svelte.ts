/**
 * The open key, as its editor shows it. What is typed saves itself, and what others save meanwhile is laid into it:
 *
 *   entry-opening      first reading       remote-changes      what others save
 *   key-text           text and versions   renamed-elsewhere   a title that others changed
 *   entry-saving       saves               entry-copies        where its copies are
 *   entry-draft        what is not saved   closed-entries      the same once the key is closed
 *
 * A save carries the context of what was read, so it replaces exactly that and nothing newer. Only
 * what a person did here is ever saved: loading and taking over others' work starts no save.
 */
import type { ApiEvent, KeyName, Placement, ReadResult, Sibling, WriteResult } from '../../../main/contract/index.ts';
import type { Changes } from '../../../main/shared/merge/changes.ts';
import type { Unread } from '../copies/unread.ts';
import type { App } from '../../context/app.svelte.ts';
import { isChange, type Unsubscribe } from '../../client/client.ts';
import { DraftSlot } from './draft-slot.svelte.ts';
import type { HeldText } from './drafts.ts';
import { EntryCopies } from './entry-copies.svelte.ts';
import { EntryDraft } from './entry-draft.svelte.ts';
import { EntryOpening } from './entry-opening.svelte.ts';
import { EntrySaving } from './entry-saving.svelte.ts';
import { KeyText } from './key-text.svelte.ts';
import { readKey } from '../../client/reading.ts';
import { RemoteChanges } from './remote-changes.ts';
import { RenamedElsewhere } from './renamed-elsewhere.ts';
import { savedState } from '../copies/saved-state.ts';
import type { Company } from './saving-turns.ts';
import { newest } from '../../client/sibling.ts';
import type { ClosedEntries } from './closed-entries.ts';
import type { KeyKind } from '../../context/overlays.svelte.ts';

export class Entry {
  #name: KeyName = $state.raw({ bucket: '', key: '' });
  readonly #app: App;
  readonly #closedEntries: ClosedEntries;
  readonly #text: KeyText;
  readonly #copies: EntryCopies;
  readonly #saving: EntrySaving;
  readonly draft: EntryDraft;
  readonly #remote: RemoteChanges;
  readonly #renamed: RenamedElsewhere;
  readonly #opening: EntryOpening;
  readonly #unsubscribes: readonly Unsubscribe[];
  #isClosed = false;

  readonly tombstone = $derived.by(() => (this.current === null ? newest(this.read?.siblings ?? []) : null));
  /**
   * Too few of those who keep it could be asked for a later version. Who is away is said once for the folder
   * (`away-devices.svelte.ts`): of a larger team somebody always is, and each note would have a warning.
   */
  readonly isMaybeOld = $derived.by(
    () => this.read?.maybeStale === true && !hasQuorum(this.read) && !this.#opening.isConfirming,
  );
  readonly isNew = $derived.by(() => this.read !== null && this.current === null);
  /** In which encoding the text was found, where it is not UTF-8. */
  readonly readAs = $derived.by(() => (this.inConflict ? null : (this.current?.text ?? null)));
  /** What is typed while it gets another title would stay behind under the old one. */
  readonly readOnly = $derived.by(() => this.#text.isNoText || this.#app.moves.isMoving(this));
  readonly canSave = $derived.by(
    () => !this.readOnly && !this.saving && this.heldBack === null && (this.dirty || this.isNew),
  );
  readonly copiesWanted = $derived.by(() => this.placement?.primaries.length ?? this.#app.copiesByDefault);
  readonly saved = $derived.by(() =>
    savedState({
      saving: this.saving,
      failed: this.saveError !== null,
      dirty: this.dirty,
      isOwed: this.#saving.isOwed && this.#saving.mayItself,
      isNew: this.isNew,
      copies: this.#copies.all,
      copiesWanted: this.copiesWanted,
      selfId: this.#selfId,
    }),
  );

  constructor(app: App, closedEntries: ClosedEntries, bucket: string, key: string) {
    const { client, moves } = app;
    this.#app = app;
    this.#closedEntries = closedEntries;
    this.#name = { bucket, key };
    const name = (): KeyName => this.#name;
    const isClosed = (): boolean => this.#isClosed;
    const look = (): Promise<void> => this.#remote.look();
    const join = (read: ReadResult): boolean => this.#remote.join(read);
    const text = (this.#text = new KeyText(key));
    const before = closedEntries.take(this.#name);
    const copies = (this.#copies = new EntryCopies({ client, name, text, selfId: () => this.#selfId, look }));
    const saving = (this.#saving = new EntrySaving({
      client,
      beginBucket: (of) => app.beginBucket(of),
      name,
      text,
      isClosed,
      look,
      join,
      onSaved: (saved, result) => this.#onSaved(saved, result),
    }));
    const draft = (this.draft = new EntryDraft({
      client,
      name,
      slot: () => new DraftSlot(app.life, app.status?.team?.teamId ?? '', this.#name),
      text,
      saving,
      before,
      isClosed,
      join,
    }));
    const remote = (this.#remote = new RemoteChanges({
      client,
      name,
      text,
      copies,
      saving,
      draft,
      isClosed,
      onNothingLeft: () => closedEntries.remove(this),
      onNews: () => this.#renamed.look(),
    }));
    this.#renamed = new RenamedElsewhere({
      client,
      name,
      text,
      moves,
      isBusy: () => this.#isClosed || this.saving,
      onRenamed: ({ to, read }) => this.#goOnAs(to, read),
    });
    this.#opening = new EntryOpening({ app, name, text, copies, saving, draft, remote, before, isClosed });
    this.#unsubscribes = [
      app.onEvent((event) => this.#onEvent(event)),
      app.onReconnect(() => void this.lookAgain()),
      moves.hold(this),
    ];
    void this.load();
  }

  close(): void {
    this.draft.flush();
    // The rest of the record is saved without the fields that hold no value.
    this.#text.heldBack = null;
    this.#isClosed = true;
    this.leave();
    for (const unsubscribe of this.#unsubscribes) unsubscribe();
    if (this.#saving.isOwed)
      this.#closedEntries.add({ entry: this, text: this.#text, draft: this.draft, saving: this.#saving });
    const { notTakenOver } = this.draft;
    if (notTakenOver !== undefined) this.#closedEntries.giveBack(notTakenOver);
    this.#copies.close();
  }

  /** Nobody looks at it any more, perhaps for good: the draft is there should the save not come through. */
  leave(): void {
    this.draft.flush();
    this.company = null;
    void this.#saving.saveItself();
  }

  get #selfId(): string {
    return this.#app.status?.memberId ?? '';
  }

  get bucket(): string {
    return this.#name.bucket;
  }

  get key(): string {
    return this.#name.key;
  }

  get read(): ReadResult | null {
    return this.#text.read;
  }

  /** Why it could not be read. */
  get loadError(): string | null {
    return this.#opening.error;
  }

  /** Nothing is wrong: it is on devices that are away. `null` where that is not so, or not known. */
  get away(): Unread | null {
    return this.#opening.away;
  }

  /** The kind that a new key was begun as; `null`: it was there, or was opened by its name. */
  get startedAs(): KeyKind | null {
    return this.#opening.startedAs;
  }

  /** Somebody else's newer version, not taken over yet. */
  get elsewhere(): ReadResult | null {
    return this.#text.elsewhere;
  }

  /** The version shown; of several, the newest by its writer's clock. */
  get current(): Sibling | null {
    return this.#text.current;
  }

  get inConflict(): boolean {
    return this.#text.inConflict;
  }

  /** No text to write in. */
  get binary(): boolean {
    return this.#text.binary;
  }

  /** Set by what shows others' typing here. */
  get company(): Company | null {
    return this.#saving.company;
  }

  set company(company: Company | null) {
    this.#saving.company = company;
  }

  get saving(): boolean {
    return this.#saving.isRunning;
  }

  /** Text of the save under way. */
  get savingText(): string | null {
    return this.#saving.runningText;
  }

  get saveError(): string | null {
    return this.#saving.error;
  }

  /** Why the text cannot be saved as JSON; the person decides what to do. */
  get jsonFault(): string | null {
    return this.#saving.jsonFault;
  }

  set jsonFault(why: string | null) {
    this.#saving.jsonFault = why;
  }

  get placement(): Placement | null {
    return this.#copies.placement;
  }

  get text(): string {
    return this.#text.text;
  }

  get contentType(): string {
    return this.#text.contentType;
  }

  /** The text that was read or saved last, on which the edit is based. */
  get savedText(): string {
    return this.#text.savedText;
  }

  get canUndo(): boolean {
    return !this.readOnly && this.#text.body.canUndo;
  }

  get dirty(): boolean {
    return this.#text.dirty;
  }

  get draftRestored(): boolean {
    return this.draft.isRestored;
  }

  /** Why what is typed in a form is no value yet; nothing is saved before it is. */
  get heldBack(): string | null {
    return this.#text.heldBack;
  }

  set heldBack(why: string | null) {
    this.#text.heldBack = why;
    if (why === null) this.#saving.soon();
  }

  get heldTexts(): readonly HeldText[] {
    return this.#text.heldTexts;
  }

  keepHeld(held: readonly HeldText[]): void {
    this.draft.keepHeld(held);
  }

  load(): Promise<void> {
    return this.#opening.load();
  }

  /**
   * What a person changed: the text after it, or the change itself.
   * @param what Names the place; with `typing`, going on there is one step back.
   */
  edit(change: Changes | string, what: string, typing: boolean): void {
    if (this.readOnly) return;
    this.#text.body.edit(change, what, typing);
    this.#typed();
  }

  /** What was done is whole: it need not wait for more. */
  hurry(): void {
    this.#saving.hurry();
  }

  /** The writing goes on elsewhere: the next letter is a step of its own. */
  pause(): void {
    this.#text.body.pause();
  }

  /** Takes back what was done here last, never what others wrote. Answers where, or `undefined` if there is nothing. */
  undo(): number | undefined {
    return this.#turned(() => this.#text.body.undo());
  }

  redo(): number | undefined {
    return this.#turned(() => this.#text.body.redo());
  }

  #turned(turn: () => number | undefined): number | undefined {
    const at = this.readOnly ? undefined : turn();
    if (at !== undefined) this.#typed();
    return at;
  }

  #typed(): void {
    this.#saving.typed();
    this.draft.keepSoon();
  }

  setContentType(contentType: string): void {
    this.#text.contentType = contentType;
    this.heldBack = null;
    this.#typed();
  }

  /** Names the encoding of the text, which stays to the byte. */
  async chooseCharset(charset: string): Promise<void> {
    if (this.readAs !== null) await this.#saving.chooseCharset(charset);
  }

  async save(): Promise<void> {
    if (this.canSave) await this.#saving.save();
  }

  saveAsText(): Promise<void> {
    return this.#saving.saveAsText();
  }

  /** Saves all that is typed, also a draft, before the key gets another title. @returns false where that cannot be done now. */
  settle(): Promise<boolean> {
    return this.#saving.settle();
  }

  /** Its person has deleted it. What could not be saved before stays a draft. */
  abandon(): void {
    this.#saving.end();
    // Else a save that turns out to have come through would have all that was typed since saved behind it.
    this.#saving.sent = null;
    this.#closedEntries.remove(this);
  }

  /** Takes the other version over; what was typed here is given up. @returns how to have it back; `null`: there was nothing. */
  takeElsewhere(): (() => Promise<void>) | null {
    const { haveBack } = this.draft;
    if (this.elsewhere === null) return null;
    this.draft.drop();
    // Should it come through after all, it is a version beside this one.
    this.#saving.sent = null;
    this.#remote.show(this.elsewhere);
    this.#copies.now();
    return haveBack;
  }

  /** Its person brought back an earlier version, or took that back. Typed text stays; else that is shown, a deletion too. */
  async showRestored(): Promise<void> {
    if (this.dirty) return;
    await this.load();
    if (!this.dirty) this.takeElsewhere();
  }

  keepMine(): void {
    this.#text.keepBeside();
    this.#saving.isOwed = true;
    void this.#saving.saveItself();
  }

  /** @returns as `takeElsewhere`. */
  discardDraft(): (() => Promise<void>) | null {
    const { haveBack } = this.draft;
    this.draft.drop();
    if (this.elsewhere !== null) this.takeElsewhere();
    else if (this.read !== null) this.#remote.show(this.read);
    return haveBack;
  }

  /** Somebody is back who may know more. What is typed here stays. */
  async lookAgain(): Promise<void> {
    if (this.read === null) return this.load();
    await this.#remote.look();
    await this.#saving.saveItself();
  }

  async #onSaved(text: string, { context, copies }: WriteResult): Promise<void> {
    const { isOwed } = this.#saving;
    this.#copies.all = copies;
    this.draft.saved(text);
    if (!isOwed) this.#closedEntries.remove(this);
    const read = await readKey(this.#app.client, this.#name, { r: 'one', here: true }).catch(() => null);
    if (!this.#text.turnToSaved(read, context)) this.#saving.isMissed = true;
    this.#copies.soon();
    // It may be opened again at any moment.
    if (this.#isClosed) this.draft.flush();
  }

  #onEvent(event: ApiEvent): void {
    if (event.type !== 'copies' && !isChange(event)) return;
    if (event.bucket !== this.bucket || event.key !== this.key)
      return event.type === 'put' ? this.#renamed.hear(event) : undefined;
    if (event.type === 'copies') {
      if (this.read !== null) this.#copies.onEvent(event, this.saving);
      // The answer that is awaited may be older.
    } else if (this.read === null) void this.load();
    else if (event.context !== this.read.context) void this.#remote.look();
  }

  /** Somebody else has renamed it: it goes on under its new title, with what is typed here. */
  #goOnAs(name: KeyName, read: ReadResult): void {
    this.#name = name;
    this.#remote.take(read);
    this.draft.rename();
    this.#copies.now();
  }
}

function hasQuorum({ replies, needed }: ReadResult): boolean {
  return replies.filter(({ role }) => role === 'primary').length >= needed;
}
