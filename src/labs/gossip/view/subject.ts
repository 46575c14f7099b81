import type { ColourName } from '../../../ui/index.ts'
import type { Standing } from '../protocol/roster.ts'
import type { GossipView, NewsView, RumourView, SpreadView } from '../view-model/view-types.ts'

/** The rumour or the news about a server whose spread the stage shows. */
export interface Subject {
  spread: SpreadView
  news: NewsView | null
  /** What the servers have heard: `deploy`, or `g5 is suspect`. */
  words: string
  colour: ColourName
  /** A spread in a cluster of another size, to compare with. */
  earlier?: SpreadView | undefined
}

/** The belief about the server under inquiry, or else the latest rumour, or news that came after it. */
export function subjectOf(view: GossipView): Subject | null {
  const { rumours, news, inquiry, viewpoint, read } = view
  const [rumour] = rumours
  if (viewpoint !== null) return null
  if (inquiry !== null) {
    const { news: belief, step } = inquiry
    const isNews = step === 'suspected' || step === 'dead' || step === 'cleared'
    const colour = NEWS_COLOURS[belief.standing]
    return { spread: belief, news: isNews ? belief : { ...belief, holders: [] }, words: belief.text, colour }
  }
  const isLater = news?.standing === 'left' && read === null && (news.at[0] ?? 0) > (rumour?.at[0] ?? 0)
  const isOver = rumour === undefined || (rumour.at.length >= rumour.of && isLater)
  if (news !== null && isOver) {
    const words = news.standing === 'left' ? `${news.about} has left` : `${news.about} is ${news.standing}`
    return { spread: news, news, words, colour: NEWS_COLOURS[news.standing] }
  }
  return rumourSubject(rumour)
}

export const rumourSubject = (rumour: RumourView | undefined): Subject | null =>
  rumour === undefined ? null : { spread: rumour, news: null, words: rumour.text, colour: rumourColour(rumour) }

export const NEWS_COLOURS: Readonly<Record<Standing, ColourName>> = {
  alive: '--green',
  suspect: '--orange',
  dead: '--grey',
  left: '--grey',
}

const RUMOUR_COLOURS = ['--gossip-amber', '--gossip-aqua', '--gossip-rose', '--gossip-ping'] as const

export const rumourColour = ({ hue }: RumourView): ColourName =>
  RUMOUR_COLOURS[hue % RUMOUR_COLOURS.length] ?? '--gossip-amber'
