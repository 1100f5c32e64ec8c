import assert from 'node:assert/strict';
import { test } from 'node:test';
import { modifierKey } from '../../../../../renderer/ui/keyboard/modifier-key.ts';
import { t } from '../../../../../renderer/workspace/editor/messages.ts';

test('a tooltip names the modifier key of the system', () => {
  assert.match(t('sourceHint', { mod: modifierKey('MacIntel') }), /\(⌘\+E\)/);
  assert.match(t('sourceHint', { mod: modifierKey('Win32') }), /\(Ctrl\+E\)/);
});
