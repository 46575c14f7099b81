import { memo } from 'react'
import { Surface } from '../../../../ui/stage/Surface.tsx'
import type { Size } from '../../../../ui/use-size.ts'
import { Arrows } from './Arrows.tsx'
import { Ladder } from './Ladder.tsx'
import { Nodes } from './Nodes.tsx'
import type { DatabaseProps, PartProps } from './props.ts'
import { spaceFor } from './space.ts'
import { Statements } from './Statements.tsx'
import { Table } from './Table.tsx'

/** The statements of the sessions, the table between them, and around it the dependencies of their transactions. */
export function DatabaseStage({ database, scale, dispatch, begin, selected, onSelect, onOpenMenu }: DatabaseProps) {
  const props = { database, dispatch, selected, onSelect, onOpenMenu, ...(begin !== undefined && { begin }) }
  return (
    <Surface
      label="Sessions, the table between them, and the dependencies of their transactions"
      scale={scale}
      className="drawing tx-stage"
    >
      {(room) => <Picture {...props} room={room} state={JSON.stringify(database)} />}
    </Surface>
  )
}

/** Every frame brings a new view, so `state` says whether it has changed. */
const Picture = memo(
  function Picture({ room, ...rest }: Omit<PartProps, 'space'> & { room: Size; state: string }) {
    const props = { ...rest, space: spaceFor(room) }
    const { ring, graph } = props.database
    return (
      <g transform={`scale(${props.space.scale})`}>
        <Table {...props} />
        <Arrows ring={ring} isFinal={graph.anomaly?.final === true} space={props.space} />
        <Nodes {...props} />
        <Statements {...props} />
        {ring.ladder.length > 0 && <Ladder {...props} />}
      </g>
    )
  },
  (a, b) => a.state === b.state && a.room === b.room && a.selected === b.selected && a.dispatch === b.dispatch,
)
