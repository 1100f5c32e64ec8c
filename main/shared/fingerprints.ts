/** A preview names the conflicts of a spreadsheet by fingerprints of equal length, which it joins into one text. */
const FINGERPRINT = /.{6}/g;

export function splitFingerprints(joined: string): ReadonlySet<string> {
  return new Set(joined.match(FINGERPRINT));
}
