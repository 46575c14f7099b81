import { plural, who } from '../../../../kit/index.ts'
import { DataTable, type LabProps } from '../../../../ui/index.ts'
import type { KeyView, RingLabView } from '../../view-model/view-types.ts'
import { actionOf } from '../../view-model/focus.ts'
import { choose, hover, useFollowed } from '../selection.ts'
import { copyOf, STANDING_WORDS, standingOf, valuesText } from '../../view-model/standing.ts'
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
  return (
    <section className="section">
      <div className="ring-head-line">
        <h3 className="section-title">Keys and their replicas</h3>
        <span className="dim">
          {plural(view.keyCount, 'key')}, {standingOfAll(view)}
        </span>
      </div>
      {view.keyCount === 0 ? (
        <p className="dim">Nothing is stored yet. Write a key, or switch the workload on.</p>
      ) : (
        <DataTable
          className="ring-keys"
          columns={[
            {
              title: 'Key',
              cell: ({ key }) => <KeyButton name={key} picked={key === picked} action={actionOf(view)} />,
            },
            {
              title: 'Owners, in the order of the preference list',
              cell: (entry) => <Copies view={view} entry={entry} />,
            },
          ]}
          rows={view.keys}
          rowKey={({ key }) => key}
          rowMarks={({ key, agreed }) => ({
            'data-disputed': !agreed || undefined,
            'data-selected': key === picked || undefined,
          })}
        />
      )}
      {view.keyCount > view.keys.length && <Window view={view} setWindow={setWindow} />}
    </section>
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
      className="ring-key-button mono"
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
  const hints = entry.copies.filter(({ hintFor }) => hintFor !== null)
  return (
    <>
      {entry.owners.map((id, i) => (
        <Copy key={`${id} ${i.toString()}`} view={view} entry={entry} id={id} />
      ))}
      {hints.map(({ server, hintFor, versions }) => (
        <span key={`${server} ${hintFor ?? ''}`} className="ring-copy" data-standing="hint">
          <b>{who(server)}</b> {valuesText(versions)} <i>for {hintFor && who(hintFor)}</i>
        </span>
      ))}
    </>
  )
}

function Copy({ view, entry, id }: { view: RingLabView; entry: KeyView; id: string }) {
  const standing = standingOf(entry, id, view)
  const versions = copyOf(entry, id)
  const down = view.servers.find((server) => server.id === id)?.status === 'down'
  return (
    <span
      className="ring-copy"
      data-standing={standing}
      data-siblings={(versions?.siblings.length ?? 0) > 1 || undefined}
      data-down={down || undefined}
    >
      <b>{who(id)}</b> {valuesText(versions)} {standing !== 'current' && <i>{STANDING_WORDS[standing]}</i>}
      {down && <i> down</i>}
    </span>
  )
}

function Window({ view, setWindow }: Pick<LabProps<RingLabView>, 'view' | 'setWindow'>) {
  const last = view.keyCount - view.keys.length
  return (
    <p className="ring-window">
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
