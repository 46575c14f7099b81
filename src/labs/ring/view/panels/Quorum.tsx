import { type LabProps, Stepper } from '../../../../ui/index.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { levelsText, overlapText } from '../../narration/level-words.ts'
import type { RingConfig } from '../../protocol/config.ts'

const SAYS = {
  n: 'copies of each key',
  r: 'answers to a read',
  w: 'acknowledgements of a write',
}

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
    <div className="section ring-quorum">
      {(['n', 'r', 'w'] as const).map((name) => (
        <p key={name} className="ring-says">
          <Stepper
            label={name.toUpperCase()}
            value={view[name]}
            min={name === 'n' ? Math.max(view.r, view.w) : 1}
            max={name === 'n' ? 9 : view.n}
            onChange={(value) => dispatch({ type: 'configure', config: { [name]: value } })}
          />{' '}
          <span className="dim">{SAYS[name]}</span>
        </p>
      ))}
      <Overlap view={view} />
    </div>
  )
}

const STEP = 38
const LEFT = 12

/** The N replicas of a key: those that a write has reached, those that a read asks, and those that must be in both. */
function Overlap({ view }: { view: RingLabView }) {
  const { n } = view
  const { r, w } = view.needs
  const shared = r + w - n
  const width = 2 * LEFT + n * STEP
  return (
    <>
      <svg className="ring-overlap" viewBox={`0 0 ${width} 96`} width={Math.min(340, width)} role="img">
        <title>{sentence(view)}</title>
        <Bracket from={0} to={w} y={20} up text={`write: ${w}`} kind="w" />
        {Array.from({ length: n }, (_, i) => {
          const inW = i < w
          const inR = i >= n - r
          const x = LEFT + (i + 0.5) * STEP
          return (
            <g key={i} data-in={inW && inR ? 'both' : inW ? 'w' : inR ? 'r' : 'none'}>
              <circle cx={x} cy={48} r={12} />
              {inW && inR && <path className="tick" d={`M${x - 5} 48l4 4 7 -8`} />}
            </g>
          )
        })}
        <Bracket from={n - r} to={n} y={76} up={false} text={`read: ${r}`} kind="r" />
      </svg>
      <p className="ring-says" data-meets={shared > 0}>
        {sentence(view)}
      </p>
      <p className="ring-says dim">{caveat(view)}</p>
    </>
  )
}

function Bracket(props: { from: number; to: number; y: number; up: boolean; text: string; kind: 'r' | 'w' }) {
  const { from, to, y, up, text, kind } = props
  const a = LEFT + from * STEP + 4
  const b = LEFT + to * STEP - 4
  const leg = up ? 6 : -6
  return (
    <g className="bracket" data-kind={kind}>
      <path d={`M${a} ${y + leg}V${y}H${b}V${y + leg}`} />
      <text x={(a + b) / 2} y={up ? y - 6 : y + 15}>
        {text}
      </text>
    </g>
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
