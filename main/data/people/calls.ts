/** The calls that list people and change their former names. */
import * as v from 'valibot';
import { defineCalls } from '../../base/engine/call.ts';
import { noParams, person } from '../../base/formats/schemas.ts';
import type { People } from './people.ts';

export interface PeopleHost {
  readonly session: { readonly people: People };
}

const personName = v.unwrap(person);

export const PEOPLE_CALLS = defineCalls<PeopleHost>()({
  people: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/people', summary: 'List the people, with their former names and devices' },
    phone: true,
    handle: (host, _params, phone) => host.session.people.list(phone),
  },
  mergePeople: {
    needs: 'editor',
    params: v.strictObject({ from: personName, to: personName }),
    http: {
      method: 'POST',
      path: '/v1/people/merge',
      summary: 'Make a name a former name of a person',
      errors: ['NEEDS_UPDATE'],
    },
    async handle({ session: { people } }, { from, to }) {
      await people.merge(from, to);
      return people.list();
    },
  },
  separatePerson: {
    needs: 'editor',
    params: v.strictObject({ name: personName }),
    http: {
      method: 'POST',
      path: '/v1/people/separate',
      summary: 'Take a former name away from its person',
      errors: ['NEEDS_UPDATE'],
    },
    async handle({ session: { people } }, { name }) {
      await people.separate(name);
      return people.list();
    },
  },
});
