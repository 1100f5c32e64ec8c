/**
 * Applies teammates' changes to the editor without interrupting the user's input.
 *
 * The browser ends a composition whose text node changes, and CodeMirror closes a completion list whose text is touched.
 * During either, changes in the cursor's line are deferred: the owner's text has them, and the editor only draws them.
 */
import { completionStatus, startCompletion } from '@codemirror/autocomplete';
import { ChangeSet, StateEffect, StateField, Transaction, type Extension } from '@codemirror/state';
import { ViewPlugin, type EditorView } from '@codemirror/view';
import type { Splice } from '../../../../main/shared/merge/changes.ts';
import { mapSelection, sharedLines } from '../../../content/notes/shared-lines.ts';
import { holdScrollAnchor } from './scroll-anchor.ts';

const setDeferred = StateEffect.define<ChangeSet>();

/** The changes from the editor's document to the owner's text. */
export const deferredChanges = StateField.define<ChangeSet>({
  create: ({ doc }) => ChangeSet.empty(doc.length),
  update: (deferred, { effects, changes }) =>
    effects.find((effect) => effect.is(setDeferred))?.value ?? (changes.empty ? deferred : deferred.map(changes)),
});

/** Applies the deferred changes once the input has ended. */
const inputWatcher = ViewPlugin.define((view) => {
  let composingIn: EventTarget | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const isComposing = (): boolean => composingIn === document.activeElement;
  const update = (): void => {
    clearTimeout(timer);
    if (view.state.field(deferredChanges).empty) return;
    timer = setTimeout(() => {
      if (!isComposing() && completionStatus(view.state) === null) applyDeferred(view);
    });
  };
  // CodeMirror's event handlers ignore table cells.
  for (const type of ['compositionstart', 'compositionend', 'focusout'])
    view.contentDOM.addEventListener(type, ({ target }) => {
      composingIn = type === 'compositionstart' ? target : null;
      update();
    });
  return { isComposing, update, destroy: () => clearTimeout(timer) };
});

export const deferring: Extension = [deferredChanges, inputWatcher, sharedLines];

/** @param splices Changes of the owner's previous text. */
export function applyRemote(view: EditorView, splices: readonly Splice[]): void {
  const { state } = view;
  const before = state.field(deferredChanges);
  const all = before.compose(ChangeSet.of(splices, before.newLength));
  if (!isComposingIn(view) && completionStatus(state) !== 'active') return dispatchRemote(view, all);
  const line = state.doc.lineAt(state.selection.main.head);
  const isInLine = ({ from, to }: Splice): boolean => from <= line.to && to >= line.from;
  const changes = state.changes(splicesOf(all).filter((splice) => !isInLine(splice)));
  dispatchRemote(view, changes, state.changes(splicesOf(all).filter(isInLine)).map(changes));
}

export function applyDeferred(view: EditorView): void {
  const deferred = view.state.field(deferredChanges);
  if (!deferred.empty) dispatchRemote(view, deferred);
}

export function splicesOf(changes: ChangeSet): readonly Splice[] {
  const splices: Splice[] = [];
  changes.iterChanges((from, to, _from, _to, inserted) => void splices.push({ from, to, insert: inserted.toString() }));
  return splices;
}

function isComposingIn(view: EditorView): boolean {
  return view.plugin(inputWatcher)?.isComposing() === true;
}

function dispatchRemote(view: EditorView, changes: ChangeSet, deferred = ChangeSet.empty(changes.newLength)): void {
  holdScrollAnchor(view);
  const { state } = view;
  const selection = mapSelection(state, changes);
  const isCompleting = completionStatus(state) !== null;
  // Setting even the same selection would end the input.
  const isImplied = (isCompleting || isComposingIn(view)) && selection.eq(state.selection.map(changes));
  view.dispatch({
    changes,
    ...(!isImplied && { selection }),
    effects: setDeferred.of(deferred),
    annotations: Transaction.remote.of(true),
  });
  // A change at the cursor cancels a list that is still loading.
  if (isCompleting && completionStatus(view.state) !== 'active') startCompletion(view);
}
