import '../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';

const { UndoStack } = await import('../../../../renderer/context/undo/undo-stack.svelte.ts');

function setUp() {
  const texts: string[] = [];
  const buttons: (() => void)[] = [];
  const stack = new UndoStack((_tone, text, action) => {
    texts.push(text);
    if (action) buttons.push(action.onClick);
  });
  return { stack, texts, buttons };
}

const undo = (): Promise<void> => Promise.resolve();

test('quick undos run one after another, newest first', async () => {
  const { stack, texts } = setUp();
  stack.push({ label: 'a', undo });
  stack.push({ label: 'undone elsewhere', undo, isLive: () => false });
  stack.push({ label: 'b', undo: async () => void (await settle()) });
  await Promise.all([stack.undoLast(), stack.undoLast()]);
  assert.deepEqual(texts, ['Undone: b', 'Undone: a']);
});

test('a toast does nothing after the keyboard has undone its step', async () => {
  const { stack, texts, buttons } = setUp();
  stack.announce({ label: 'a', undo });
  await stack.undoLast();
  buttons[0]?.();
  await settle();
  assert.deepEqual(texts, ['a', 'Undone: a']);
});

test('a failed undo can be repeated, and blocks no earlier step', async () => {
  const { stack, texts, buttons } = setUp();
  stack.push({ label: 'a', undo });
  stack.push({ label: 'b', undo: () => (texts.length === 0 ? Promise.reject(new Error('Away.')) : undo()) });
  await stack.undoLast();
  assert.equal(stack.last?.label, 'a');
  buttons[0]?.();
  await settle();
  assert.deepEqual(texts, ['Couldn’t undo. Away.', 'Undone: b']);
});

test('a ninth editor drops the first one and all steps before it', async () => {
  const { stack, texts } = setUp();
  stack.push({ label: 'before', undo });
  for (let at = 1; at <= 9; at += 1) stack.push({ label: `table ${at}`, undo, editor: {} });
  for (let at = 1; at <= 9; at += 1) await stack.undoLast();
  assert.deepEqual(texts.slice(-2), ['Undone: table 2', 'Nothing to undo']);
});

test('steps are redone in reverse order, until a new step is done', async () => {
  const { stack, texts, buttons } = setUp();
  for (const label of ['a', 'b', 'c']) {
    const step = {
      label,
      editor: stack,
      undo: async (): Promise<void> => stack.offerRedo(step),
      async redo(): Promise<null> {
        stack.push(step);
        return null;
      },
    };
    stack.push(step);
  }
  await Promise.all([stack.undoLast(), stack.undoLast(), stack.undoLast()]);
  assert.ok(stack.hasStepOf(stack), 'the editor is kept for a redo');
  buttons.at(-1)?.();
  await stack.redoLast();
  stack.push({ label: 'new', undo });
  await stack.redoLast();
  assert.deepEqual(texts.slice(3), ['Redone: a', 'Redone: b', 'Nothing to redo']);
});
