/** Describes a rule, and warns those who bring keys under it. */
import type { ColumnSpec, Expiry, ExpiryWarning, ExpiryWarnings, RuleWarning } from '../../contract/index.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { expiryWarning } from '../../shared/expiry-warning.ts';
import { columnsNamed } from '../../shared/meaning/columns.ts';
import { readSchema } from '../columns/schemas.ts';
import { sampleField } from './passes.ts';
import { mayHaveRules, readRule, type Rule } from './rules.ts';
import { type ExpiryPorts, type Findings, timeFor } from './scan.ts';

/** @param findings What a scan has found in the rule's field. */
export async function describeExpiryRule(
  ports: ExpiryPorts,
  bucket: string,
  rule: Rule | null,
  findings: Findings = new Set(),
): Promise<Expiry> {
  if (rule === null) return { bucket };
  const time = await timeFor(ports, bucket, rule);
  const common = { ...(rule.siblings && { siblings: true }), ...(typeof time === 'string' && { paused: time }) };
  if ('afterS' in rule) return { bucket, afterS: rule.afterS, ...common };
  const { field } = rule;
  const { columns } = await readSchema(ports.engine, bucket);
  const column = columns.find((one) => one.field === field);
  const warnings = [...ruleWarnings(field, columns, findings)];
  return { bucket, field, ...(column && { label: column.label }), ...common, ...(warnings.length > 0 && { warnings }) };
}

export async function describeSampled(ports: ExpiryPorts, bucket: string, rule: Rule | null): Promise<Expiry> {
  return describeExpiryRule(ports, bucket, rule, await unlessRefused(sampleField(ports, bucket, rule)));
}

/** Describes this device's copy of the rule. */
export async function describeLocal(ports: ExpiryPorts, bucket: string): Promise<Expiry> {
  const rule = mayHaveRules(ports.engine) ? await readRule(ports.engine, bucket) : null;
  const described = await describeExpiryRule(ports, bucket, rule);
  // Records may have an undeclared field that is named like another column's label.
  return described.warnings === undefined ? described : describeSampled(ports, bucket, rule);
}

/** Spread this into the result of a call that brings keys into these buckets. */
export async function expiryWarnings(
  ports: ExpiryPorts,
  buckets: Iterable<string>,
  { isMirror = false } = {},
): Promise<ExpiryWarnings> {
  const warnings: ExpiryWarning[] = [];
  for (const bucket of new Set(buckets)) {
    const rule = await unlessRefused(describeLocal(ports, bucket));
    const message = rule && expiryWarning(rule, isMirror);
    if (rule !== undefined && message !== undefined) warnings.push({ ...rule, message });
  }
  return warnings.length > 0 ? { expiryWarnings: warnings } : {};
}

function* ruleWarnings(field: string, columns: readonly ColumnSpec[], findings: Findings): Iterable<RuleWarning> {
  if (findings.has('milliseconds'))
    yield {
      code: 'MILLISECONDS',
      message: `Some times in "${field}" are in milliseconds, which this older rule ignores. To expire them, remove the rule and set it again.`,
    };
  if (findings.has('no-time'))
    yield {
      code: 'NO_TIME',
      message: `Some values of "${field}" aren’t valid times and never expire. Use ISO 8601, or Unix time as a number.`,
    };
  if (columns.some((one) => one.field === field) || [...findings].some((one) => one !== 'missing')) return;
  const meant = columnsNamed(field, columns).map((column) => `"${column.field}"`);
  if (meant.length > 0)
    yield {
      code: 'LABEL',
      message: `"${field}" is a column's label. Set the rule on its field, ${meant.join(' or ')}.`,
    };
  else if (findings.has('missing'))
    yield { code: 'NO_FIELD', message: `None of the checked keys is a JSON record with the field "${field}".` };
}
