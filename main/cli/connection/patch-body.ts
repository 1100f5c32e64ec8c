import type { FieldChanges } from '../../contract/index.ts';

/** The body of a `PATCH`. */
export function patchBody({ fields, add = [] }: FieldChanges, labels = false): string {
  const member = (name: string, json: string): string => `${JSON.stringify(name)}:${json}`;
  const set = fields.flatMap(({ field, to }) => (to === null ? [] : [member(field, to)]));
  const unset = fields.filter(({ to }) => to === null).map(({ field }) => field);
  const amounts = add.map(({ field, amount }) => member(field, amount));
  const optional = (add.length > 0 ? `,"add":{${amounts.join(',')}}` : '') + (labels ? ',"labels":true' : '');
  return `{"set":{${set.join(',')}},"unset":${JSON.stringify(unset)}${optional}}`;
}
