import { useEffect, useState } from 'react'
import { type Column, DataTable, type LabProps, Tool } from '../../../../ui/index.ts'
import { CHANGES } from '../../wire/changes.ts'
import type { UpgradeResult } from '../../wire/study.ts'

type Change = Record<'label' | 'change', string>

const FORMATS = ['JSON', 'Strict JSON', 'TLV', 'Protobuf']
/** An upgrade that fails more writes than this is marked. */
const HARMLESS = 95
const NOTHING_TO_DRAW = 'There is nothing to draw yet. Under Inspect, Upgrade, use or measure a change first.'

/** Measures a whole rolling upgrade in each format, one change at a time. */
export function UpgradeTable({ study, current }: { study: LabProps<unknown>['study']; current: string }) {
  const [results, setResults] = useState<Readonly<Record<string, UpgradeResult[] | string>>>({})
  const [asked, setAsked] = useState<readonly string[]>([])
  const running = asked.find((change) => !(change in results))
  // The study runs in another engine, which is stopped when the panel closes.
  useEffect(() => {
    if (running === undefined) return
    const keep = (result: unknown) => setResults((all) => ({ ...all, [running]: result as UpgradeResult[] | string }))
    return study('upgrade', { change: running, seeds: [1] }, { progress() {}, done: keep, failed: keep })
  }, [study, running])
  const isOwn = current !== '' && !CHANGES.some(({ change }) => change === current)
  const rows = isOwn ? [...CHANGES, { label: 'Your change', change: current }] : CHANGES
  const cellOf = ({ label, change }: Change, format: number) => {
    const result = results[change]
    const isAsked = asked.includes(change)
    if (typeof result === 'object') return result[format] && <Share {...result[format]} />
    if (format > 0) return null
    return (
      result ?? (
        <Tool className="button small" label={`Measure: ${label}`} onClick={() => setAsked([...asked, change])}>
          {isAsked ? 'Measuring…' : 'Measure'}
        </Tool>
      )
    )
  }
  const columns: Column<Change>[] = [
    { title: 'Change', cell: ({ label }) => label },
    ...FORMATS.map((title, format) => ({ title, cell: (row: Change) => cellOf(row, format) })),
  ]
  const isEmpty = current === '' && Object.keys(results).length === 0
  return (
    <>
      <h3 data-picture-absence={isEmpty ? NOTHING_TO_DRAW : undefined}>Which change breaks which format?</h3>
      <p className="dim">
        The share of writes that succeed while five servers are upgraded, one every 10 s. There are no faults, so a
        misread commit index does not show here.
      </p>
      <DataTable dense {...{ columns, rows }} rowKey={({ label }) => label} />
    </>
  )
}

const Share = ({ led, written }: UpgradeResult) => (
  <span data-bad={written < HARMLESS || undefined} title={`A leader for ${led}% of the time`}>
    {written < HARMLESS && '✕ '}
    {written}%
  </span>
)
