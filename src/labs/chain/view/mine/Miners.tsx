import { type Face, Label, Machine, memoByValue, Move, Server, useScene } from '../../../../ui/index.ts'
import type { ChainView } from '../../view-model/view-types.ts'
import { describe } from '../describe.ts'
import { ATTACKER, Gear } from '../marks.tsx'
import { colorOf } from './branches.ts'
import type { MineLayout } from './layout.ts'

/** With less room than this, a name does not fit on a robot. */
const NAMED = 28

/** The nodes at the end of the branch that they mine on. One with more hash power is larger. */
export function Miners({ view, layout }: { view: ChainView; layout: MineLayout }) {
  const { nodes, config, branches, edited } = view
  const hasHashes = !layout.narrow && layout.bore >= 96 && nodes.length <= 6 && branches.length === 0
  const tip = { size: layout.narrow ? 13 : 14, weight: 700 }
  // An honest miner keeps its colour on an attacker's branch.
  const isAttacked = branches[1]?.isAttackers === true
  return nodes.map(({ id, share, strategy, branch, hash, isStray, height }, i) => {
    const spot = layout.spots.get(id)
    if (spot === undefined || !('r' in spot)) return null
    const isMasked =
      strategy !== 'honest' ||
      (edited !== null && branch === 1) ||
      (isAttacked && branches[1]?.founder === id) ||
      (config.topic === 'attacks' && config.power > 0 && i === nodes.length - 1)
    const growth = Math.min(1.14, Math.max(0.86, (share * nodes.length) ** 0.3))
    const size = Math.round(2 * spot.r * growth)
    const isTrying = hasHashes && hash !== null
    const isInGallery = layout.gallery !== null && view.strays?.ids.includes(id) === true
    return (
      <Move key={id} x={spot.x} y={spot.y + spot.r - size / 2 - (isTrying ? 8 : 0)}>
        <Miner
          {...{ id, size, isMasked }}
          isIdle={share === 0}
          label={describe(view, id)}
          color={isMasked ? ATTACKER : share === 0 ? 'var(--grey)' : colorOf(view, isAttacked ? 0 : branch)}
          face={id === edited?.by && edited.broken > 0 ? 'worried' : share === 0 ? 'asleep' : 'calm'}
        />
        {isStray && !isInGallery && nodes.length <= 6 && (
          <Label {...tip} text={[`on #${height}`, `#${height}`, '']} y={-size / 2 - 11} width={spot.r * 2.5} />
        )}
        {isTrying && <Label text={hash.slice(0, 4)} className="mono" y={size / 2 + 13} size={14} color="var(--dim)" />}
      </Move>
    )
  })
}

interface MinerProps {
  id: string
  label: string
  size: number
  color: string
  face: Face
  isMasked?: boolean
  isIdle?: boolean
}

export const Miner = memoByValue(function Miner(props: MinerProps) {
  const { id, label, size, color, face, isMasked = false, isIdle = false } = props
  const isUp = !useScene().stopped.has(id)
  return (
    <Server {...{ id, label }} spot={{ x: 0, y: 0, r: size * 0.45 }}>
      <Machine {...{ size, color, face }} text={size >= NAMED + 8 * (id.length - 2) ? id : ''} />
      {isUp && <Gear {...{ size, isMasked, isIdle }} />}
    </Server>
  )
})
