import { Fragment, useLayoutEffect, useRef, useState } from 'react'
import { who } from '../../../base/names.ts'
import { processCommands } from '../../../contract/controls/process-commands.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import { Menu, MenuItem } from '../../../ui/controls/Menu.tsx'
import { setInputs, useInputs } from '../../../ui/controls/row/inputs.ts'
import { whyForbidden } from '../../../ui/forbidden.ts'
import type { Action } from '../../../ui/lab-view.ts'
import { useLate } from '../../../ui/later.ts'
import { focusServer } from '../../../ui/stage/verbs/focus-server.ts'
import { actions } from '../../core/actions.ts'
import { askWhy } from '../../core/answers/ask.ts'
import { canOpen } from '../../core/chosen-server.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { type Shown, useShown } from '../controls/use-shown.ts'
import { useOffers } from './use-offers.ts'
import './server-menu.css'

/** The menu of a process: the lab's main action, crash, cut off, pause, look inside, and the rest under *More*. */
export function ServerMenu() {
  const menu = useStore((s) => s.menu)
  const shown = useShown()
  if (menu === null || shown === null) return null
  if (!shown.frame.world.processes.some((process) => process.id === menu.process)) return null
  return <MenuOf key={menu.process} menu={menu} shown={shown} />
}

interface MenuProps {
  menu: NonNullable<PageState['menu']>
  shown: Shown
}

/** A task or a challenge may name one of the lab's own actions, so there they are in plain view. */
const isGuided = ({ scenario, step }: PageState): boolean =>
  scenario !== null && (scenario.challenge !== null || scenario.steps[step]?.task !== undefined)

const loadFurther = async () => (await import('./further-items.ts')).furtherItems

function MenuOf({ menu, shown: { lab, frame } }: MenuProps) {
  const id = menu.process
  const { view, world } = frame
  const offers = useOffers(lab.view)
  const own = offers(view, id, world, useInputs())
  const others = own.map((group) => group.filter(({ primary }) => !primary))
  const place = useRef<HTMLElement>(null)
  const [showsAll, showAll] = useState(false)
  const further = useLate(loadFurther, showsAll)
  const showsOwn = useStore(isGuided) && further === null
  const mayOpen = useStore((s) => canOpen(s, id))
  const { power, cutOff, pause, reconnect } = processCommands(world, id)
  const mayCut = lab.view.page?.without?.includes('partitions') !== true
  // The menu's size is known only after layout.
  useLayoutEffect(() => keepInside(place.current as HTMLElement, menu))
  const why = (
    <MenuItem shortcut="Y" onChoose={() => askWhy({ type: 'process', process: id })}>
      Why?
    </MenuItem>
  )
  const items = (group: readonly Action[]) => group.map((one) => <Item key={one.id} action={one} process={id} />)
  const lined = (group: readonly Action[]) =>
    group.length > 0 && (
      <Fragment key={group[0]?.id}>
        <hr className="menu-line" />
        {items(group)}
      </Fragment>
    )
  return (
    <section ref={place} className="server-menu" aria-label={id}>
      <Menu label={`What to do with ${id}`} onClose={(how) => (how === 'left' ? actions.closeMenu() : close(id, true))}>
        <div className="menu-title" role="presentation">
          <strong title={id}>{who(id)}</strong> {afterName(lab.view.describe(view, world, id), id)}
        </div>
        {items(own.flat().filter(({ primary }) => primary))}
        {items(mayCut ? [power, cutOff, pause] : [power, pause])}
        {mayOpen ? <MenuItem onChoose={(byKey) => lookInside(id, byKey)}>Look inside</MenuItem> : why}
        {showsOwn && others.map(lined)}
        {further ? (
          <div ref={focusFirst} role="group" aria-label="More">
            {mayOpen && why}
            {items(reconnect)}
            {[...others, further(frame, id)].map(lined)}
          </div>
        ) : (
          <MenuItem onChoose={() => showAll(true)}>More …</MenuItem>
        )}
      </Menu>
    </section>
  )
}

const focusFirst = (group: HTMLElement | null) => group?.querySelector('button')?.focus()

function Item({ action, process }: { action: Action & { shortcut?: string }; process: ProcessId }) {
  const { command, also = [], inputs = {}, disabled, shortcut, label, on } = action
  const forbidden = [command, ...also].map(whyForbidden).find(Boolean)
  const choose = (byKey: boolean) => {
    setInputs(inputs)
    if (!action.asksFirst) actions.dispatchAll([command, ...also])
    close(process, byKey && !action.asksFirst)
  }
  return (
    <MenuItem disabled={forbidden ?? disabled} shortcut={shortcut} on={on} onChoose={choose}>
      {label}
    </MenuItem>
  )
}

function close(id: ProcessId, byKey: boolean): void {
  actions.closeMenu()
  focusServer(id, byKey)
}

function lookInside(id: ProcessId, byKey: boolean): void {
  actions.endWelcome()
  if (useStore.getState().dialog === 'why') actions.openDialog(null)
  actions.openServer(id)
  close(id, byKey)
}

/** Beside the mark, but never beyond the edge of the page. */
function keepInside(place: HTMLElement, { x, y }: { x: number; y: number }): void {
  const gap = 8
  const { width, height } = place.getBoundingClientRect()
  place.style.left = `${Math.max(gap, Math.min(x, innerWidth - width - gap))}px`
  place.style.top = `${Math.max(gap, Math.min(y, innerHeight - height - gap))}px`
}

/** Strips the leading name from `n3, leader of term 4`, because it is shown separately. */
const afterName = (description: string, id: ProcessId): string =>
  `${description}, `.startsWith(`${id}, `) ? description.slice(id.length + 2) : description
