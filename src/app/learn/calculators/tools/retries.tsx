import { linkVertical, range } from 'd3'
import { Stroke } from '../../../../ui/stage/figures/Stroke.tsx'
import { triesOf } from '../../../../calculators/facts.ts'
import { calculators } from '../../../../calculators/formulas.ts'
import { retriesTrial } from '../../../../calculators/trials.ts'
import { isNarrow } from '../../../frame/tools/Drawing.tsx'
import { COUNT, type PictureProps, tool } from '../tool.ts'
import { amount, counted } from '../words.ts'
import { Cross, Note, Robot } from './parts.tsx'
import { QUESTIONS } from '../questions.ts'

type V = { tries: number; layers: number }

export const retries = tool<V>({
  id: 'retries',
  ...QUESTIONS.retries,
  main: 'layers',
  fields: {
    tries: { label: 'Tries in each layer', kind: 'count', initial: '3', min: 1, max: 100, stops: range(1, 7) },
    layers: { ...COUNT, label: 'Layers that retry', initial: '3', max: 8, stops: range(1, 7) },
  },
  Picture,
  sentence: ({ tries, layers }) =>
    `One failing request becomes ${counted(calculators.retries(tries, layers), 'request')} to the service that is already in trouble.`,
  note: ({ tries }) =>
    `Tries multiply from layer to layer, the first try included. If only one layer retries, the service gets ${amount(tries)}.`,
  take(facts) {
    const tries = triesOf(facts)
    return tries === null ? {} : { tries: Math.max(1, tries) }
  },
  needs:
    'This takes the requests that clients sent for each operation. This run has none yet: write something in Raft.',
  trial: {
    scenario: ({ tries }) => retriesTrial(Math.round(tries)),
    compare({ tries }, facts) {
      const sent = triesOf(facts)
      const what = 'Requests for one write (the lab has one layer)'
      return [{ what, formula: amount(Math.round(tries)), measured: sent === null ? null : amount(sent) }]
    },
  },
})

/** A row with more requests is drawn with this many. */
const MAX_ROW = 250
const link = linkVertical()

/** The tree of requests, one row for each service that gets them. */
function Picture({ values: { tries, layers }, width, height }: PictureProps<V>) {
  const robot = isNarrow(width) ? 0 : Math.min(50, ((height - 48) / layers) * 0.72)
  const words = robot * 1.35
  const left = words + (isNarrow(width) ? 84 : 130)
  const counts = range(layers + 1).map((k) => Math.min(MAX_ROW, Math.round(calculators.retries(tries, k))))
  const y = (k: number) => 20 + (k * (height - 48)) / layers
  const x = (k: number, i: number) => left + ((i + 0.5) / (counts[k] ?? 1)) * (width - left)
  return range(layers + 1).map((k) => {
    const count = counts[k] ?? 1
    const r = Math.max(1.2, Math.min(12, ((width - left) / count) * 0.36))
    const parent = (i: number) => x(k - 1, Math.floor(((i + 0.5) * (counts[k - 1] ?? 1)) / count))
    const links =
      k === 0
        ? []
        : range(count).map((i) => link({ source: [parent(i), y(k - 1) + 12], target: [x(k, i), y(k) - r - 3] }))
    return (
      <g key={k}>
        <Stroke d={links.join('')} color="var(--blue)" opacity={0.4} width={Math.min(2.5, r / 2)} />
        {range(count).map((i) =>
          k === layers ? (
            <Cross key={i} x={x(k, i)} y={y(k)} r={r * 0.7} />
          ) : (
            <circle key={i} cx={x(k, i)} cy={y(k)} r={r} fill="var(--blue)" />
          ),
        )}
        {robot > 0 && (
          <Robot x={robot / 2} y={y(k) + 5} size={robot} face="worried" status={k === layers ? 'down' : 'up'} />
        )}
        <text className={`halo ${k === layers ? 'big' : 'name'}`} x={words} y={y(k) + 5}>
          {amount(calculators.retries(tries, k))}
        </text>
        {height / layers > 48 && (
          <Note text={k === layers ? 'all fail' : `to layer ${k + 1}`} x={words} y={y(k) + 18} />
        )}
      </g>
    )
  })
}
