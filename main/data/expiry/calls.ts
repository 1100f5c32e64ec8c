/** The calls that read, change and run a bucket's rule of expiry. */
import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import type { Expiry, ExpiryRule } from '../../contract/index.ts';
import { defineCalls } from '../../base/engine/call.ts';
import { optionalFlag, optional, userBucket as bucket } from '../../base/formats/schemas.ts';
import { t } from '../../shared/messages/errors.ts';
import { readSchema } from '../columns/schemas.ts';
import { scanTeam } from './passes.ts';
import { afterS, field, mayHaveRules, readRule, type Rule, writeRule } from './rules.ts';
import type { ExpiryPorts } from './scan.ts';
import { describeExpiryRule, describeLocal, describeSampled } from './warnings.ts';

export interface ExpiryHost {
  readonly session: { readonly expiry: ExpiryPorts };
}

const PATH = '/v1/buckets/:bucket/expiry';
const QUORUM = { withQuorum: true };

export const EXPIRY_CALLS = defineCalls<ExpiryHost>()({
  expiry: {
    needs: 'reader',
    params: v.strictObject({ bucket }),
    http: { method: 'GET', path: PATH, summary: 'Read the rule by which the keys of a bucket expire' },
    handle: async ({ session: { expiry } }, params) =>
      describeSampled(expiry, params.bucket, await readRule(expiry.engine, params.bucket, QUORUM)),
  },
  localExpiry: {
    needs: 'reader',
    params: v.strictObject({ bucket }),
    phone: true,
    handle: ({ session }, params) => describeLocal(session.expiry, params.bucket),
  },
  setExpiry: {
    needs: 'admin',
    params: v.strictObject({
      bucket,
      field: optional(field),
      afterS: optional(afterS),
      siblings: optionalFlag,
      dryRun: optionalFlag,
    }),
    http: {
      method: 'PUT',
      path: PATH,
      summary: 'Let the keys of a bucket expire',
      query: { dryRun: 'boolean' },
      hasBody: true,
      errors: ['NEEDS_UPDATE'],
    },
    async handle({ session: { expiry } }, { bucket: name, dryRun = false, ...given }) {
      const rule = await toRule(expiry, name, given);
      if (expiry.engine.bucketSettings(name).resolution === 'lww')
        throw new ApiError('BAD_REQUEST', t.phrase('expiryWithLww'));
      if (dryRun) {
        const { counts, findings } = await scanTeam(expiry, name, rule, { dryRun });
        return { ...refuseLabel(await describeExpiryRule(expiry, name, rule, findings)), dryRun, preview: counts };
      }
      const described = refuseLabel(await describeSampled(expiry, name, rule));
      await writeRule(expiry.engine, name, rule);
      return { ...described, dryRun };
    },
  },
  removeExpiry: {
    needs: 'admin',
    params: v.strictObject({ bucket, dryRun: optionalFlag }),
    http: { method: 'DELETE', path: PATH, summary: 'Stop the expiry of keys', query: { dryRun: 'boolean' } },
    async handle({ session: { expiry } }, { bucket: name, dryRun = false }) {
      if (!dryRun && (await readRule(expiry.engine, name, QUORUM)) !== null) await writeRule(expiry.engine, name, null);
      return { bucket: name, dryRun };
    },
  },
  runExpiry: {
    needs: 'admin',
    params: v.strictObject({ bucket, dryRun: optionalFlag, trustWriteTimes: optionalFlag }),
    http: {
      method: 'POST',
      path: `${PATH}/run`,
      summary: 'Delete the keys that have expired',
      query: { dryRun: 'boolean', trustWriteTimes: 'boolean' },
      errors: ['NOT_FOUND'],
    },
    async handle({ session: { expiry } }, { bucket: name, dryRun = false, trustWriteTimes = false }) {
      const rule = await readRule(expiry.engine, name, QUORUM);
      if (rule === null) throw new ApiError('NOT_FOUND', 'This bucket has no expiry rule.');
      const { counts, findings } = await scanTeam(expiry, name, rule, { dryRun, trustWriteTimes });
      const { paused, warnings } = await describeExpiryRule(expiry, name, rule, findings);
      return { dryRun, ...counts, ...(paused && { paused }), ...(warnings && { warnings }) };
    },
  },
});

/** @throws ApiError `BAD_REQUEST` if the rule names a column's label, and so would never delete a record. */
function refuseLabel(rule: Expiry): Expiry {
  const found = rule.warnings?.find(({ code }) => code === 'LABEL');
  if (found !== undefined) throw new ApiError('BAD_REQUEST', found.message);
  return rule;
}

async function toRule({ engine, team }: ExpiryPorts, name: string, given: ExpiryRule): Promise<Rule> {
  const common = { team, ...(given.siblings === true && { siblings: given.siblings }) };
  if (given.field !== undefined && given.afterS === undefined) {
    const { columns } = await readSchema(engine, name, QUORUM);
    const isDate = columns.some((column) => column.field === given.field && column.kind === 'date');
    // A program may set its rule at each start, which must not make that rule delete more.
    const old = mayHaveRules(engine) ? await readRule(engine, name, QUORUM) : null;
    const secondsOnly = old?.secondsOnly === true && old.team === team && 'field' in old && old.field === given.field;
    return { field: given.field, ...common, ...(isDate && { isDate }), ...(secondsOnly && { secondsOnly }) };
  }
  if (given.afterS !== undefined && given.field === undefined) return { afterS: given.afterS, ...common };
  throw new ApiError('BAD_REQUEST', 'An expiry rule needs either "field" or "afterS".');
}
