/** The ways to say "undo" and "redo": keys, and the menu of the system, which sends no key. */
export function turningOf(event: KeyboardEvent | InputEvent): 'undo' | 'redo' | undefined {
  if (event instanceof InputEvent)
    return event.inputType === 'historyUndo' ? 'undo' : event.inputType === 'historyRedo' ? 'redo' : undefined;
  if (!(event.ctrlKey || event.metaKey) || event.altKey) return undefined;
  const letter = event.key.toLowerCase();
  if (letter === 'y' || (letter === 'z' && event.shiftKey)) return 'redo';
  return letter === 'z' ? 'undo' : undefined;
}
