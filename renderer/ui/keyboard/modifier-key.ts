import { t } from '../messages.ts';

/** The label of the key that most shortcuts use: ⌘ on a Mac, and Ctrl elsewhere. */
export function modifierKey(platform = navigator.platform): string {
  return platform.startsWith('Mac') ? '⌘' : t('keyCap', { key: 'Ctrl' });
}
