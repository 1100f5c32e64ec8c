/** The calls that list what is due and mark it as done. */
import * as v from 'valibot';
import type { DoneResult, Occurrence } from '../../contract/index.ts';
import { defineCalls, engineOf } from '../../base/engine/call.ts';
import type { WriteHost } from '../files/calls.ts';
import { integer, keyName, noParams, optional, pageLimit } from '../../base/formats/schemas.ts';
import { recordApi } from '../records/calls.ts';
import { isDay } from './days.ts';
import { applyToOccurrence, MARK_DONE, UNDO_DONE, type Transition } from './done.ts';
import type { Reminders } from './reminders.ts';

export type RemindersHost = WriteHost & { readonly session: { readonly reminders: Pick<Reminders, 'due' | 'take'> } };

const DAYS_MAX = 3_660;

const occurrence = v.strictObject({
  ...keyName,
  field: v.string(),
  date: v.pipe(v.string(), v.check(isDay, 'a day such as 2027-04-03')),
});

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
    handle: (host, query, phone, grant) => host.session.reminders.due(query, phone, grant?.mayRead),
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
    handle: (host, params) => apply(host, params, MARK_DONE),
  },
  undoDone: {
    needs: 'editor',
    params: occurrence,
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/keys/:key/undone',
      summary: 'Mark a reminder as not done',
      errors: ['NOT_FOUND', 'HAS_SIBLINGS'],
    },
    phone: true,
    handle: (host, params) => apply(host, params, UNDO_DONE),
  },
  // A phone must not use up the notifications of its computer.
  takeReminders: { needs: 'reader', params: noParams, handle: (host) => host.session.reminders.take() },
});

function apply(host: RemindersHost, params: Occurrence, transition: Transition): Promise<DoneResult> {
  return engineOf(host).keyOrder.run(params, () =>
    applyToOccurrence(engineOf(host), recordApi(host), params, transition),
  );
}
