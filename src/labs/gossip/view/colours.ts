import type { ColourName } from '../../../ui/index.ts'
import type { Standing } from '../protocol/roster.ts'
import { joinersOf } from '../view-model/subject.ts'
import type { GossipView, NewsView, RumourView } from '../view-model/view-types.ts'
import type { PartProps } from './picture-props.ts'

/** The ground of cards and buttons, in both themes. */
export const NIGHT = '#171938'

/** The plates and the words of a probe's steps, and of the signs among the servers. */
export const TONES = {
  plain: { color: '#d5d6f2' },
  suspect: { color: '#ffab7a' },
  right: { color: 'var(--ok)' },
  wrong: { color: '#2a1c00', fill: '#ffd23f' },
}

export const NEWS_COLOURS: Readonly<Record<Standing, ColourName>> = {
  alive: '--green',
  suspect: '--orange',
  dead: '--grey',
  left: '--grey',
}

const RUMOUR_COLOURS = ['--gossip-amber', '--gossip-aqua', '--gossip-rose', '--gossip-ping'] as const

export const rumourColour = ({ hue }: RumourView): ColourName =>
  RUMOUR_COLOURS[hue % RUMOUR_COLOURS.length] ?? '--gossip-amber'

export const newestColour = ({ rumours: [newest] }: GossipView): ColourName =>
  newest ? rumourColour(newest) : '--gossip-amber'

/** The colour of a server that has this rumour, or none. */
export function colourOf({ rumours }: GossipView, news: string | null): ColourName {
  const rumour = rumours.find(({ id }) => id === news)
  return rumour ? rumourColour(rumour) : news === null ? '--gossip-named' : '--grey'
}

/** A star, a diamond, a triangle and a square, with a radius of about 10. */
const RUMOUR_SHAPES = [
  'M0 -11l3.5 6.7 7.4 1.3 -5.2 5.4 1 7.4 -6.7 -3.3 -6.7 3.3 1 -7.4 -5.2 -5.4 7.4 -1.3z',
  'M0 -10l9 10 -9 10 -9 -10z',
  'M0 -9l9.5 17h-19z',
  'M-7.5 -7.5h15v15h-15z',
]
export const DISC = 'M-8 0a8 8 0 1 0 16 0a8 8 0 1 0 -16 0'

/** Among many servers, each rumour has a shape beside its colour. */
export const shapeOf = (rumour: Pick<RumourView, 'hue'> | undefined): string =>
  (rumour && RUMOUR_SHAPES[rumour.hue % RUMOUR_SHAPES.length]) ?? DISC

type Belief = Pick<NewsView, 'text' | 'standing' | 'holders' | 'of'>

/** The servers light up with what they believe about a newcomer or the probed server. A count of false alarms lights up their victims. */
export function litBelief({ view, inquiry, subject }: PartProps): Belief | null {
  if (view.pinned === 'falseAlarms') {
    const { step, victims } = view.falseAlarms
    const text = victims.length === 0 ? 'accused' : step === 'declared' ? 'declared dead' : step
    return { text, standing: 'suspect', holders: victims.map(({ node }) => node), of: view.servers.length }
  }
  if (view.newcomer) {
    const { names, knownTo } = joinersOf(view.newcomer, view)
    return { text: names, standing: 'alive', holders: knownTo, of: view.newcomer.of }
  }
  const hasVerdict = inquiry !== null && ['suspected', 'dead', 'cleared'].includes(inquiry.step)
  return hasVerdict && subject === 'probe' ? inquiry.news : null
}

/** The same in both themes, like the stage. A server that believes another dead is not grey, because it would look crashed. */
export const beliefColour = ({ standing }: Belief): ColourName =>
  standing === 'alive' ? '--gossip-green' : standing === 'suspect' ? '--gossip-orange' : '--gossip-ping'
