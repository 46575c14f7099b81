import { hueColor, Label, Machine, memoByValue, Server } from '../../../../ui/index.ts'
import type { PersonView } from '../../view-model/view-types.ts'
import { MachineMask } from '../figures/Mask.tsx'

/** A server, its heartbeats and the sand in its hourglasses have one colour. */
export const colorOf = (id: string): string => hueColor([3, 1, 2, 4][Number(id.slice(1)) % 4] ?? null)

interface DeviceProps extends Pick<PersonView, 'id' | 'role' | 'status' | 'traitor'> {
  size: number
  label: string
  isWorried: boolean

  /** The side that has room for a word, −1 or 1; else 0. */
  noteSide: number
}

/** A server or a monitor. It shows what is true. */
export const Device = memoByValue(function Device(props: DeviceProps) {
  const { id, role, status, traitor, size, label, isWorried, noteSide } = props
  const isMonitor = role === 'monitor'
  const face = isWorried ? 'worried' : isMonitor ? 'calm' : 'happy'
  const [text, color] = status === 'down' ? ['crashed', 'var(--fault)'] : [status, 'var(--dim)']

  return (
    <Server id={id} label={label}>
      <Machine {...{ size, face }} text={id} color={isMonitor ? hueColor(7) : colorOf(id)} filled={!isMonitor} />
      {traitor !== null && <MachineMask size={size} />}
      {status !== 'up' && noteSide !== 0 && !isMonitor && size > 100 && (
        <Label {...{ text, color }} x={noteSide * size * 0.92} y={size * 0.3 - 6} size={18} weight={640} />
      )}
    </Server>
  )
})
