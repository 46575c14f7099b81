import { StagePart } from '../../../../ui/index.ts'
import { boxBelow } from '../stage/layout.ts'
import { Disks } from './Disks.tsx'
import { Properties } from './Properties.tsx'
import { Race } from './Race.tsx'
import { Reads } from './Reads.tsx'
import { Roles } from './Roles.tsx'
import { Voters } from './Voters.tsx'
import type { BridgeProps } from '../part-props.ts'

/** The pictures below the bridge that only lessons ask for. */
export function Board({ picture, ...props }: BridgeProps & { picture: string }) {
  const { view, sizes } = props
  return (
    <>
      <StagePart name="voters">{picture === 'voters' && <Voters {...props} />}</StagePart>
      {picture === 'roles' && <Roles servers={view.servers} box={boxBelow(sizes)} font={sizes.font} />}
      {picture === 'properties' && <Properties broken={view.broken} box={boxBelow(sizes)} font={sizes.font} />}
      {picture === 'reads' && <Reads {...props} />}
      {picture === 'race' && <Race {...props} />}
      {picture === 'disks' && <Disks {...props} />}
    </>
  )
}
