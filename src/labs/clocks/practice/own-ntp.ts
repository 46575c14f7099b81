import type { Given, OwnNumbers } from '../../../kit/index.ts'
import { ntpSample } from '../protocol/ntp/arithmetic.ts'

/** Stamps are counted in millionths of their unit, so that the arithmetic is exact. */
const FINE = 1e6
const NUMBER = /^([+-]?\d{1,9}(?:\.\d{1,6})?) ?(ms|s)?$/i
const CLOCK = /^(\d\d?):([0-5]\d):([0-5]\d(?:\.\d{1,6})?)$/

const STAMPS = [
  ['t1', 'T1: the client sends', '300'],
  ['t2', 'T2: the server receives', '362'],
  ['t3', 'T3: the server replies', '370'],
  ['t4', 'T4: the client receives', '348'],
] as const

interface Stamp {
  field: Given
  value: number
  unit: 'ms' | 's' | 'clock'
}

function readStamp(field: Given): Stamp {
  const text = field.text.replace(/^[−–]/, '-')
  const [, hours, minutes, seconds] = CLOCK.exec(text) ?? []
  const fine = (digits = '') => Math.round(Number(digits) * FINE)
  if (seconds !== undefined)
    return { field, unit: 'clock', value: 3600 * fine(hours) + 60 * fine(minutes) + fine(seconds) }
  const [, digits, unit] = NUMBER.exec(text) ?? field.expected('one time, such as “362”, “1.25 s” or “16:34:13.430”')
  return { field, value: fine(digits), unit: unit?.toLowerCase() === 's' ? 's' : 'ms' }
}

const numberText = (fine: number): string => (fine / FINE).toFixed(7).replace(/\.?0+$/, '')

function clockText(fine: number): string {
  const inDay = ((fine % (86_400 * FINE)) + 86_400 * FINE) % (86_400 * FINE)
  const minutes = Math.floor(inDay / (60 * FINE))
  const rest = inDay % (60 * FINE)
  return `${Math.floor(minutes / 60)}:${`${minutes % 60}`.padStart(2, '0')}:${rest < 10 * FINE ? 0 : ''}${numberText(rest)}`
}

export const ownNtp: OwnNumbers = {
  label: 'What do four NTP stamps give?',
  limits: 'Each stamp has up to 9 digits and 6 decimals, in ms or with an s, or is a time such as 16:34:13.430.',
  fields: STAMPS.map(([name, label, example]) => ({ name, label, example, says: '', size: 'short' })),
  solve(given) {
    const [t1, t2, t3, t4] = STAMPS.map(([name]) => readStamp(given.field(name))) as [Stamp, Stamp, Stamp, Stamp]
    for (const { field, unit } of [t2, t3, t4])
      if (unit !== t1.unit) field.expected(`the same unit as T1, as in “${t1.field.text}”`)
    const time = (fine: number) => `${numberText(fine)} ${t1.unit === 'ms' ? 'ms' : 's'}`
    const stamp = t1.unit === 'clock' ? clockText : time
    const waited = t4.value - t1.value
    const held = t3.value - t2.value
    if (held < 0) t3.field.expected(`a reply no earlier than T2, as in “${t2.field.text}”`)
    const { offset, delay } = ntpSample(t1.value, t2.value, t3.value, t4.value)
    if (delay < 0)
      t4.field.expected(`a wait of at least the server’s ${time(held)} after T1, as in “${stamp(t1.value + held)}”`)
    const verdict = offset === 0 ? 'is right' : `is ${time(Math.abs(offset))} ${offset > 0 ? 'behind' : 'ahead'}`
    const rowOf = (name: string, ...stamps: Stamp[]) => ({ name, cells: stamps.map(({ value }) => numberText(value)) })
    const rows = [rowOf('Client', t1, t4), rowOf('Server', t2, t3)]
    return {
      figure:
        t1.unit === 'ms'
          ? [{ type: 'table', hasServers: false, look: 'exchange', columns: ['Clock', 'Request', 'Reply'], rows }]
          : [],
      findings: [
        {
          title: `The delay is ${time(delay)}`,
          text: `The client waited T4 − T1 = ${time(waited)}, and the server held the request for T3 − T2 = ${time(held)}. The rest was spent in the network.`,
        },
        {
          title: `The offset is ${time(offset)}`,
          text: `NTP assumes that the reply took half the delay. So at T4, the server’s clock shows T3 + ${time(delay / 2)} = ${stamp(t3.value + delay / 2)}, and the client’s ${verdict}.`,
        },
        {
          title: `The true offset lies from ${time(offset - delay / 2)} to ${time(offset + delay / 2)}`,
          text: 'All of the delay may lie on one way, so the estimate is wrong by up to half the delay.',
        },
      ],
    }
  },
}
