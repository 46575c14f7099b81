import type { ReactNode } from 'react'
import { type ProcessId, who } from '../../../kit/index.ts'
import { type Box, Marks, WhyMark } from '../../../ui/index.ts'

interface Props {
  server: ProcessId
  /** The erased entry that *Why?* explains. Without one, there is no button. */
  index: number | undefined
  /** The area that can be pressed. */
  box: Box
  children: ReactNode
}

/** Makes the remains of erased entries a button that asks why they were erased. */
export function Erased({ server, index, box, children }: Props) {
  const id = `${server}:erased`
  if (index === undefined) return children
  const label = `${who(server)} has erased entry ${index}`
  const why = { type: 'item', process: server, name: `erased ${index}` } as const
  return (
    <Marks label="Erased entries" ids={[id]}>
      <WhyMark {...{ id, label, why }} data={{ 'data-erased': `${server}:${index}` }}>
        <rect {...box} style={{ fill: 'transparent', stroke: 'none' }} />
        {children}
      </WhyMark>
    </Marks>
  )
}
