import { type ReactNode, useEffect, useId, useState } from 'react'
import { configWarnings, hasMistake, withMistake } from '../../../features/definition/config.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import type { Mistake } from '../../../features/definition/parts/setting.ts'
import { setupNow } from '../../../features/controls/new-run.ts'
import { serverCount } from '../../../features/definition/setup.ts'
import { Icon } from '../../../ui/icons.tsx'
import { actions } from '../../core/actions.ts'
import type { Change } from './settings-field.ts'
import { fieldsOf } from './settings.ts'
import { useStore } from '../../core/store.ts'
import { useStarts } from '../start/use-starts.ts'
import { Drawer } from '../../frame/controls/Drawer.tsx'
import { Presets } from './Presets.tsx'
import { SettingsAtOnce } from './SettingsAtOnce.tsx'
import { SettingRow } from './SettingsRow.tsx'
import { WorkloadSection } from './WorkloadSection.tsx'
import { Switch } from '../../../ui/controls/Switch.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { type Shown, useShownSlowly } from '../../frame/controls/use-shown.ts'
import { useAsk } from '../../core/pages/open-ask.ts'
import { Button, PrimaryButton } from '../../../ui/controls/buttons.tsx'
import '../../frame/settings/settings.css'

/** All settings, in a drawer beside the running stage. */
export function SettingsDialog() {
  const shown = useShownSlowly()
  return <Drawer title="Settings">{shown !== null && <Settings key={shown.lab.engine.id} shown={shown} />}</Drawer>
}

/** Pending changes that need a fresh run, each with its value and its setup update. */
type Waiting = Record<string, { value: unknown; setup: Extract<Change, { setup: unknown }>['setup'] }>

function Settings({ shown }: { shown: Shown }) {
  const { engine } = shown.lab
  const { world } = shown.frame
  const [waiting, setWaiting] = useState<Waiting>({})
  const seed = useStore((s) => s.run?.setup.seed ?? 0)
  const wanted = useWantedSetting()
  const servers = serverCount(world.processes)
  const { main, rest } = fieldsOf(engine, world, { servers, seed })

  const onChange = (id: string, value: unknown, change: Change) => {
    if ('command' in change) actions.dispatch(change.command)
    else setWaiting((now) => ({ ...now, [id]: { value, setup: change.setup } }))
  }
  const rows = (fields: typeof main) =>
    fields.map((field) => (
      <SettingRow key={field.id} field={field} waiting={waiting[field.id]?.value} onChange={onChange} />
    ))
  const startAfresh = () => {
    const { run } = useStore.getState()
    if (run === null) return
    actions.startAfresh(
      Object.values(waiting).reduce((setup, { setup: by }) => by(setup), setupNow(engine, run.setup, world)),
    )
    setWaiting({})
  }
  return (
    <>
      <div className="settings-scroll scroller">
        <Starts />
        <Presets lab={engine} world={world} />
        <section className="settings-group" aria-label="At hand">
          {rows(main)}
        </section>
        <SettingsAtOnce shown={shown} />
        {shown.lab.view.page?.without?.includes('workload') !== true && <WorkloadSection shown={shown} />}
        <Disclosure title="All settings" opens={wanted !== null && main.every(({ id }) => id !== wanted)}>
          {rest.map(({ id, title, fields }) => (
            <section key={id} className="settings-group" aria-labelledby={`settings-${id}`}>
              <h3 id={`settings-${id}`}>{title}</h3>
              {rows(fields)}
            </section>
          ))}
        </Disclosure>
        {engine.mistakes.length > 0 && <Mistakes shown={shown} />}
      </div>
      <div className="settings-warnings" role="status">
        {configWarnings(engine, world.config, 'label').map((text) => (
          <p key={text}>{text}.</p>
        ))}
      </div>
      <Footer waiting={Object.keys(waiting).length} onStart={startAfresh} onForget={() => setWaiting({})} />
    </>
  )
}

function Starts() {
  return (
    <div className="settings-starts">
      {useStarts().map(({ label, icon, start }) => (
        <Tool key={label} onClick={start}>
          <Icon name={icon} size={14} />
          {label}
        </Tool>
      ))}
    </div>
  )
}

/** Moves to the setting that a search has found, once the drawer has opened and taken the focus. */
function useWantedSetting(): string | null {
  const wanted = useAsk((s) => s.setting)
  useEffect(() => {
    if (wanted === null) return
    const frame = requestAnimationFrame(() => {
      const row = document.querySelector(`.drawer [data-setting="${wanted}"]`)
      row?.scrollIntoView({ block: 'center' })
      row?.querySelector<HTMLElement>('input, select, button')?.focus()
      useAsk.setState({ setting: null })
    })
    return () => cancelAnimationFrame(frame)
  }, [wanted])
  return wanted
}

function Footer({ waiting, onStart, onForget }: { waiting: number; onStart(): void; onForget(): void }) {
  const done = useStore((s) => s.run?.commands.some((command) => command.scripted !== true) ?? false)
  if (waiting > 0) {
    return (
      <footer>
        <span role="status">{waiting === 1 ? '1 change waits' : `${waiting} changes wait`} for a fresh run.</span>
        <Button onClick={onForget}>Forget</Button>
        <PrimaryButton onClick={onStart}>Start afresh with these</PrimaryButton>
      </footer>
    )
  }
  return (
    <footer>
      <span className="dim">Changes take effect at the current moment.</span>
      <Tool disabled={done ? null : 'nothing was done yet'} title="Take back the last command" onClick={actions.undo}>
        <Icon name="undo" size={14} />
        Undo
      </Tool>
    </footer>
  )
}

/** Switches for deliberate protocol bugs, all off by default. */
function Mistakes({ shown }: { shown: Shown }) {
  const { engine } = shown.lab
  const { config } = shown.frame.world
  const mistakes: readonly Mistake<LabTypes>[] = engine.mistakes
  const on = mistakes.filter((mistake) => hasMistake(engine, config, mistake)).length
  return (
    <Disclosure title="Break the protocol" badge={on > 0 && <span className="badge bad">{on} on</span>} begins={on > 0}>
      <p className="settings-lead dim">Each switch adds a bug and names the check that catches it.</p>
      {mistakes.map((mistake) => (
        <MistakeRow
          key={mistake.name}
          mistake={mistake}
          on={hasMistake(engine, config, mistake)}
          onSwitch={(to) => actions.dispatch({ type: 'configure', config: withMistake(engine, config, mistake, to) })}
        />
      ))}
    </Disclosure>
  )
}

function MistakeRow(props: { mistake: Mistake<LabTypes>; on: boolean; onSwitch(on: boolean): void }) {
  const { mistake, on, onSwitch } = props
  const says = useId()
  return (
    <div className="setting">
      <label className="setting-head">
        <span className="setting-label">{mistake.label}</span>
        <Switch bad on={on} describedBy={says} onSwitch={onSwitch} />
      </label>
      <p id={says} className="setting-says">
        {mistake.breaks}{' '}
        <span>
          Caught by {mistake.caughtBy} · {mistake.source}
        </span>
      </p>
    </div>
  )
}

type DisclosureProps = { title: string; badge?: ReactNode; begins?: boolean; opens?: boolean; children: ReactNode }

function Disclosure({ title, badge, begins = false, opens = false, children }: DisclosureProps) {
  const [open, setOpen] = useState(begins)
  if (opens && !open) setOpen(true)
  const body = useId()
  return (
    <section className="settings-more">
      <h3>
        <button
          type="button"
          className="row-button"
          aria-expanded={open}
          aria-controls={body}
          onClick={() => setOpen(!open)}
        >
          <Icon name="chevronRight" size={14} />
          {title}
          {badge}
        </button>
      </h3>
      <div id={body} hidden={!open}>
        {open && children}
      </div>
    </section>
  )
}
