import { Label } from '../../../../../ui/index.ts'
import { compareBallots } from '../../../view-model/ballots.ts'
import type { KeyView, PaxosView } from '../../../view-model/view-types.ts'
import { columnX, type Frame } from '../frame.ts'
import { claimsOf } from '../../../view-model/claims.ts'

interface MajorityProps {
  view: PaxosView
  frame: Frame
  replicas: KeyView['replicas']
}

/** Highlights the quorum of a serial read, if its ballot is the newest and the servers that promised it are adjacent. */
export function Majority({ view, frame, replicas }: MajorityProps) {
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
  return (
    <g data-stage-part="majority">
      <rect
        x={columnX(frame, first - 0.47)}
        y={top}
        width={(columns.length - 0.06) * step}
        height={groundY - top}
        rx={14}
        fill="#ffd23f"
        fillOpacity={0.25}
        stroke="#e0a400"
        strokeWidth={2.5}
      />
      {room > 90 && (
        <Label
          text={`${reader.name}’s\nmajority`}
          x={columnX(frame, first + 0.5)}
          y={headY + size * 0.6}
          lines={2}
          size={font.large + 2}
          width={room}
          weight={700}
        />
      )}
    </g>
  )
}
