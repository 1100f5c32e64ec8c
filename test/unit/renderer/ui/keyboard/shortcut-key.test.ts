import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hasCommandModifier, shortcutKey, type KeyPress } from '../../../../../renderer/ui/keyboard/shortcut-key.ts';

/** @param chord The modifiers and the physical key, such as `Ctrl+KeyK`. */
function press(chord: string, key: string, keyCode = 0): KeyPress {
  const parts = chord.split('+');
  return {
    key,
    keyCode,
    code: parts.at(-1) ?? '',
    shiftKey: parts.includes('Shift'),
    ctrlKey: parts.includes('Ctrl'),
    altKey: parts.includes('Alt'),
    metaKey: parts.includes('Meta'),
    getModifierState: (name) => parts.includes(name),
  };
}

const CASES: readonly (readonly [layout: string, event: KeyPress, expected: string])[] = [
  ['US', press('CapsLock+KeyJ', 'J', 74), 'j'],
  ['US', press('Shift+KeyJ', 'J', 74), 'J'],
  ['US', press('Ctrl+Shift+KeyZ', 'Z', 90), 'z'],
  ['US', press('Shift+Digit2', '@', 50), '@'],
  ['US', press('Space', ' ', 32), ' '],
  ['number pad', press('Numpad2', '2', 98), '2'],
  ['number pad', press('Numpad2', 'ArrowDown', 40), 'ArrowDown'],
  ['number pad', press('NumpadAdd', '+', 107), '+'],
  ['Dvorak', press('Ctrl+KeyV', 'k', 75), 'k'],
  ['Dvorak', press('Ctrl+KeyZ', ';', 186), ';'],
  ['French', press('Ctrl+KeyW', 'z', 90), 'z'],
  ['French', press('Shift+Digit2', '2', 50), '2'],
  ['French', press('Digit2', 'é', 50), '2'],
  ['French', press('Digit1', '&', 49), '1'],
  ['French', press('Shift+KeyM', '?', 188), '?'],
  ['French', press('AltGraph+Digit3', '#', 51), '#'],
  ['French Mac', press('Alt+Semicolon', 'µ', 77), 'm'],
  ['Bépo', press('Digit9', '/', 57), '/'],
  ['German', press('Shift+Digit7', '/', 55), '/'],
  ['German', press('BracketLeft', 'ü', 186), 'ü'],
  ['German', press('AltGraph+KeyE', '€', 69), '€'],
  ['Polish', press('Ctrl+Alt+KeyS', 'ś', 83), 'ś'],
  ['Russian', press('Ctrl+KeyK', 'л', 75), 'k'],
  ['Russian without a key code', press('Ctrl+KeyK', 'л'), 'k'],
  ['Russian', press('BracketRight', 'ъ', 221), ']'],
  ['Hebrew', press('KeyW', "'", 87), 'w'],
  ['Arabic', press('KeyB', 'لا', 66), 'b'],
  ['Arabic', press('Shift+Slash', '؟', 191), '?'],
  ['Persian', press('Digit2', '۲', 50), '2'],
  ['input method', press('KeyN', 'Process', 229), 'Process'],
];

test('a shortcut has the same name on every layout', () => {
  for (const [layout, event, expected] of CASES) assert.equal(shortcutKey(event), expected, `${layout}: ${event.key}`);
});

test('a modifier that only types punctuation does not disable its shortcut', () => {
  for (const chord of ['BracketLeft', 'Alt+Digit5', 'Ctrl+Alt+Digit8', 'AltGraph+Digit8'])
    assert.equal(hasCommandModifier(press(chord, '[')), false, chord);
  for (const chord of ['Alt+BracketLeft', 'Ctrl+Minus', 'Meta+Alt+Digit5'])
    assert.equal(hasCommandModifier(press(chord, '[')), true, chord);
});
