/** A window on a real member, without its DOM: the open key, live typing, and CodeMirror's state and commands. */
import '../../unit/renderer/svelte-modules.ts';
import { registerHooks } from 'node:module';
import { insertNewlineAndIndent } from '@codemirror/commands';
import { ensureSyntaxTree } from '@codemirror/language';
import { EditorState, type StateCommand, type Transaction, type TransactionSpec } from '@codemirror/state';
import { keymap } from '@codemirror/view';
import type { ApiEvent, CallName, KeyName } from '../../../main/contract/index.ts';
import { BODY_FIELD } from '../../../main/shared/merge/body-field.ts';
import { changesFromSplices } from '../../../main/shared/merge/changes.ts';
import { ReadAhead } from '../../../renderer/client/read-ahead.ts';
import { markdownSupport } from '../../../renderer/content/notes/editor-syntax.ts';
import { pageKeys } from '../../../renderer/content/notes/page-keys.ts';
import { setRemoteMarks } from '../../../renderer/content/notes/remote-marks.ts';
import { mapSelection, sharedLines } from '../../../renderer/content/notes/shared-lines.ts';
import { shownSplices } from '../../../renderer/content/text/line-endings.ts';
import { bodyIn } from '../../../renderer/content/text/record-body.ts';
import { applySplices } from '../../../renderer/content/text/unsaved.ts';
import type { App } from '../../../renderer/context/app.svelte.ts';
import type { DeclaredRecord } from '../../../renderer/workspace/editor/forms/columns/declared-record.svelte.ts';
import { ClosedEntries } from '../../../renderer/workspace/editor/saving/closed-entries.ts';
import { splicesOf } from '../../../renderer/workspace/editor/text/deferred-changes.ts';
import type { Device } from '../../members/virtual-team.ts';

// Node cannot load the components of the toast library.
const hooks = registerHooks({
  resolve: (name, context, next) =>
    next(name === 'svelte-sonner' ? 'data:text/javascript,export const toast = {}' : name, context),
});
const { UndoStack } = await import('../../../renderer/context/undo/undo-stack.svelte.ts');
const { Entry } = await import('../../../renderer/workspace/editor/entry/entry.svelte.ts');
const { BodyText } = await import('../../../renderer/workspace/editor/page/body-text.svelte.ts');
const { LiveTyping } = await import('../../../renderer/workspace/editor/remote/live-typing.svelte.ts');
hooks.deregister();

/** Keystrokes less than this far apart form one undo step. */
const TYPING_MS = 500;
const PARSING_MS_MAX = 60_000;

export class SimulatedWindow {
  readonly app: App;
  readonly entry: InstanceType<typeof Entry>;
  state = EditorState.create({ extensions: [markdownSupport(), pageKeys, sharedLines] });
  /** Whether the window has ever shown a conflict. */
  hadConflict = false;
  readonly #live: InstanceType<typeof LiveTyping>;
  readonly #body: InstanceType<typeof BodyText> | undefined;
  #shown = '';
  #editedAtMs = Number.NEGATIVE_INFINITY;
  #isClosed = false;

  /** @param lagMs Draws the delay of a message between the window and its member. */
  constructor(device: Device, memberId: string, name: KeyName, lagMs: () => number) {
    const renderSoon = (): void => void setImmediate(() => this.#render());
    this.app = appOf(device, memberId, lagMs, renderSoon);
    const entry = (this.entry = new Entry(this.app, new ClosedEntries(this.app.moves), name.bucket, name.key));
    this.#live = new LiveTyping(this.app, entry);
    // A timer can start a merge too.
    const merge = this.#live.merge.bind(this.#live);
    this.#live.merge = (version, sides) => (renderSoon(), merge(version, sides));
    const record = {
      entry,
      bodyField: BODY_FIELD,
      schema: { column: () => ({}) },
      get body() {
        return bodyIn(entry.text, BODY_FIELD);
      },
    } as unknown as DeclaredRecord;
    this.#body = name.key.endsWith('.json') ? new BodyText(record, this.#live, this.app.client) : undefined;
  }

  get text(): string {
    return this.#shown;
  }

  get cursor(): number {
    return this.state.selection.main.head;
  }

  get isLocked(): boolean {
    return (this.#body ?? this.entry).readOnly;
  }

  /** The text with teammates' unsaved typing. */
  get drawn(): string {
    return applySplices(this.#shown, (this.#body ?? this.#live).marks);
  }

  select(anchor: number, head = anchor): void {
    this.dispatch({ selection: { anchor, head }, userEvent: 'select.pointer' });
  }

  type(letters: string): void {
    this.dispatch({ ...this.state.replaceSelection(letters), userEvent: 'input.type' });
  }

  backspace(): void {
    this.dispatch({ changes: { from: this.cursor - 1, to: this.cursor }, userEvent: 'delete.backward' });
  }

  press(key: 'Enter' | 'Mod-Enter'): void {
    const marks = (this.#body ?? this.#live).marks.map((mark) => ({ ...mark, name: mark.member }));
    ensureSyntaxTree(this.state, this.state.doc.length, PARSING_MS_MAX);
    const { state } = this.state.update({ effects: setRemoteMarks.of(marks) });
    const bindings = state.facet(keymap).flat();
    const commands = bindings.filter((one) => one.key === key).map(({ run }) => run as StateCommand);
    for (const command of [...commands, insertNewlineAndIndent])
      if (command({ state, dispatch: (transaction) => this.#apply(transaction) })) return;
  }

  /** @returns false if the step was refused. */
  undo(): boolean {
    const anchor = (this.#body ?? this.entry).undo();
    if (anchor === undefined) return false;
    this.#showText();
    this.dispatch({ selection: { anchor }, userEvent: 'select' });
    return true;
  }

  dispatch(spec: TransactionSpec): void {
    this.#apply(this.state.update(spec));
  }

  close(): void {
    this.#isClosed = true;
    this.entry.close();
    this.#live.close();
  }

  #apply(transaction: Transaction): void {
    this.state = transaction.state;
    if (transaction.docChanged) {
      const isKey = transaction.isUserEvent('input.type') || transaction.isUserEvent('delete');
      const isTyping = isKey && performance.now() - this.#editedAtMs < TYPING_MS;
      (this.#body ?? this.entry).edit(
        changesFromSplices(this.#shown, splicesOf(transaction.changes)),
        'source',
        isTyping,
      );
      [this.#shown, this.#editedAtMs] = [this.state.doc.toString(), performance.now()];
    }
    this.#render();
  }

  /** Runs the page's effects. */
  #render(): void {
    if (this.#isClosed || this.entry.read === null) return;
    this.#showText();
    this.hadConflict ||= this.entry.remoteVersion !== null || this.entry.inConflict;
    (this.#body ?? this.#live).cursor = this.cursor;
    this.#body?.publishCursor();
    this.#live.update();
  }

  #showText(): void {
    const { text } = this.#body ?? this.entry;
    if (text === this.#shown) return;
    const changes = this.state.changes(shownSplices(this.#shown, text, (this.#body ?? this.#live).remoteEdit));
    this.state = this.state.update({ changes, selection: mapSelection(this.state, changes) }).state;
    this.#shown = text;
  }
}

function appOf({ member }: Device, memberId: string, lagMs: () => number, onMessage: () => void): App {
  const [toMember, toWindow] = [orderedDelay(lagMs), orderedDelay(lagMs)];
  const call = (name: CallName) => async (params: never) => {
    await toMember();
    return member.dispatch.call(name, params).finally(() => toWindow().then(onMessage));
  };
  const handlers = new Set<(event: ApiEvent) => void>();
  const deliver = async (event: ApiEvent): Promise<void> => {
    await toWindow();
    for (const handler of handlers) handler(event);
    onMessage();
  };
  member.dispatch.onEvent((event) => void (handlers.size > 0 && deliver(event)));
  return {
    client: new Proxy({}, { get: (_, name: CallName) => call(name) }),
    status: { memberId, team: { teamId: memberId } },
    presence: { id: memberId, openWindowIds: () => Promise.resolve(new Set([memberId])) },
    undo: new UndoStack(() => undefined),
    overlays: { takeNewKey: () => null, isNewKey: () => false },
    readAhead: new ReadAhead(),
    moves: { hold: () => () => undefined, isMoving: () => false },
    onEvent: (handler: (event: ApiEvent) => void) => (handlers.add(handler), () => handlers.delete(handler)),
    onReconnect: () => () => undefined,
  } as unknown as App;
}

/** Delays each message, but never lets it overtake an earlier one. */
function orderedDelay(lagMs: () => number): () => Promise<void> {
  let lastMs = 0;
  return () => {
    lastMs = Math.max(lastMs, Math.ceil(performance.now() + lagMs()));
    return new Promise((resolve) => setTimeout(resolve, lastMs - performance.now()));
  };
}
