import assert from 'node:assert/strict';
import { test } from 'node:test';
import { refuseForm, refuseOneLine } from '../../../../../../main/server/api/http/form-body.ts';

test('a multipart upload is rejected with advice', () => {
  assert.throws(() => refuseForm('multipart/form-data; boundary=x'), {
    code: 'BAD_REQUEST',
    message: /curl --data-binary/,
  });
  for (const type of [undefined, 'text/csv', 'application/x-www-form-urlencoded']) refuseForm(type);
});

test('a table without line breaks is rejected with advice', () => {
  const form = 'application/x-www-form-urlencoded';
  assert.throws(() => refuseOneLine(form, Buffer.from('id,name7,Lamp')), {
    code: 'BAD_REQUEST',
    message: /without line breaks.*--data-binary/,
  });
  refuseOneLine(form, Buffer.from('id,name\r7,Lamp'));
  refuseOneLine('text/csv', Buffer.from('id,name'));
});
