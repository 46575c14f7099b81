import type { Box } from '../../../../ui/stage/geometry.ts'

/** A block of marble, with its front edge below the box. */
export function Slab({ edge, ...box }: Box & { edge: number }) {
  return (
    <>
      <rect className="paxos-riser" {...box} y={box.y + edge} rx={10} />
      <rect className="paxos-row" {...box} rx={10} />
    </>
  )
}
