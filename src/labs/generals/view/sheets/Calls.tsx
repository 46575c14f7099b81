import { ms, plural } from '../../../../kit/index.ts'
import { type Box, hueColor, inset, Label, TimeLanes, useShows } from '../../../../ui/index.ts'
import { DEFAULT_CONFIG } from '../../protocol/config.ts'
import type { CallTrace, Mishap } from '../../view-model/view-types.ts'
import { Pane, Played, placeOf, Sheet, type SheetProps } from './Sheet.tsx'

const SILENCES = {
  span: ms(170),
  mishaps: [
    { name: 'Lost answer', type: 'Done', does: 'drop', retry: 'never' },
    { name: 'Lost request', type: 'Deed', does: 'drop', retry: 'never' },
    { name: 'Slow answer', type: 'Done', does: { delay: ms(75) }, retry: 'never' },
  ] satisfies Mishap[],
}
const REQUEST = { from: 'shop', to: 'bank', color: hueColor(1) }
const ANSWER = { from: 'bank', to: 'shop', color: hueColor(2) }
const RETRIES = { ...SILENCES, mishaps: SILENCES.mishaps.map((one) => ({ ...one, retry: 'steady', isOnce: true })) }

const UNSEEN = 'What the shop sees of three calls'

/** Three calls that time out for three reasons. */
export function Silences(props: SheetProps) {
  const hasBank = useShows('bank')
  const hasRetries = useShows('retries', false)
  const title = hasRetries ? 'The same three calls, each with a retry' : 'What really happened in three calls'
  const request = hasRetries ? RETRIES : SILENCES
  return (
    <Played key={title} of={props} title={hasBank ? title : UNSEEN} name="calls" request={request}>
      {(traces, room) =>
        traces.map((trace, i) => {
          const cause = `: ${SILENCES.mishaps[i]?.name.toLowerCase()}`
          const name = `Call ${i + 1}${hasBank ? cause : ''}`
          return <Silence key={name} box={placeOf(room, i, traces.length)} {...{ name, trace, hasBank }} />
        })
      }
    </Played>
  )
}

function Silence({ box, name, trace, hasBank }: { box: Box; name: string; trace: CallTrace; hasBank: boolean }) {
  const charges = trace.legs
    .filter(({ type, isLost }) => type === 'Deed' && !isLost)
    .map(({ to }, i) =>
      i > 0 ? { at: to, text: ['charged again ✕', 'again ✕'], color: 'var(--bad)' } : { at: to, text: 'charged' },
    )
  const unseen = { from: 0, to: SILENCES.span, look: 'dashed', color: 'var(--field)' } as const
  const wait = { from: 0, to: DEFAULT_CONFIG.callTimeout, look: 'soft', color: 'var(--warn)', text: 'waits' } as const
  // In a flat pane, the arrows would cross a word beside the mark.
  const flat = box.height < 130 && charges.length === 1 ? charges[0] : undefined
  const account = flat
    ? { ...unseen, from: flat.at, text: 'charged' }
    : trace.charges === 0 && { ...unseen, text: 'not charged' }
  return (
    <Pane box={box}>
      <TimeLanes
        box={inset({ ...box, x: 0, y: 0 }, 10, 3)}
        headings={[{ text: name }]}
        domain={[0, SILENCES.span]}
        ticks={box.height > 200 ? [] : null}
        lanes={[
          {
            id: 'shop',
            name: 'Shop',
            spans: [wait],
            marks: [{ at: wait.to, shape: 'tick', text: 'timeout', color: wait.color }],
          },
          {
            id: 'bank',
            name: 'Bank',
            marks: hasBank ? (flat ? [{ at: flat.at }] : charges) : [],
            spans: [hasBank ? account : { ...unseen, text: '?' }],
          },
        ]}
        arrows={trace.legs.slice(0, hasBank ? undefined : 1).map(({ type, from, to, isLost }) => ({
          ...(type === 'Deed' ? REQUEST : ANSWER),
          sentAt: from,
          arrivesAt: isLost || !hasBank ? from + ms(30) : to,
          fate: hasBank ? (isLost ? 'lost' : undefined) : 'unknown',
        }))}
      />
    </Pane>
  )
}

const OUTAGE = {
  span: ms(1600),
  mishaps: [
    { name: 'The same wait each time', type: 'Deed', does: 'drop', retry: 'steady' },
    { name: 'Each wait twice as long', type: 'Deed', does: 'drop', retry: 'backoff' },
  ] satisfies Mishap[],
}

/** The requests of a shop that gets no answer, without and with backoff. */
export const Backoff = (props: SheetProps) => (
  <Played of={props} title="One shop’s requests while the bank does not answer" name="calls" request={OUTAGE}>
    {(traces, { width, height }) => (
      <TimeLanes
        box={inset({ x: 0, y: 0, width, height }, 12, 0)}
        domain={[ms(-30), OUTAGE.span]}
        lanes={traces.map(({ legs }, i) => ({
          id: `${i}`,
          heading: `${OUTAGE.mishaps[i]?.name}: ${plural(legs.length, 'request')}`,
          marks: legs.map(({ from }) => ({ at: from, shape: 'tick', color: REQUEST.color })),
        }))}
      />
    )}
  </Played>
)

const LIMIT = 400
const REQUESTS: Record<string, (limit: number) => number> = {
  'Raise it by 100': (limit) => limit + 100,
  'Halve it': (limit) => limit / 2,
  'Set it to 500': () => 500,
}

/** Three requests, each run once and twice. */
export function Repeats(props: SheetProps) {
  const hasSecond = useShows('conclusion')
  return (
    <Sheet of={props} title={`The limit of Ada’s card is ${LIMIT}`}>
      {(room) =>
        Object.entries(REQUESTS).map(([name, run], i, { length }) => {
          const box = placeOf(room, i, length)
          const once = run(LIMIT)
          const twice = run(run(LIMIT))
          const [sign, color] = once === twice ? ['✓', 'var(--ok)'] : ['✕', 'var(--bad)']
          const bars = [
            { text: `once: ${once}`, value: once, fill: hueColor(2) },
            { text: hasSecond ? `twice: ${twice} ${sign}` : 'twice: ?', value: hasSecond ? twice : 0, fill: color },
          ]
          return (
            <Pane key={name} box={box}>
              <Label text={name} x={box.width / 2} y={18} size={19} weight={700} />
              {bars.map(({ text, value, fill }, j) => {
                const x = box.width * (0.26 + 0.48 * j)
                const height = ((box.height - 70) * value) / (1.5 * LIMIT)
                return (
                  <g key={text}>
                    <rect x={x - 36} y={box.height - 32 - height} width={72} height={height} rx={5} fill={fill} />
                    <Label text={text} x={x} y={box.height - 16} size={17} weight={640} />
                  </g>
                )
              })}
            </Pane>
          )
        })
      }
    </Sheet>
  )
}
