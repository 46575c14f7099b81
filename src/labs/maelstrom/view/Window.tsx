import { type Box, Cloud, Outdoors, Stroke, Tree } from '../../../ui/index.ts'

export function Window({ x, y, width, height }: Box) {
  const frame = `M0 0H${width}V${height}H0zM${width / 2} 0V${height}M-8 ${height}H${width + 8}`
  return (
    <g transform={`translate(${x} ${y})`} aria-hidden="true" pointerEvents="none">
      <Outdoors {...{ width, height }} horizon={height * 0.84} hills={height * 0.36} />
      <Cloud x={width * 0.27} y={height * 0.34} size={width / 380} />
      <Tree x={width * 0.76} y={height * 0.92} size={height / 190} />
      <Stroke d={frame} color="var(--scene-wood-shade)" width={5} />
    </g>
  )
}
