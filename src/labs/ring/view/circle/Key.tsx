import { whoAll } from '../../../../kit/index.ts'
import { Label, Mark, Plate, type Point, type Size } from '../../../../ui/index.ts'
import type { KeyView } from '../../view-model/view-types.ts'
import { choose, hover } from '../selection.ts'

import { isProduce, Produce } from './Produce.tsx'

/** Below this size a key is a dot. */
const DRAWN = 20
export const NAME_FONT = 14
/** Plates are cream in both themes. */
export const CREAM = '#fffaf0'
export const PLATE_TEXT = { weight: 700, color: '#3c2d1c' }

/** A key on a plate whose rim has its first owner's colour. */
export function RoundPlate({ name, size, color }: { name: string; size: number; color: string }) {
  if (size < DRAWN) return <circle r={size / 2} style={{ fill: color, stroke: 'var(--panel)' }} />
  // Keys such as k17 differ in their numbers, which alone would read as hashes.
  const letters = /^\d{1,4}$|^\w\d\d?$|\d\d?$/.exec(name)?.[0] ?? name.slice(0, size >= 34 ? 3 : 2)
  const font = size * (letters.length > 2 && !/^\D\d+$/.test(letters) ? 0.38 : 0.46)
  return (
    <>
      <circle r={size / 2} fill={CREAM} strokeWidth={size / 11} style={{ stroke: color }} />
      {isProduce(name) ? (
        <Produce name={name} size={size * 0.7} />
      ) : (
        <Label text={letters} size={font} {...PLATE_TEXT} />
      )}
    </>
  )
}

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
      {name && <Plate {...name} {...PLATE_TEXT} size={NAME_FONT} rx={name.height / 2} fill={CREAM} stroke={color} />}
      {!name && <RoundPlate name={key} {...{ size, color }} />}
    </Mark>
  )
}
