/** The content of the context menu. Unlike a browser, Electron has no built-in one. */
import { t } from './messages.ts';

/** The fields of Electron's `context-menu` event that are used here. */
export interface MenuPlace {
  readonly isEditable: boolean;
  readonly selectionText: string;
  /** Empty if the word is correct or spell checking is off. */
  readonly misspelledWord: string;
  readonly dictionarySuggestions: readonly string[];
  readonly editFlags: {
    readonly canCut: boolean;
    readonly canCopy: boolean;
    readonly canPaste: boolean;
    readonly canUndo: boolean;
    readonly canRedo: boolean;
  };
}

export type MenuLine =
  | { readonly type: 'line' }
  | { readonly type: 'replace'; readonly word: string }
  | { readonly type: 'learn'; readonly word: string }
  | { readonly type: 'look-up'; readonly label: string }
  | { readonly type: 'none'; readonly label: string }
  | {
      readonly type: 'role';
      readonly role: 'undo' | 'redo' | 'cut' | 'copy' | 'paste' | 'pasteAndMatchStyle' | 'selectAll';
      readonly label: string;
      readonly enabled: boolean;
    };

const SUGGESTIONS_MAX = 6;
const SHOWN_CHARS_MAX = 30;

export function contextLines(
  { isEditable, selectionText, misspelledWord, dictionarySuggestions, editFlags }: MenuPlace,
  platform: string,
): readonly MenuLine[] {
  const words = selectionText.trim();
  const role = (name: Extract<MenuLine, { type: 'role' }>['role'], label: string, enabled: boolean): MenuLine => ({
    type: 'role',
    role: name,
    label,
    enabled,
  });
  const suggestions = dictionarySuggestions
    .slice(0, SUGGESTIONS_MAX)
    .map((word): MenuLine => ({ type: 'replace', word }));
  const spelling: readonly MenuLine[] =
    misspelledWord === ''
      ? []
      : [
          ...(suggestions.length > 0 ? suggestions : [{ type: 'none', label: t('noSuggestions') } as const]),
          { type: 'learn', word: misspelledWord },
        ];
  const shown = words.length > SHOWN_CHARS_MAX ? `${words.slice(0, SHOWN_CHARS_MAX)}…` : words;
  const lookUp: readonly MenuLine[] =
    platform === 'darwin' && words !== '' ? [{ type: 'look-up', label: t('lookUp', { text: shown }) }] : [];
  const editing: readonly MenuLine[] = [
    role('cut', t('cut'), editFlags.canCut),
    role('copy', t('copy'), editFlags.canCopy),
    role('paste', t('paste'), editFlags.canPaste),
    role('pasteAndMatchStyle', t('contextPastePlain'), editFlags.canPaste),
    { type: 'line' },
    role('selectAll', t('contextSelectAll'), true),
  ];
  const groups = isEditable
    ? [spelling, lookUp, editing]
    : words === ''
      ? []
      : [lookUp, [role('copy', t('copy'), editFlags.canCopy)]];
  return groups
    .filter((group) => group.length > 0)
    .flatMap((group, index): readonly MenuLine[] => (index === 0 ? group : [{ type: 'line' }, ...group]));
}
