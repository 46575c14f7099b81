import { type Flying, type JudgedAnswer, type ProcessId, shorten, who } from '../../../kit/index.ts'
import {
  Bubble,
  Card,
  Indoors,
  Label,
  type LabProps,
  linesOf,
  Machine,
  memoByValue,
  Person,
  type Room,
  Scene,
  Server,
  signed,
  type Speech,
  useAnswers,
  useLayout,
  useScene,
  useSpeeches,
  usualSpeech,
  Wire,
} from '../../../ui/index.ts'
import type { MaelstromView, NodeView } from '../view-model/view-types.ts'
import { ageOf, History, Sight } from './History.tsx'
import { layOutAroundStore, layOutStage, type StageLayout } from './layout.ts'
import { Output } from './Output.tsx'
import { Window } from './Window.tsx'

const least = (narrow: boolean) => (narrow ? { width: 340, height: 420 } : { width: 760, height: 310 })
function plainMessage({ type }: Flying) {
  const isOk = type.endsWith('_ok')
  return { text: isOk ? 'ok' : type === 'cas' ? 'update' : shorten(type, 12), hollow: isOk || type === 'error' }
}

/** The selected node, the one that gave the wrong answer, or else the one that was active last. */
export function shownNode({ nodes, blamed }: MaelstromView, selected: ProcessId | null): NodeView | undefined {
  const lastAt = ({ lines }: NodeView): number => lines.at(-1)?.at ?? -1
  const named = (name: ProcessId | null) => nodes.find(({ id }) => id === name)
  return named(selected) ?? named(blamed) ?? nodes.toSorted((a, b) => lastAt(b) - lastAt(a))[0]
}

export function MaelstromStage(props: LabProps<MaelstromView>) {
  const { view, selected, world } = props
  const shown = shownNode(view, selected)
  const wrong = useAnswers().find(({ promise }) => promise === 'broken')
  const clients = world.processes.filter(({ beside }) => beside !== null)
  const own = clients.find(({ id, beside }) => id === selected || beside === selected) ?? clients[0]
  const client = wrong?.client ?? own?.id ?? 'c1'
  // A node's messages matter more than the states, once the node is picked or blamed.
  const states = (selected ?? view.blamed) === null ? view.states : null
  const isBehind = (node: NodeView) => states !== null && (ageOf(node, states) ?? 0) > 0
  const isUneasy = view.nodes.some(isBehind)
  const layout = useLayout(states === null ? layOutStage : layOutAroundStore, client)
  return (
    <Scene
      {...props}
      {...{ layout, least }}
      {...(states !== null && { message: plainMessage })}
      under={(laid, room) => <Backdrop layout={laid} {...{ room, client }} blamed={view.blamed} />}
      label="The nodes, Maelstrom’s services and a client"
      island={() => null}
      mostPills={view.blamed === null ? 8 : 0}
    >
      {(laid) => (
        <>
          {view.nodes.map((node) => (
            <Node
              key={node.id}
              id={node.id}
              size={laid.size}
              isShown={node === shown && states === null}
              isBlamed={node.id === view.blamed}
              isBehind={isBehind(node)}
            />
          ))}
          <Services view={{ ...view, states }} layout={laid} />
          {states !== null && view.nodes.map((node) => <Sight key={node.id} {...{ node, states }} layout={laid} />)}
          <Client id={client} layout={laid} {...{ wrong, isUneasy }} isPlain={states !== null} />
          {shown !== undefined && laid.aside !== null && <Output node={shown} box={laid.aside} />}
        </>
      )}
    </Scene>
  )
}

function Backdrop(props: { layout: StageLayout; room: Room; blamed: ProcessId | null; client: ProcessId }) {
  const { room, blamed, client } = props
  const { floor, pane, size } = props.layout
  return (
    <>
      <Indoors {...room} floor={floor} wall="wall-cool" panels={pane === null ? 0 : size * 0.7} />
      {pane !== null && <Window {...pane} />}
      {blamed !== null && <Wire from={blamed} to={client} color="var(--bad)" />}
    </>
  )
}

type NodeProps = { id: ProcessId; size: number } & Record<'isShown' | 'isBlamed' | 'isBehind', boolean>

const Node = memoByValue(function Node({ id, size, isShown, isBlamed, isBehind }: NodeProps) {
  const status = useScene().stopped.get(id) ?? 'up'
  const [says, color] = isBlamed ? ['gave the wrong answer', 'var(--bad)'] : [status, 'var(--blue)']
  return (
    <Server id={id} label={`${id}, ${says}`} data={{ 'data-blamed': isBlamed || undefined }}>
      {isBlamed && <circle r={size * 0.72} fill="var(--bad-soft)" stroke="var(--bad)" strokeWidth={2.5} />}
      <Machine {...{ size, color }} text={id} face={isBlamed || isBehind ? 'worried' : 'calm'} filled={isShown} />
    </Server>
  )
})

function Services({ view: { services, states }, layout: { service } }: { view: MaelstromView; layout: StageLayout }) {
  return services.map(({ id, requests }) => (
    <Server key={id} id={id} label={`${id}, a service, ${requests} requests`}>
      {states === null ? (
        <>
          <Card x={-service.width / 2} y={-service.height / 2} {...service} rx={10} />
          <Label
            text={id}
            size={17}
            width={service.width - 6}
            {...(requests > 0 ? { weight: 640 } : { color: 'var(--dim)' })}
          />
        </>
      ) : (
        <History states={states} {...service} />
      )}
    </Server>
  ))
}

interface ClientProps {
  id: ProcessId
  layout: StageLayout
  /** The first broken promise, which stays on the stage. */
  wrong: JudgedAnswer | undefined
  /** No messages are listed, so the programs' words are not needed. */
  isPlain: boolean
  /** A node is behind. */
  isUneasy: boolean
}

function plainWords(answer: JudgedAnswer): Partial<Speech> {
  const delta = answer.title === 'add_ok' ? /^add delta: (\S+)$/.exec(answer.note)?.[1] : undefined
  return delta === undefined ? {} : { title: [signed(answer, `Added ${delta}`)], text: [] }
}

/** The programs know the client by its id, so that stands beside its name. */
function Client({ id, layout, wrong, isPlain, isUneasy }: ClientProps) {
  const { speechOf } = useSpeeches({ answer: (answer) => (isPlain ? plainWords(answer) : {}) })
  const speech = wrong ? usualSpeech(wrong) : speechOf({ id })
  const { person: size, lobby } = layout
  const { x = 0, y = 0 } = layout.spots.get(id) ?? {}
  const mood = speech === null ? 'calm' : isUneasy ? 'worried' : speech.mood
  const { title, text } = speech ? linesOf(speech) : {}
  const name = isPlain || who(id) === id ? who(id) : `${who(id)} (${id})`
  const way = layout.narrow ? 1 : -1
  const maxWidth = lobby.width - size * 0.3 - 70
  return (
    <>
      <Server id={id} status="up" label={who(id)}>
        <Person who={who(id)} y={size / 2} {...{ size, mood }} />
        <Label text={name} y={size / 2 + 14} size={size > 100 ? 20 : 15} weight={700} />
      </Server>
      {title && (
        <Bubble
          {...{ maxWidth, color: speech?.color }}
          title={shorten(title, Math.floor(maxWidth / 13))}
          text={text && shorten(text, Math.floor(maxWidth / 2.8))}
          to={{ x: x + way * size * 0.28, y: y - size * 0.26 }}
          side={way > 0 ? 'right' : 'left'}
          size={maxWidth > (isPlain ? 200 : 400) ? 17 : 14}
          within={lobby}
        />
      )}
    </>
  )
}
