import { plural } from '../../../../kit/index.ts'
import { type Column, DataTable, type LabProps, Section } from '../../../../ui/index.ts'
import type { KeyView, RingLabView } from '../../view-model/view-types.ts'
import { actionOf } from '../../view-model/focus.ts'
import { choose, hover, useFollowed } from '../selection.ts'
import { CopyBadge } from './CopyBadge.tsx'
import { VersionGraph } from './VersionGraph.tsx'

/** Lists all keys with each owner's copy, and highlights disagreements. */
export function Keys(props: LabProps<RingLabView>) {
  const { view, setWindow } = props
  const picked = useFollowed(props)
  const entry = view.keys.find(({ key }) => key === picked)
  return (
    <>
      <Table view={view} picked={picked} setWindow={setWindow} />
      {entry === undefined ? (
        view.keyCount > 0 && (
          <p className="section dim">Pick a key, here or on the circle, to see its versions and their vectors.</p>
        )
      ) : (
        <VersionGraph view={view} entry={entry} />
      )}
    </>
  )
}

function Table(props: Pick<LabProps<RingLabView>, 'view' | 'setWindow'> & { picked: string | null }) {
  const { view, picked, setWindow } = props
  const columns: Column<KeyView>[] = [
    { title: 'Key', cell: ({ key }) => <KeyButton name={key} picked={key === picked} action={actionOf(view)} /> },
    { title: 'Owners, in the order of the preference list', cell: (entry) => <Copies view={view} entry={entry} /> },
  ]
  return (
    <Section title={`${plural(view.keyCount, 'key')}, ${standingOfAll(view)}`}>
      {view.keyCount === 0 ? (
        <p className="dim">Nothing is stored yet. Write a key, or switch the workload on.</p>
      ) : (
        <DataTable
          columns={columns}
          rows={view.keys}
          rowKey={({ key }) => key}
          rowMarks={({ key }) => ({ 'data-selected': key === picked || undefined })}
        />
      )}
      {view.keyCount > view.keys.length && <Window view={view} setWindow={setWindow} />}
    </Section>
  )
}

function standingOfAll({ disputed, stranded }: RingLabView): string {
  if (disputed > 0) return `${disputed} in dispute`
  return stranded > 0 ? `${stranded} not with ${stranded === 1 ? 'its' : 'their'} owner` : 'all agree'
}

function KeyButton({ name, picked, action }: { name: string; picked: boolean; action: string }) {
  return (
    <button
      type="button"
      className="button small quiet mono"
      aria-pressed={picked}
      onClick={() => choose(picked ? undefined : name, action)}
      onFocus={() => hover(name)}
      onBlur={() => hover(null)}
      onPointerEnter={() => hover(name)}
      onPointerLeave={() => hover(null)}
    >
      {name}
    </button>
  )
}

function Copies({ view, entry }: { view: RingLabView; entry: KeyView }) {
  const owners = [...new Set(entry.owners)].map((server) => ({ server, hintFor: null }))
  return [...owners, ...entry.copies.filter(({ hintFor }) => hintFor !== null)].map(({ server, hintFor }) => (
    <CopyBadge key={`${server} ${hintFor}`} {...{ view, entry, server, hintFor }} />
  ))
}

function Window({ view, setWindow }: Pick<LabProps<RingLabView>, 'view' | 'setWindow'>) {
  const last = view.keyCount - view.keys.length
  return (
    <p className="row ring-line-up">
      <input
        type="range"
        className="slider"
        aria-label="First key on screen"
        min={0}
        max={last}
        value={view.firstKey}
        onChange={(event) => setWindow({ firstKey: Number(event.target.value) })}
      />
      <span className="dim">
        {view.firstKey + 1} to {view.firstKey + view.keys.length} of {view.keyCount}
      </span>
    </p>
  )
}
