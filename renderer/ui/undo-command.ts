/** Recognizes undo and redo from a keyboard shortcut, or from the input event that the system's Edit menu sends. */
export function undoCommandOf(event: KeyboardEvent | InputEvent): 'undo' | 'redo' | undefined {
  if (event instanceof InputEvent)
    return event.inputType === 'historyUndo' ? 'undo' : event.inputType === 'historyRedo' ? 'redo' : undefined;
  if (!(event.ctrlKey || event.metaKey) || event.altKey) return undefined;
  const letter = event.key.toLowerCase();
  if (letter === 'y' || (letter === 'z' && event.shiftKey)) return 'redo';
  return letter === 'z' ? 'undo' : undefined;
}
