import type { DotLook } from '../../../../ui/index.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { beliefColour, colourOf, DISC, litBelief, shapeOf } from '../colours.ts'
import type { PartProps } from '../picture-props.ts'

const DOT = 'M-4.5 0a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0 -9 0'
const CROSS = 'M-7 -6l1 -1 13 13 -1 1zM6 -7l1 1 -13 13 -1 -1z'
const ARROW = 'M-7 -1h8v-4l6 5 -6 5v-4h-8z'
const PAUSE = 'M-6 -7h3v14h-3zM3 -7h3v14h-3z'

/** The mark of each server. A robot takes only the colour and the glow. */
export function marksOf(props: PartProps): DotLook[] {
  const { view, layout, subject } = props
  const belief = litBelief(props)
  const holders = new Set(belief?.holders)
  const markOf = ({ id, status, phase, news, knows }: ServerView): DotLook => {
    if (phase === 'left') return { shape: ARROW, colour: '--gossip-left', glows: false }
    if (status === 'down')
      return { shape: CROSS, colour: layout.isGroup ? '--gossip-named' : '--gossip-lost', glows: false }
    if (id === view.newcomer?.id) return { shape: DISC, colour: '--gossip-new', glows: true }
    if (belief && holders.has(id)) return { shape: DISC, colour: beliefColour(belief), glows: true }
    if ((subject !== 'news' && subject !== 'servers') || news === null)
      return { shape: DOT, colour: layout.isCanvas ? '--gossip-unlit' : '--gossip-named', glows: false }
    return {
      shape: shapeOf(view.rumours.find((one) => one.id === news)),
      colour: colourOf(view, news),
      glows: knows && subject === 'news',
    }
  }
  return view.servers.map((server) => {
    const mark = markOf(server)
    return server.status === 'paused' || server.status === 'stalled' ? { ...mark, shape: PAUSE } : mark
  })
}
