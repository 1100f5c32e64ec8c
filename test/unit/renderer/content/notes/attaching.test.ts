import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Compartment, EditorState, type TransactionSpec } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { attaching, putFile, type Attach, type ClosedNote } from '../../../../../renderer/content/notes/attaching.ts';
import { noteState } from './notes.ts';

test('a picture is not inserted into an editor made read-only by a conflict', async () => {
  let arrive = (_: string): void => undefined;
  const late: (ClosedNote & { readonly markdown: string })[] = [];
  const attach: Attach = {
    upload: () => new Promise((resolve) => (arrive = resolve)),
    putLate: (left, markdown) => void late.push({ ...left, markdown }),
  };
  const writable = new Compartment();
  let state = noteState('Lamp\n|', [attaching(attach), writable.of([])]);
  const view = {
    dom: { isConnected: true },
    get state() {
      return state;
    },
    dispatch: (change: TransactionSpec) => void (state = state.update(change).state),
  } as unknown as EditorView;

  const first = putFile(view, new File(['x'], 'lamp.jpg'), 5, attach);
  arrive('![lamp](lamp.jpg)');
  await first;
  assert.deepEqual([state.doc.toString(), late], ['Lamp\n![lamp](lamp.jpg)', []]);

  const second = putFile(view, new File(['x'], 'shade.jpg'), 5, attach);
  view.dispatch({ effects: writable.reconfigure(EditorState.readOnly.of(true)) });
  arrive('![shade](shade.jpg)');
  await second;
  assert.equal(state.doc.toString(), 'Lamp\n![lamp](lamp.jpg)');
  assert.deepEqual(late, [{ text: state.doc.toString(), at: 5, markdown: '![shade](shade.jpg)' }]);
});
