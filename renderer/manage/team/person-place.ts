/** The position of the user name field once the first nearby team appears above the form. */
export interface PersonPlace {
  readonly asksBelow: boolean;
  /** Whether the focus moves to the field above. */
  readonly isNext: boolean;
}

/**
 * @param field The focused text field, if any.
 * @param isTouched True if the user has clicked or typed, and so probably means to use that field.
 */
export function personPlace(field: { readonly value: string } | null, isTouched: boolean): PersonPlace {
  const staysBelow = field !== null && (isTouched || field.value !== '');
  return { asksBelow: staysBelow, isNext: field !== null && !staysBelow };
}
