import { Arrow, Label, type Point, straight, Tag, tagWidth } from '../../../../ui/index.ts'
import type { PassedToken } from '../../view-model/circle-view.ts'
import { Produce } from '../circle/Produce.tsx'
import { ownerColor } from '../colours.ts'

/** The room for the key and its arrow. */
const LEAD = 40

export const stripWidth = (tokens: readonly PassedToken[]): number =>
  tokens.reduce((sum, { id }) => sum + tagWidth(id) + 2, LEAD)

/** The ring after a key, magnified. A skipped token is struck out. */
export function NextTokens({ name, tokens, x, y }: Point & { name: string; tokens: readonly PassedToken[] }) {
  return (
    <g transform={`translate(${x - stripWidth(tokens) / 2} ${y})`}>
      <g transform="translate(10 0)">
        <Produce name={name} size={20} />
      </g>
      <Arrow route={straight({ x: 22, y: 0 }, { x: LEAD - 2, y: 0 })} width={2} color="var(--ink)" />
      {tokens.map(({ index, id, owner, isSkipped }, i) => (
        <g key={index} transform={`translate(${stripWidth(tokens.slice(0, i)) + tagWidth(id) / 2} 0)`}>
          {isSkipped ? (
            <>
              <Label text={id} size={14} color="var(--dim)" />
              <path d="M-11 5L11 -5" stroke="var(--dim)" strokeWidth={1.5} />
            </>
          ) : (
            <Tag text={id} x={0} y={0} color={ownerColor(owner)} />
          )}
        </g>
      ))}
    </g>
  )
}
