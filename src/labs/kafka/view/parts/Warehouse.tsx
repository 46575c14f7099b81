import { Indoors, type Size } from '../../../../ui/index.ts'

/** The room of all three topics: a wall under a beam, and a floor. */
export function Warehouse({ width, height, floor, unit }: Size & { floor: number; unit: number }) {
  return (
    <g aria-hidden="true" pointerEvents="none">
      <Indoors wall="wall-cool" {...{ width, height, floor }} panels={Math.min(floor * 0.3, 104 * unit)} />
      <rect className="kafka-wood" width={width} height={12 * unit} />
      <rect className="kafka-shade" y={12 * unit} width={width} height={5 * unit} />
    </g>
  )
}
