import type { ColourName } from '../../../ui/index.ts'
import type { Standing } from '../protocol/roster.ts'
import type { GossipView, NewsView, RumourView } from '../view-model/view-types.ts'
import type { PartProps } from './picture-props.ts'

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

type Shown = Pick<PartProps, 'view' | 'inquiry' | 'guide'>

/** In free play, news that all know gives way to the probe of a server that has stopped. */
export function isNewsDimmed({ view, inquiry, guide }: Shown): boolean {
  const { servers, matrix } = view
  const hasStopped = servers.some(({ id, status }) => id === inquiry?.target && status !== 'up')
  return (
    guide !== 'beats' &&
    matrix !== null &&
    hasStopped &&
    servers.every(({ knows, status }) => knows || status === 'down')
  )
}

/** Without a rumour in front, the servers light up with what they believe about the probed server. */
export const litBelief = ({ view, inquiry, guide }: Shown): NewsView | null =>
  (view.rumours.length === 0 || isNewsDimmed({ view, inquiry, guide })) &&
  inquiry !== null &&
  ['suspected', 'dead', 'cleared'].includes(inquiry.step)
    ? inquiry.news
    : null

/** A server that believes another dead is not grey, because it would look crashed. */
export const beliefColour = ({ standing }: NewsView): ColourName =>
  standing === 'dead' ? '--gossip-ping' : NEWS_COLOURS[standing]
