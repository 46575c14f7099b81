import { Label, Plate } from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import type { Sizes } from './layout.ts'
import { ballotSign, lastTermSign, type Sign, storeSign } from './sign-words.ts'

const SIGNS = { ballots: ballotSign, 'last-terms': lastTermSign, stores: storeSign }

/** A sign over each server's head. */
export function Signs({ kind, view, sizes }: { kind: keyof typeof SIGNS; view: RaftView; sizes: Sizes }) {
  const { first, step, floor, size, font } = sizes
  const bottom = floor - size * 1.3 - 4
  const height = Math.min(font * (font > 13 ? 4 : 3.4), bottom - 3)
  const width = Math.min(170, view.servers.length > 3 || step < 150 ? step - (step > 150 ? 11 : 5) : step * 0.82)
  return view.servers.map((server, place) => {
    const sign = SIGNS[kind](server, view.servers)
    return (
      sign && (
        <g key={server.id} data-sign={server.id} transform={`translate(${first + place * step} ${bottom - height})`}>
          <Board {...{ sign, width, height, font }} />
        </g>
      )
    )
  })
}

/** A sign that hangs from the origin. */
function Board({ sign, width, height, font }: { sign: Sign; width: number; height: number; font: number }) {
  const { head, line, color, isFilled } = sign
  const ink = isFilled ? 'var(--on-strong)' : undefined
  const size = Math.max(font, Math.min(height * 0.34, width * 0.16))
  return (
    <>
      <Plate y={height / 2} {...{ width, height }} rx={10} fill={isFilled ? color : undefined} stroke={color} />
      <Label text={head} y={height * 0.31} size={size} width={width - 6} weight={700} color={ink ?? color} />
      <Label text={line} y={height * 0.73} size={font} width={width - 6} color={ink} />
    </>
  )
}
