import { use } from 'react'
import { who } from '../../../base/names.ts'
import { among, sidesOf } from '../../../base/sides.ts'
import type { WorldView } from '../../../features/narration/world-view.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { useForbidden } from '../../forbidden.ts'
import { clamp, type Point } from '../geometry.ts'
import { Mark } from '../Mark.tsx'
import { memoByValue } from '../memo-by-value.ts'
import { useScene } from '../scene/scene-context.ts'
import { Label } from '../text/Label.tsx'
import { textWidth } from '../text/measure.ts'
import { Tag, tagWidth } from '../text/Tag.tsx'
import { arm, useArmed, VerbsContext } from '../verbs/armed.ts'
import { Disc } from '../verbs/Power.tsx'
import { SideSign } from '../verbs/Sides.tsx'
import type { SiteLayout } from './layout.ts'
import { cableState, hasExampleTrips, isDark, roundTripText, type SiteCommands, siteTitles } from './site-state.ts'

interface Props {
  world: WorldView
  layout: SiteLayout
}

/** Each site's name and power button. */
export function SiteSigns({ world, layout: { islands, detail }, commands }: Props & { commands: SiteCommands }) {
  const hasButtons = useIsOffered('crash')
  return islands.map(({ site, land, servers }) => {
    const [name = '', isDown] = [world.sites?.[site]?.name, isDark(world, site)]
    const title = siteTitles(world)[site] ?? name
    const half = textWidth(title, detail.title, 700) / 2
    // Saved pictures have no buttons, so the name leaves the middle only if its button needs the room.
    const aside = hasButtons ? clamp(half + 56 - land.width / 2, 0, 16) : 0
    const x = land.x + land.width / 2 + aside
    const y = land.y + land.height - detail.sign / 2 - 1
    const label = `${name}${isDown ? ', down' : ''}: ${servers.map(({ id }) => who(id)).join(', ') || 'no servers'}`
    return (
      <g key={site} data-site={name} data-is={isDown ? 'down' : 'up'}>
        <g role="img" aria-label={label}>
          <Label text={title} {...{ x, y }} size={detail.title} weight={700} className="site-name" />
        </g>
        {hasButtons && servers.length > 0 && (
          <Button
            type={isDown ? 'restart' : 'crash'}
            label={`${isDown ? 'Restart' : 'Crash'} ${name}`}
            at={{ x: x - half - 19, y }}
            commands={(isDown ? commands.restartSite : commands.crashSite)(world, site)}
          />
        )}
      </g>
    )
  })
}

const cableName = ({ sites = [] }: WorldView, a: number, b: number) =>
  `cable between ${sites[Math.min(a, b)]?.name} and ${sites[Math.max(a, b)]?.name}`

/** Each cable's round trip. A label may have to stand on its cable, so this layer lies over the messages. */
export function CableLabels({ world, layout, hasTimes }: Props & { hasTimes: boolean }) {
  const { width, height, narrow } = useScene().room
  const size = narrow ? 13 : 14
  return (
    <svg className="site-labels drawing" {...{ width, height }} role="group" aria-label="Cables">
      {layout.cables.map(({ a, b, label }) => {
        const state = cableState(world, a, b)
        const time = roundTripText(world, a, b)
        return (
          <g
            key={`${a} ${b}`}
            role="img"
            aria-label={`The ${cableName(world, a, b)}: ${state}${time && `, round trip ${time}`}`}
            data-cable={`${Math.min(a, b)} ${Math.max(a, b)}`}
            data-is={state}
            data-stage-part="distances"
          >
            {state === 'cut' ? (
              <Tag {...label} text="cut" size={size} color="var(--fault)" />
            ) : (
              hasTimes &&
              time && <Tag {...label} text={time} size={size} color="var(--site-cable)" ink="var(--ink)" hollow />
            )}
          </g>
        )
      })}
    </svg>
  )
}

export function CableScissors({ world, layout, commands }: Props & { commands: SiteCommands }) {
  if (!useIsOffered('cut')) return null
  return layout.cables.map(({ a, b, scissors }) => {
    const cable = cableName(world, a, b)
    const isCut = cableState(world, a, b) === 'cut'
    const links = commands.cableLinks(world, Math.min(a, b), Math.max(a, b))
    return (
      <Button
        key={cable}
        type={isCut ? 'mend' : 'cut'}
        label={`${isCut ? 'Heal' : 'Cut'} the ${cable}`}
        at={scissors}
        commands={[isCut ? { type: 'mend', links: among(links, world.cuts) } : { type: 'cut', links }]}
      />
    )
  })
}

function useIsOffered(verb: 'crash' | 'cut'): boolean {
  const verbs = use(VerbsContext)
  const armed = useArmed()
  return verbs !== null && (verbs[verb] || armed === verb)
}

interface ButtonProps {
  type: 'crash' | 'restart' | 'cut' | 'mend'
  label: string
  at: Point
  commands: readonly Command<LabTypes>[]
}

/** One element causes a fault and ends it, so that it keeps the focus. */
const Button = memoByValue(function Button({ type, label, at, commands: [first, ...others] }: ButtonProps) {
  const { dispatch } = useScene()
  if (useForbidden(type === 'mend' ? undefined : type) !== null || first === undefined) return null
  const isRepair = type === 'restart' || type === 'mend'
  return (
    <Mark
      id={label}
      {...{ label, at }}
      className={type === 'cut' ? 'verb scissors' : 'verb'}
      data={{ 'data-shown': true, 'data-picture': 'none', 'data-is': isRepair ? 'down' : undefined }}
      blurs
      onPress={() => {
        arm(null)
        dispatch(first, others)
      }}
    >
      <title>{label}</title>
      <Disc icon={type === 'cut' ? 'scissors' : type === 'mend' ? 'undo' : 'power'} />
    </Mark>
  )
})

/** A letter for each server's side, where a cut does not follow the cables. */
export function SideLetters({ world, layout }: Props) {
  const sides = sidesOf(world)
  if (sides.length < 2) return null
  return layout.islands
    .flatMap(({ servers }) => servers)
    .map(({ id, x, y, width }) => {
      const side = sides.findIndex((ids) => ids.includes(id))
      return <SideSign key={id} side={side} of={who(id)} x={x + width * 0.56} y={y - width * 0.16} />
    })
}

/** What the times mean, and why requests are stuck. `taken` is the width of the controls at the line's end. */
export function Foot(props: Props & { hasTimes: boolean; stuck: readonly string[] | null; taken: number }) {
  const { world, layout, hasTimes, stuck, taken } = props
  const { foot } = layout
  const key = `Times are ${hasExampleTrips(world) ? 'example ' : ''}round trips`
  const y = foot.y + foot.height / 2
  const room = foot.width - taken
  const keyWidth = textWidth(key, 14, 400) + 16
  const signWidth = stuck ? Math.min(room, tagWidth(stuck[0] ?? '', 17)) : 0
  const hasKey = hasTimes && (stuck === null || keyWidth + signWidth <= room)
  const x = foot.x + Math.max(hasKey ? keyWidth : 0, Math.min((foot.width - signWidth) / 2, room - signWidth))
  return (
    <>
      {hasKey && <Label text={key} x={foot.x + 6} y={y} anchor="start" size={14} width={room} />}
      {stuck && (
        <g data-stage-part="needs">
          <Tag text={stuck} {...{ x, y }} anchor="start" size={17} width={room} color="var(--notice)" hollow />
        </g>
      )}
    </>
  )
}
