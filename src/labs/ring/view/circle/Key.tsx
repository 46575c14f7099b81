import { whoAll } from '../../../../kit/index.ts'
import { Label, Mark, type Point, type Size } from '../../../../ui/index.ts'
import type { KeyView } from '../../view-model/view-types.ts'
import { choose, hover } from '../selection.ts'

import { isProduce, Produce } from './Produce.tsx'

/** Below this size a key is a dot. */
const DRAWN = 20
export const NAME_FONT = 14

/** A key on a plate whose rim has its first owner's colour. */
export function Plate({ name, size, color }: { name: string; size: number; color: string }) {
  if (size < DRAWN) return <circle r={size / 2} style={{ fill: color, stroke: 'var(--panel)' }} />
  // Keys such as k17 differ in their numbers, which alone would read as hashes.
  const letters = /^\d{1,4}$|^\w\d\d?$|\d\d?$/.exec(name)?.[0] ?? name.slice(0, size >= 34 ? 3 : 2)
  return (
    <>
      <circle r={size / 2} fill="#fffaf0" strokeWidth={size / 11} style={{ stroke: color }} />
      {isProduce(name) ? (
        <Produce name={name} size={size * 0.7} />
      ) : (
        <Label
          text={letters}
          size={size * (letters.length > 2 && !/^\D\d+$/.test(letters) ? 0.38 : 0.46)}
          weight={700}
          color="#3c2d1c"
        />
      )}
    </>
  )
}

const NamePlate = ({ text, width, height, color }: Size & { text: string; color: string }) => (
  <>
    <rect
      x={-width / 2}
      y={-height / 2}
      {...{ width, height }}
      rx={height / 2}
      fill="#fffaf0"
      strokeWidth={2}
      style={{ stroke: color }}
    />
    <Label text={text} size={NAME_FONT} weight={700} color="#3c2d1c" />
  </>
)

interface KeyProps {
  of: KeyView
  /** Omitted where keys have no place on a ring. */
  position?: string
  at: Point
  size: number
  /** The words and the size of a plate that spells out the key. */
  name?: (Size & { text: string }) | undefined
  color: string
  isFaint: boolean
  isChosen: boolean
  /** The action that a press dismisses. */
  action: string
}

/** A key that the user can pick. The stage then follows it, and the dock reads and writes it. */
export function Key({ of, position, at, size, name, color, isFaint, isChosen, action }: KeyProps) {
  const { key, owners, agreed, copies } = of
  const isStray = !copies.some(({ server }) => owners.includes(server))
  return (
    <Mark
      id={key}
      at={at}
      label={`key ${key}${position === undefined ? '' : ` at ${position}`}, owned by ${whoAll(owners).join(', ')}${agreed ? '' : '; its replicas differ'}${isStray ? '; no owner has it' : ''}`}
      className="ring-key"
      selected={isChosen}
      data={{ 'data-key': key, 'data-disputed': !agreed || undefined, 'data-faint': isFaint || undefined }}
      onPoint={(pointed) => hover(pointed ? key : null)}
      onPress={() => choose(key, action)}
    >
      <circle r={Math.max(10, size / 2)} fill="transparent" />
      {name ? <NamePlate {...name} color={color} /> : <Plate name={key} {...{ size, color }} />}
    </Mark>
  )
}
