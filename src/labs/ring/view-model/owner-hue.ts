/** The theme's hues except grey, ordered so that neighbours differ. */
const HUES = [1, 2, 3, 4, 7, 6, 5] as const

/** The hue of the server with this index, on the stage and in the lanes. */
export const ownerHue = (index: number): number => HUES[index % HUES.length] as number
