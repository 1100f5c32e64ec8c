/** Names keys for shortcuts on any keyboard layout. Text input reads `event.key` instead. */

export type KeyPress = Pick<
  KeyboardEvent,
  'key' | 'code' | 'keyCode' | 'shiftKey' | 'ctrlKey' | 'altKey' | 'metaKey' | 'getModifierState'
>;

/** The punctuation that shortcuts use, by its key on a US layout: without Shift, then with it. */
const US_PUNCTUATION: Readonly<Record<string, string>> = { Slash: '/?', BracketLeft: '[', BracketRight: ']' };
const PUNCTUATION = new Set(Object.values(US_PUNCTUATION).join(''));
const NAMED_KEY = /^[A-Z]\w+$/;
const OTHER_SCRIPT = /^[^\p{Script_Extensions=Latin}\p{Script_Extensions=Common}]/u;

/**
 * Returns the key to compare with a shortcut, such as `k`, `2`, `/` or `Enter`.
 *
 * A letter from A to Z, a digit or shortcut punctuation counts as typed, wherever the layout puts it. Another
 * character counts as its key's Latin letter or digit: Russian л is `k`, and French é is `2`. Letters ignore Caps Lock,
 * and are upper case only with Shift alone.
 */
export function shortcutKey(event: KeyPress): string {
  const { key, shiftKey, ctrlKey, metaKey, altKey } = event;
  if (NAMED_KEY.test(key) || PUNCTUATION.has(key)) return key;
  const name = /^[a-z\d]$/i.test(key) ? key : latinKeyOf(event);
  if (name === undefined) return key;
  return shiftKey && !ctrlKey && !metaKey && !altKey ? name.toUpperCase() : name.toLowerCase();
}

/** Whether Ctrl, ⌘ or Alt is held, other than to type punctuation: a German Mac types `[` with Option+5. */
export function hasCommandModifier({ key, code, ctrlKey, metaKey, altKey }: KeyPress): boolean {
  const typesPunctuation = altKey && PUNCTUATION.has(key) && US_PUNCTUATION[code]?.includes(key) !== true;
  return metaKey || ((ctrlKey || altKey) && !typesPunctuation);
}

/** Windows treats Ctrl+Alt as AltGr. Firefox reports a Mac's Option key as both Alt and AltGr. */
function hasAltGr(event: KeyPress): boolean {
  return event.altKey ? event.ctrlKey : event.getModifierState('AltGraph');
}

function latinKeyOf(event: KeyPress): string | undefined {
  if (hasAltGr(event)) return undefined;
  const { key, code, keyCode, shiftKey, altKey } = event;
  // Only `keyCode` has the letter that the layout assigns to the key. CodeMirror's keymaps read it too.
  const assigned = String.fromCharCode(keyCode);
  if (/^[A-Z]$/.test(assigned)) return assigned;
  if (code.startsWith('Digit')) return shiftKey || altKey ? undefined : code.at(-1);
  if (!OTHER_SCRIPT.test(key)) return undefined;
  return code.startsWith('Key') ? code.at(-1) : US_PUNCTUATION[code]?.[shiftKey ? 1 : 0];
}
