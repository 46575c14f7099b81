import {
  acts,
  chosenClient,
  cutOff,
  linksBetween,
  repairs,
  type SuggestionContext,
  type Suggestions,
} from '../../../../kit/index.ts'
import { FEW, type GossipConfig } from '../../protocol/config.ts'
import { valueProblem } from '../../protocol/stamps.ts'
import { joining } from '../../view-model/add-server.ts'
import { askedBy, CLIENTS, reads, whySilent, writes, nextRumour } from '../../view-model/clients.ts'
import type { GossipView, Inquiry } from '../../view-model/view-types.ts'
import { followedIn } from '../../view-model/subject.ts'
import { isFalseDeath } from '../../view-model/words.ts'
import { lastAction } from './facts.ts'

/** The way out of a stuck system, or else the next step of the tour: write, cut, write, read, heal, crash. */
export function suggest(view: GossipView, context: SuggestionContext, isStuck: boolean): Suggestions {
  const { world } = context
  if (view.heartbeats !== null) return [...repairs(world), { control: 'crash' }]
  const inquiry = followedIn(view)
  return [
    ...(isNewCut(view, context) ? acrossCut(view, context) : []),
    ...(isStuck ? waysOut(view, context) : []),
    ...joinBeyondCut(view, context),
    ...(view.sides.length > 0 ? acrossCut(view, context) : []),
    ...(inquiry === null ? [] : afterDetection(inquiry, context)),
    ...(world.cuts.length > 0 ? repairs(world) : []),
    ...(view.servers.length <= FEW ? faultsOfFew(view, context) : amongMany(view, context)),
    ...repairs(world).slice(0, 2),
  ]
}

/** After the first join during a cut: the same on another side. */
function joinBeyondCut(view: GossipView, { inputs, done }: SuggestionContext): Suggestions {
  const { newcomer, sides } = view
  const other = newcomer && sides.find(({ ids }) => !ids.includes(newcomer.id))?.ids.at(-1)
  if (!other || done.some((one) => one.type === 'join' && one.sideOf)) return []
  const { command, ...rest } = joining(view, inputs, other)
  return [{ label: `Add one on ${other}’s side`, commands: [command], ...rest }]
}

/** A cut is worth one write and one read before it is healed. */
const isNewCut = ({ sides, servers, newcomer }: GossipView, { done }: SuggestionContext): boolean =>
  newcomer === null && sides.length > 0 && servers.length > FEW && done.slice(-2).some(({ type }) => type === 'cut')

function waysOut(view: GossipView, context: SuggestionContext): Suggestions {
  const { servers, split } = view
  const { world } = context
  const seed = servers.find(({ id, status }) => status === 'down' && view.newcomer?.seeds.includes(id))
  if (seed && view.newcomer?.listed === null) return repairs(world, [seed.id]).slice(0, 2)
  const paused = servers.filter(({ status }) => status === 'paused' || status === 'stalled').map(({ id }) => id)
  if (world.cuts.length > 0 || paused.length > 0) return repairs(world, paused).slice(0, 2)
  if (servers.every(({ status }) => status === 'down')) return repairs(world).slice(0, 2)
  const [teller, missed] = [true, false].map((knows) =>
    servers.find((one) => one.status === 'up' && one.knows === knows),
  )
  const enable = { type: 'configure', config: { pushPullRumours: true } } as const
  const first = (world.config as GossipConfig).pushPullRumours ? [] : [enable]
  const commands = teller && missed && [...first, ...(acts(missed.id, { type: 'join', via: teller.id }).commands ?? [])]
  return [
    split && { label: 'Join the two sides', ...acts(split[1], { type: 'join', via: split[0] }) },
    commands && { label: `Let ${missed.id} compare notes with ${teller.id}`, commands },
  ]
}

/** A write or a read by each client whose server runs. */
function requestsOf(view: GossipView, { inputs }: SuggestionContext) {
  const typed = inputs['value']?.trim() ?? ''
  const value = valueProblem(typed) === null && typed !== view.rumours[0]?.text ? typed : nextRumour(view)
  return CLIENTS.flatMap(({ id, name }) => {
    const server = askedBy(id, view.servers, inputs)
    const chosen = { inputs: { client: id } }
    const write = { label: `Let ${name} write`, ...chosen, ...writes(id, server.id, value) }
    const read = { label: `Let ${name} read`, ...chosen, ...reads(id, server.id) }
    return whySilent(server) === null ? { id, server, write, read } : []
  })
}

function acrossCut(view: GossipView, context: SuggestionContext): Suggestions {
  const clients = requestsOf(view, context)
  const isDivided = view.rumours.length > 0 && view.servers.some(({ status, knows }) => status === 'up' && !knows)
  if (!isDivided) return [clients.at(-1)?.write]
  const { rumours, sides } = view
  const isBehind = (id: string) => !sides.some(({ ids }) => ids.includes(id) && ids.includes(rumours[0]?.origin ?? ''))
  return [lastAction(context)?.type !== 'read' && clients.find(({ server }) => isBehind(server.id))?.read]
}

function amongMany(view: GossipView, context: SuggestionContext): Suggestions {
  const { servers, rumours, outlook } = view
  const { world, done, inputs, last } = context
  const clients = requestsOf(view, context)
  const writer = clients.find(({ id }) => id === chosenClient(inputs, CLIENTS)?.id) ?? clients[0]
  const hasDone = (type: string) => done.some((one) => one.type === type)
  // Halves of a crowd have too many links between them.
  const side = servers.slice(0, servers.length > 200 ? 5 : servers.length >> 1).map(({ id }) => id)
  const cut =
    world.cuts.length === 0 &&
    cutOff(side, world, side.length > 5 ? 'Cut it in halves' : `Cut ${side.length} servers off`)
  return [
    (rumours.length === 0 || last?.type === 'configure' || last?.type === 'network') && writer?.write,
    outlook !== null && lastAction(context)?.type !== 'read' && clients.find(({ server }) => !server.knows)?.read,
    !hasDone('cut') && cut,
    !hasDone('crash') && { control: 'crash' },
    lastAction(context)?.type !== 'write' && writer?.write,
    !hasDone('join') && { control: 'add-server' },
    world.network.loss === 0
      ? { control: 'loss=50', label: 'Lose half of the messages' }
      : { control: 'loss=0', label: 'Stop the loss' },
  ]
}

function afterDetection(inquiry: Inquiry, { world }: SuggestionContext): Suggestions {
  const { target, truth, step } = inquiry
  const isWrong = isFalseDeath(inquiry) || step === 'suspected'
  return [
    ['crashed', 'paused', 'stalled'].includes(truth) && repairs(world, [target])[0],
    world.cuts.length > 0 && repairs(world)[0],
    isWrong && world.network.loss > 0 && { control: 'loss=0', label: 'Stop the loss' },
  ]
}

function faultsOfFew({ servers }: GossipView, { world, done }: SuggestionContext): Suggestions {
  if (servers.length === 1) return [{ control: 'add-server' }]
  const first = servers[0]?.id ?? ''
  const opposite = servers[servers.length >> 1]?.id ?? ''
  const links = linksBetween([first], [opposite], world)
  const isWhole = world.cuts.length === 0 && servers.every(({ status }) => status === 'up')
  const half = servers.slice(0, servers.length >> 1).map(({ id }) => id)
  const isSplitNew = done.length > 0 && done.every((one) => one.type !== 'cut' || one.links.length <= 2)
  return [
    isWhole && isSplitNew && half.length > 1 && cutOff(half, world, 'Split the cluster in two'),
    isWhole && { control: 'crash' },
    isWhole && { control: 'pause' },
    world.cuts.length === 0 &&
      servers.every(({ id, status }) => status === 'up' || (id !== first && id !== opposite)) && {
        label: `Cut the link ${first}–${opposite}`,
        commands: [{ type: 'cut', links }],
      },
    { control: 'write', label: 'Write some news' },
  ]
}
