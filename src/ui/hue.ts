/** The colours of terms, owners and groups: as many as the theme has, then from the first again. */
const HUES = 8

/** The colour that a number stands for; grey if it stands for none. Half a number more is a deeper tone. */
export function hueColor(hue: number | null): string {
  if (hue === null) return 'var(--dim)'
  const color = `var(--term-${index(hue)})`
  return hue % 1 === 0.5 ? `color-mix(in srgb, ${color} 55%, var(--ink))` : color
}

/** A pale tone of that colour, for areas under ordinary text. */
export const hueSoft = (hue: number | null): string => `color-mix(in srgb, ${hueColor(hue)} 15%, var(--panel))`

/** The colour of text on a mark that is filled with `hueColor`. */
export function hueInk(hue: number | null): string {
  return hue === null ? 'var(--panel)' : `var(--term-${index(hue)}-ink)`
}

const index = (hue: number): number => ((Math.floor(hue) % HUES) + HUES) % HUES
