import { type CSSProperties, useEffect, useRef, useState } from 'react'
import { plural } from '../../../../kit/index.ts'
import { placed, StageControls, useInputs, useIsOnStage } from '../../../../ui/index.ts'
import { overlapVerdictOf } from '../../view-model/table/quorums.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import type { Frame } from './frame.ts'

/** The rows that the settings need. A story shows only those that it has named. */
export function useToolRows(hasSwitches: boolean): number {
  const hasServers = useIsOnStage(['add-server', 'remove-server'])
  const hasQuorums = useIsOnStage(FOLDED)
  return hasQuorums ? 2 + Number(hasSwitches) : Number(hasServers)
}

const FOLDED = ['tokens', 'n', 'w', 'r']

/** In free play, a roomy stage leaves these to *Settings* and to the servers' menus, by the topic's picture. */
const RARE = { ring: ['w', 'r'], copies: ['remove-server', 'tokens', 'n'] }

/** Unfolded settings cover the picture, so they close with a request, a join, a leave, Escape or a press elsewhere. */
function useUnfolding({ route, change }: RingLabView) {
  const root = useRef<HTMLDivElement>(null)
  const action = route?.operation ?? (change && `${change.type} ${change.server}`)
  const [{ isOpen, last }, setState] = useState({ isOpen: false, last: action })
  if (action !== last) setState({ isOpen: isOpen && action === null, last: action })
  useEffect(() => {
    if (!isOpen) return
    const listening = new AbortController()
    const close = () => setState((state) => ({ ...state, isOpen: false }))
    addEventListener('pointerdown', ({ target }) => root.current?.contains(target as Node) || close(), listening)
    addEventListener('keydown', ({ key }) => key === 'Escape' && close(), listening)
    return () => listening.abort()
  }, [isOpen])
  return { root, isOpen, toggle: () => setState({ isOpen: !isOpen, last }) }
}

type Props = { frame: Frame; view: RingLabView; rows: number; isFree: boolean | undefined }

/** The deciding settings, below the table. Where room is short, a button unfolds some, and on a phone all. */
export function Settings({ frame: { kind, tools }, view, rows, isFree }: Props) {
  const { root, isOpen, toggle } = useUnfolding(view)
  const isFolded = kind !== 'roomy'
  const isNarrow = kind === 'narrow'
  const hasMore = rows > 1 || isNarrow
  const isHidden = !hasMore || (isFolded && !isOpen)
  const overlap = overlapVerdictOf(view)
  // A level's name is wider than a number, so there is no room for the sum of W and R.
  const letters = Math.max(view.levels.w.length, view.levels.r.length)
  const levelWidth = letters > 0 ? ({ '--select': `${8 * letters + 64}px` } as CSSProperties) : undefined
  const isAboutCopies = useInputs((inputs) => inputs['picture'] === 'copies')
  const rare = isFree && !isFolded ? RARE[isAboutCopies ? 'copies' : 'ring'] : []
  const usual = (...ids: string[]) => ids.filter((id) => !rare.includes(id))
  const servers = <StageControls ids={usual('add-server', 'remove-server')} />
  // Without W and R, only a warning is worth its room.
  const hasPromise = rows > 1 && letters === 0 && !(rare.includes('w') && ['single', 'certain'].includes(overlap))
  return (
    <div ref={root} className="ring-tools" data-kind={kind} style={isNarrow ? undefined : placed(tools)}>
      {!isNarrow && servers}
      {isFolded && hasMore && (
        <div className="stage-controls">
          <button
            type="button"
            className={isNarrow ? 'button ring-corner' : 'button'}
            title="Copies, quorums and virtual nodes"
            aria-expanded={isOpen}
            onClick={toggle}
          >
            {isOpen ? 'Close' : isNarrow ? 'Servers' : plural(view.n, 'copy', 'copies')}
          </button>
        </div>
      )}
      <div className="ring-quorum" data-levels={letters > 0 || undefined} style={levelWidth} hidden={isHidden}>
        {isNarrow && servers}
        <StageControls ids={usual('tokens')} direction="column" className="ring-tokens-slider" />
        <StageControls ids={usual('n', 'w', 'r')} />
        {hasPromise && (
          <p className="stage-controls" data-overlap-is={overlap}>
            {promisesOf(view)[overlap]}
          </p>
        )}
        {rows > 1 && isAboutCopies && <StageControls ids={['sloppy', 'siblings']} />}
        <StageControls ids={rare} style={{ display: 'none' }} />
      </div>
    </div>
  )
}

const promisesOf = ({ n, needs: { r, w } }: RingLabView) => ({
  single: 'W: copies to write, R:\u00a0copies to read',
  lost: 'No quorum brings lost keys back',
  fewServers: 'Too few servers for these quorums',
  small: `Write ${w} + read ${r} ≤ ${n}: reads can be old`,
  sloppy: 'Sloppy: a read can miss a write',
  earlier: 'A write had a lower W: reads can be old',
  uncopied: 'Some copies are missing',
  certain: `Of ${n} copies, ${w} written and ${r} read always\u00a0overlap`,
})
