import { greatest } from 'd3'
import { useState } from 'react'
import { SECOND } from '../../../base/units.ts'
import { useShownSlowly } from '../../frame/controls/use-shown.ts'
import { useStore } from '../../core/store.ts'
import { scrollable } from '../../../ui/controls/scrollable.ts'
import { Drawing } from '../../frame/tools/Drawing.tsx'
import { StageSlider } from '../../frame/tools/StageSlider.tsx'
import { Disks } from './Disks.tsx'
import { RequestDots } from './RequestDots.tsx'
import { linesOf, msText, type Request, requestsOf } from './requests.ts'
import { Sorted } from './Sorted.tsx'
import './latency.css'

/** The time that the run's requests took, as a beat's picture. `words` name its parts. */
export function LatencyStage({ words }: { words: readonly string[] }) {
  const shown = useShownSlowly()
  const operations = useStore((s) => s.operations)
  const until = useStore((s) => s.scenario?.until ?? 0)
  const [picked, pick] = useState<string | null>(null)
  const [alert, setAlert] = useState(700)
  if (shown === null) return null
  const { world, moment, view } = shown.frame
  const requests = requestsOf(operations, moment.at)
  const leader = (view as { leader?: string | null }).leader ?? null
  const has = (word: string) => words.includes(word)
  if (has('disks'))
    return (
      <Drawing label="The last request, and each server’s disk">
        {(room) => (
          <Disks
            {...{ room, world, leader }}
            last={has('hide') ? undefined : requests.at(-1)}
            showsMajority={has('majority')}
          />
        )}
      </Drawing>
    )
  if (has('sorted'))
    return (
      <Drawing label="The last requests, sorted by latency">{(room) => <Sorted {...{ room, requests }} />}</Drawing>
    )
  const chosen = has('log')
    ? (requests.find(({ id }) => id === picked) ?? greatest(requests, ({ ms }) => ms))
    : undefined
  return (
    <>
      <div className="latency">
        <Drawing label="The latency of each request">
          {(room) => (
            <RequestDots
              {...{ room, world, leader, requests, until, has, chosen, pick }}
              alert={has('alert') ? alert : undefined}
            />
          )}
        </Drawing>
        {chosen !== undefined && <Log of={chosen} />}
      </div>
      {has('alert') && (
        <StageSlider label="Alert above" value={alert} text={msText(alert)} max={700} step={10} onChange={setAlert} />
      )}
    </>
  )
}

function Log({ of }: { of: Request }) {
  const stories = useStore((s) => s.stories)
  const commands = useStore((s) => s.run?.commands)
  return (
    <section ref={scrollable} className="latency-log" aria-label="Event log">
      <h3>Event log of this request</h3>
      {linesOf(of, stories, commands ?? []).map(({ seq, at, text }) => (
        <p key={`${seq} ${text}`}>
          <time>{(at / SECOND).toFixed(2)}&nbsp;s</time> {text}
        </p>
      ))}
    </section>
  )
}
