import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withoutSpaces } from '../../../../main/scripts/strip-spaces.ts';

test('a chunk loses its indentation, but not the tabs in its template literals', () => {
  assert.equal(withoutSpaces('{\n\tsay("😀€€€€", `\n\ta`,\n\t\t1);\n}'), '{say("😀€€€€",`\n\ta`,\n1);}');
});

test('line breaks stay between statements, in literals and after a line comment', () => {
  assert.equal(withoutSpaces('{\n\ta();\n\tb(`{\n}`);\n\t//! c\n}'), '{a();\nb(`{\n}`);\n//! c\n}');
});

test('spaces stay in literals and comments, and where they separate tokens', () => {
  assert.equal(
    withoutSpaces('let a = b + +c, d = /, / in e ? "f, g" : h - -1; /*! (c) i */'),
    'let a=b+ +c,d= /, / in e?"f, g":h- -1;/*! (c) i */',
  );
});
