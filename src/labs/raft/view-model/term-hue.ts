/** Blue, green, violet, gold and teal. Red and its neighbours would read as a failure. */
const HUES = [1, 3, 7, 5, 6]

/** The hue of a term, on servers, messages and log entries. Term 0 is grey. */
export const termHue = (term: number): number => HUES[(term - 1) % HUES.length] ?? 0
