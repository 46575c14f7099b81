/** Highlights a step's subjects on the stage and in the panels, with a generated style sheet. */
const sheet = typeof CSSStyleSheet === 'undefined' ? null : new CSSStyleSheet()

/** Replaces the highlights. `leader` is the current leader. */
export const highlight = (things: readonly string[], leader: string | null): void => highlightEach([{ things, leader }])

/** The same for several stages. `within` selects each. */
export function highlightEach(stages: { things: readonly string[]; leader: string | null; within?: string }[]): void {
  if (sheet === null) return
  if (!document.adoptedStyleSheets.includes(sheet)) document.adoptedStyleSheets.push(sheet)
  sheet.replaceSync(
    stages.flatMap(({ things, leader, within }) => things.map((thing) => rule(thing, leader, within))).join('\n'),
  )
}

function rule(thing: string, leader: string | null, within = ''): string {
  const stage = within || ':is(.stage-area, .sides-stage)'
  const [kind = '', name = ''] = thing.split(' ')
  if (kind === 'message') return `${stage} [data-type="${name}"] rect { stroke: var(--ink); stroke-width: 2; }`
  if (kind === 'part') return `${stage} [data-stage-part="${name}"] { ${OUTLINE} outline-offset: 6px; }`
  if (kind === 'entry') return `${within} [data-entry$=":${name}"] { ${OUTLINE} }`
  if (['panel', 'scenario', 'calculator', 'bytes', 'history', 'latency', 'review', 'search'].includes(kind)) return ''
  const server = kind === 'leader' ? leader : kind
  if (server === null) return ''
  return `${within} [data-server="${server}"] .server-focus { ${RING} }`
}

const OUTLINE =
  'outline: 4px solid color-mix(in srgb, var(--accent) 45%, transparent); outline-offset: 2px; border-radius: 10px;'
const RING = 'stroke: var(--ink); stroke-width: 2;'

/** The panel that a step wants beside the stage. */
export const panelOf = (things: readonly string[]): string | null =>
  things.find((thing) => thing.startsWith('panel '))?.slice('panel '.length) ?? null
