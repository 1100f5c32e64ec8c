/**
 * The level of the data formats that members write. Releases up to 0.10 raised a team's level from 0 to 4 step by step,
 * and 0.11 still reads it from a marker, an invite and a join request. See README.md.
 */
export const LEVEL = 4;
