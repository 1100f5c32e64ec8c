/** The calls that list what is due and mark it as done. */
import * as v from 'valibot';
import { markedIfRemoved } from '../../base/engine/access.ts';
import { defineCalls, engineOf } from '../../base/engine/call.ts';
import type { WriteHost } from '../files/calls.ts';
import { integer, keyName, noParams, optional, pageLimit } from '../../base/formats/schemas.ts';
import { jsonText } from '../records/patch.ts';
import { type ActorHost, autoContext } from '../columns/auto-context.ts';
import { isDay } from './days.ts';
import { markDone, undoDone } from './done.ts';
import type { Reminders } from './reminders.ts';

export type RemindersHost = WriteHost &
  ActorHost & { readonly session: { readonly reminders: Pick<Reminders, 'due' | 'take'> } };

const DAYS_MAX = 3_660;

const occurrence = v.strictObject({
  ...keyName,
  field: v.string(),
  date: v.pipe(v.string(), v.check(isDay, 'a day such as 2027-04-03')),
});
const change = v.strictObject({ field: v.string(), from: v.nullable(jsonText), to: v.nullable(jsonText) });

export const REMINDER_CALLS = defineCalls<RemindersHost>()({
  due: {
    needs: 'reader',
    params: v.strictObject({
      for: optional(v.picklist(['me', 'all'])),
      days: optional(integer(0, DAYS_MAX)),
      limit: optional(pageLimit),
    }),
    http: {
      method: 'GET',
      path: '/v1/due',
      summary: 'List the dates that are overdue, due or coming',
      query: { for: 'text', days: 'number', limit: 'number' },
    },
    phone: true,
    scoped: true,
    handle: async (host, query, phone, grant) =>
      markedIfRemoved(engineOf(host), await host.session.reminders.due(query, phone, grant?.mayRead)),
  },
  markDone: {
    needs: 'editor',
    params: occurrence,
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/keys/:key/done',
      summary: 'Mark a reminder as done',
      errors: ['NOT_FOUND', 'HAS_SIBLINGS'],
    },
    phone: true,
    handle: (host, params, phone) => markDone(host, params, () => autoContext(host, engineOf(host), phone)),
  },
  undoDone: {
    needs: 'editor',
    params: v.strictObject({ ...occurrence.entries, changes: optional(v.array(change)) }),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/keys/:key/undone',
      summary: 'Mark a reminder as not done',
      errors: ['NOT_FOUND', 'HAS_SIBLINGS'],
    },
    phone: true,
    handle: undoDone,
  },
  // A phone must not use up the notifications of its computer.
  takeReminders: { needs: 'reader', params: noParams, handle: (host) => host.session.reminders.take() },
});
