const CURRENCY_BY_REGION: Readonly<Record<string, string>> = { US: 'USD', GB: 'GBP', CH: 'CHF', CA: 'CAD', AU: 'AUD' };

/** The ISO 4217 code to suggest in the system's region. */
export function localCurrency(): string {
  const { region = '' } = new Intl.Locale(new Intl.NumberFormat().resolvedOptions().locale);
  return CURRENCY_BY_REGION[region] ?? 'EUR';
}
