/** Where the name of a person who joins is asked for, when the first team nearby appears above the form. */
export interface PersonPlace {
  readonly asksBelow: boolean;
  /** The cursor goes to the name above. */
  readonly isNext: boolean;
}

/**
 * @param field The one with the cursor.
 * @param isTouched Somebody has clicked or typed on the page, and is about to write where the cursor is.
 */
export function personPlace(field: { readonly value: string } | null, isTouched: boolean): PersonPlace {
  const staysBelow = field !== null && (isTouched || field.value !== '');
  return { asksBelow: staysBelow, isNext: field !== null && !staysBelow };
}
