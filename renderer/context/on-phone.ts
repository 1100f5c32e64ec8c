/**
 * Allowlists of the screens and commands that a paired phone is offered. The member refuses the calls that all others
 * need.
 */
import type { Screen } from './screens.ts';

const SCREENS: readonly Screen[] = ['home', 'inbox', 'merge', 'keys', 'tags'];

const COMMANDS: ReadonlySet<string> = new Set([
  ...SCREENS,
  'new',
  'new-key',
  'new-checklist',
  'new-record',
  'add-files',
  'theme-light',
  'theme-dark',
  'theme-system',
  'history',
  'side-panel',
  'add-comment',
  'show-comments',
  'delete',
  'merge-key',
  'rename',
  'move',
  'delete-chosen',
  'choose-all',
  'duplicate',
  'duplicate-chosen',
  'copy-link',
  'replace-file',
  'undo-job',
  'status',
  'favourite',
  'sort-title',
  'sort-changed',
  'folder-above',
  'copies',
  'save',
  'form-or-source',
  'undo-form',
  'discard-draft',
  'keep-mine',
  'take-theirs',
  'find-in-text',
  'save-file',
  'add-column',
  'edit-column',
  'restore-columns',
]);

export function isScreenOnPhone(screen: Screen): boolean {
  return SCREENS.includes(screen);
}

export function isCommandOnPhone({ id, kind }: { readonly id: string; readonly kind: string }): boolean {
  return kind === 'key' || /^(bucket|favourite|view):/.test(id) || COMMANDS.has(id);
}
