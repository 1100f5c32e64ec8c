/**
 * Makes `en-US` the default locale of this process. The product formats numbers and dates in the system's locale, and
 * the tests expect American formats. On Windows, no environment variable changes Node's locale.
 */
const LOCALE = 'en-US';

const FORMATS = ['Collator', 'DateTimeFormat', 'ListFormat', 'NumberFormat', 'PluralRules', 'RelativeTimeFormat'];

/** @param at The position of the `locales` argument. */
function setDefault(owner: object, name: string, at = 0): void {
  const withLocale = (args: unknown[]): unknown[] => Object.assign(args, { [at]: args[at] ?? LOCALE });
  const proxy = new Proxy(Reflect.get(owner, name), {
    apply: (target, self, args) => Reflect.apply(target, self, withLocale(args)),
    construct: (target, args, newTarget) => Reflect.construct(target, withLocale(args), newTarget),
  });
  Reflect.set(owner, name, proxy);
}

for (const name of FORMATS) setDefault(Intl, name);
for (const { prototype } of [Number, BigInt, Date]) setDefault(prototype, 'toLocaleString');
for (const name of ['toLocaleDateString', 'toLocaleTimeString']) setDefault(Date.prototype, name);
setDefault(String.prototype, 'localeCompare', 1);
