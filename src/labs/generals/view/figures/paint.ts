import type { CSSProperties } from 'react'

/** Fills a shape with a colour of the scenery. */
export const paint = (name: string): CSSProperties => ({ fill: `var(--scene-${name})` })

/** A colour on paper, which is light in both themes. */
export const onPaper = (color: string, share: number): string => `color-mix(in srgb, ${color} ${share}%, ${PAPER})`

export const PAPER = '#fffaf0'
export const INK = '#232838'
export const SEAL_GREEN = '#1d7f4b'
export const RED = '#c9372c'

export const hueOfOrder = (value: string | null): number | null =>
  value === 'attack' ? 2 : value === 'retreat' ? 1 : null

/** A darker tone of the current colour, for cloth. */
export const CAPE = 'color-mix(in srgb, currentColor 62%, #171b24)'
export const CABLE = 'var(--scene-cable)'
