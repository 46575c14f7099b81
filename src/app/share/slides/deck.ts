import type { ClipFormat } from '../../../features/run/clip.ts'
import type { SlideFile, SlideOptions } from '../../../features/run/slides.ts'
import type { SidesFile } from '../../../files/comparison/sides-schema.ts'
import type { ScenarioFile } from '../../../files/scenario/scenario-schema.ts'
import type { ShownBeat } from '../../core/test-api.ts'
import type { Language } from '../../../files/scenario/language/labels.ts'

/** A stretch of text in one style. */
export interface Span {
  text: string
  bold?: boolean
  italic?: boolean
  code?: boolean
  link?: string
  /** An index or a power. */
  script?: 'sub' | 'sup'
  /** In place of its text's colour. */
  color?: Color
  /** Its column, if the paragraph is a row of a table. */
  column?: number
  isHeader?: boolean
}

export type Paragraph = readonly Span[]

/** The words of one beat or page. */
export interface SlideWords {
  /** The line above the title: a verdict, or the question that the slide answers. */
  above: string
  title: string
  /** In a recap, its sentences. */
  words: readonly Paragraph[]
  choices: readonly string[]
}

export interface Slide extends SlideWords {
  kind: ShownBeat['kind'] | 'cover'
  /** The stage, as the data URL of a PNG in the shape of `PICTURE`. */
  picture: string | null
  /** The broken properties and wiped disks so far. */
  damage?: string
  notes: string
  /** The address of the live moment. */
  link: string | null
}

export const COLORS = ['stage', 'panel', 'ink', 'dim', 'line-strong', 'accent', 'accent-ink', 'ok', 'bad'] as const
type ThemeColor = (typeof COLORS)[number]
export type Color = ThemeColor | `#${string}`

export interface Deck extends Language {
  title: string
  slides: readonly Slide[]
  /** The theme, as `#rrggbb`. */
  colors: Readonly<Record<ThemeColor, string>>
}

/** A colour as `#rrggbb`. */
export const hexOf = (color: Color, colors: Deck['colors']): string =>
  color.startsWith('#') ? color : colors[color as ThemeColor]

/** A slide and its stage, in pixels. */
export const SLIDE = { width: 1280, height: 720 }
export const PICTURE = { width: 1200, height: 480 }

/** What the page asks of the frame that makes the slides. */
export interface SlideJob extends Pick<SlideOptions, 'format'> {
  file: ScenarioFile | SidesFile
  /** The name of a built-in scenario, or empty. */
  id: string
  /** The seed, if it is not the built-in scenario's own. */
  seed: number | undefined
  url: string
  notes: boolean
  /** Leaves out the slide *If a site fails*. */
  omitsTable?: boolean | undefined
  /** Leaves out the last slide, with the diagram of *Why?*. */
  omitsCause?: boolean | undefined
  /** For a run that was played by hand, the moment on screen. The result has its figures. */
  sharedAt?: number | undefined
  /** For such a run, the settings that the user changed before it began. Each text follows “You”. */
  setupChanges?: readonly string[] | undefined
}

/** That frame also films a run that was played by hand. */
export interface FilmJob {
  format: ClipFormat
  played: SlideJob['file']
}

/** What that frame answers. */
export type SlideNews =
  | { slides: 'ready' }
  | { slides: 'progress'; step: number; steps: number }
  | { slides: 'done'; made: SlideFile<Blob> }
  | { slides: 'failed'; why: string }
