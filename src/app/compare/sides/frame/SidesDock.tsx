import { useMemo } from 'react'
import type { Pair } from '../../../../files/comparison/comparison.ts'
import { sidesControls } from '../../../../files/comparison/sides-controls.ts'
import type { Pressable } from '../../../../features/controls/find-control.ts'
import { Tool } from '../../../../ui/Tool.tsx'
import { DockControls } from '../../../frame/dock/DockControls.tsx'
import { DockView } from '../../../frame/dock/DockView.tsx'
import { linearScale, useStoryScale } from '../../../frame/dock/scale.ts'
import { type ScrubberMark, ScrubberView } from '../../../frame/dock/ScrubberView.tsx'
import { SpeedButton } from '../../../frame/dock/SpeedButton.tsx'
import { useStore } from '../../../core/store.ts'
import { currencyOf, plainRequest } from '../answers.ts'
import { freeClient } from '../requests.ts'
import { askBoth, cutBoth, healBoth, nextValue } from '../sides-actions.ts'
import { playSides, seekSides, sidesCursor, undoBoth } from '../sides-controller.ts'
import { type SideShown, useSides } from '../sides-state.ts'
import type { Situation } from '../use-situation.ts'
import { playAt } from '../../../core/time/playback.ts'
import { TalkButtons } from '../../../frame/dock/QrButton.tsx'

interface Props {
  sides: Pair<SideShown>
  situation: Situation
}

/** Every action goes to both clusters at the same instant. */
export function SidesDock({ sides, situation }: Props) {
  const playing = useSides((s) => s.playing)
  const until = useSides((s) => s.until)
  const done = useSides((s) => s.done)
  const speed = useStore((s) => s.speed)
  const presenting = useStore((s) => s.presenting !== null)
  const tools = useSides((s) => s.plan?.challenge?.tools)
  const [{ operations, lab, run }] = sides
  const marks = useMemo((): ScrubberMark[] => {
    const asked = operations.map(({ call, what }) => ({
      at: call,
      tone: 'user' as const,
      text: plainRequest(lab.engine, what),
    }))
    const faults = run.commands.flatMap(({ at, command: { type } }): ScrubberMark[] =>
      type === 'cut'
        ? [{ at, tone: 'bad', text: 'The network is cut' }]
        : type === 'mend'
          ? [{ at, tone: 'good', text: 'The network is healed' }]
          : [],
    )
    return [...new Map([...asked, ...faults].map((mark) => [mark.at, mark])).values()].toSorted((a, b) => a.at - b.at)
  }, [operations, lab, run])
  const linear = useMemo(() => linearScale(until), [until])
  const scale = useStoryScale() ?? linear
  const mayAsk =
    sides.every((side) => side.lab.engine.verbs.some(({ name }) => name === 'write')) &&
    (tools === undefined || tools.ask !== undefined)
  const value = mayAsk ? nextValue() : null
  const currency = currencyOf(situation.key)
  const controls = sidesControls({ ...situation, value, currency, isCut: situation.network !== 'whole' })
  const actions = <DockControls controls={controls} onPress={(control) => press(sides, situation, control)} mayBegin />
  return (
    <DockView actions={actions} playing={playing} onToggle={() => playSides(!playing)}>
      <ScrubberView cursor={sidesCursor} end={until} scale={scale} marks={marks} onSeek={seekSides} />
      <SpeedButton speed={speed} onSpeed={(next) => playAt(next)} />
      <Tool
        disabled={done > 0 ? null : 'nothing was done yet'}
        className="button quiet"
        title="Undo your last action in both clusters"
        onClick={undoBoth}
      >
        Undo
      </Tool>
      {presenting && <TalkButtons />}
    </DockView>
  )
}

function press(sides: Pair<SideShown>, { key, via, servers, apart }: Situation, { inputs = {} }: Pressable): void {
  const { pressed, via: server, apart: group } = inputs
  if (server !== undefined) useSides.setState({ via: server })
  else if (group !== undefined) useSides.setState({ apart: group.split(' ') })
  else if (pressed === 'heal') healBoth()
  else if (pressed === 'cut') cutBoth([apart, servers.filter((id) => !apart.includes(id))])
  else {
    const client = freeClient(sides, via, sidesCursor.now())
    if (client === null) useSides.setState({ problem: 'Every client still waits for an answer.' })
    else askBoth(pressed === 'read' ? { read: key } : { write: `${key} = ${nextValue()}` }, via, client)
  }
}
