import { type LabProps, PanelDrawing, Stepper } from '../../../../ui/index.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { levelsText, overlapText } from '../../narration/level-words.ts'
import type { RingConfig } from '../../protocol/config.ts'
import { QuorumBars } from '../copies/QuorumBoard.tsx'

/** Live controls for N, R and W, with a diagram of the quorum overlap. */
export function Quorum({ view, world, dispatch }: LabProps<RingLabView>) {
  const config = world.config as RingConfig
  if (config.copies)
    return (
      <p className="section ring-says">
        {levelsText(config)} {view.sloppy ? caveat(view) : `So ${overlapText(config)}.`}
      </p>
    )
  return (
    <div className="section">
      <div className="row ring-line-up">
        {(['n', 'w', 'r'] as const).map((name) => (
          <Stepper
            key={name}
            label={name.toUpperCase()}
            value={view[name]}
            min={name === 'n' ? Math.max(view.r, view.w) : 1}
            max={name === 'n' ? 9 : view.n}
            onChange={(value) => dispatch({ type: 'configure', config: { [name]: value } })}
          />
        ))}
      </div>
      <PanelDrawing height={190}>
        {(width) => (
          <g className="drawing">
            <QuorumBars {...{ view, dispatch }} box={{ x: 0, y: 0, width, height: 190 }} step={60} hasPromise />
          </g>
        )}
      </PanelDrawing>
      <p className="ring-says">{sentence(view)}</p>
      <p className="ring-says dim">{caveat(view)}</p>
    </div>
  )
}

/** Explains in one sentence whether read and write quorums overlap. */
function sentence({ n, needs: { r, w } }: RingLabView): string {
  const shared = r + w - n
  if (shared > 0) {
    return `R + W = ${r + w} > ${n}: a read that begins after an acknowledged write meets it on at least ${shared === 1 ? 'one replica' : `${shared} replicas`}.`
  }
  return `R + W = ${r + w} ≤ ${n}: a read may ask ${r === 1 ? 'a replica' : 'replicas'} that the last write has not reached, and be stale.`
}

function caveat({ r, w, needs, sloppy }: RingLabView): string {
  if (needs.r !== r || needs.w !== w) return 'A mistake is on: one answer and one acknowledgement count as enough.'
  if (sloppy)
    return 'Not linearizable: while a write is under way one read may meet it and the next not. Where stand-ins count, a read may miss it altogether.'
  return 'Not linearizable: while a write is under way, one read may meet it and the next not.'
}
