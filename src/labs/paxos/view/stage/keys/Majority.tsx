import { Label } from '../../../../../ui/index.ts'
import { compareBallots } from '../../../view-model/ballots.ts'
import type { KeyView } from '../../../view-model/view-types.ts'
import { columnX, type IslandProps } from '../frame.ts'
import { claimsOf } from '../../../view-model/claims.ts'
import { Spotlight } from '../Tokens.tsx'

/** Highlights the quorum of a serial read, if its ballot is the newest and the servers that promised it are adjacent. */
export function Majority({ view, frame, replicas }: Omit<IslandProps, 'world'> & Pick<KeyView, 'replicas'>) {
  const newest = replicas
    .flatMap(({ promised }) => promised ?? [])
    .toSorted(compareBallots)
    .at(-1)
  const round = view.servers.flatMap((one) => [...one.rounds, ...one.answered]).find(({ ballot }) => ballot === newest)
  const reader = claimsOf(view).find(({ id, what }) => id === round?.client && what.type === 'serialRead')
  const columns = replicas.flatMap(({ promised }, column) => (promised === newest ? column : []))
  const [first = 0, last = 0] = [columns[0], columns.at(-1)]
  if (reader === undefined || columns.length < view.prepareQuorum || last - first >= columns.length) return null
  const { step, size, headY, groundY, font } = frame
  const top = headY - size * 0.3
  const room = step - size * 1.2
  const words = { x: columnX(frame, first + 0.5), y: headY + size * 0.6, width: room, size: font.large + 2 }
  return (
    <g data-stage-part="majority">
      <Spotlight
        x={columnX(frame, first - 0.47)}
        y={top}
        width={(columns.length - 0.06) * step}
        height={groundY - top}
      />
      {room > 90 && <Label {...words} text={`${reader.name}’s\nmajority`} lines={2} weight={700} />}
    </g>
  )
}
