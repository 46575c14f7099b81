import type {
  Answer,
  AnyRun,
  Expectation,
  Fired,
  Frame,
  FromEngine,
  Moment,
  Question,
  Script,
  ToEngine,
  Tree,
} from '../../../engine/messages.ts'
import type { Micros } from '../../../base/units.ts'
import type { Command } from '../../../kernel/command.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import type { ServerChoice } from '../../../features/rules/opened-server.ts'
import { mergeChronicle } from './merge.ts'
import { haltOf, nextStop } from '../time/next-stop.ts'
import { openPort, type Port } from './port.ts'
import { reuseUnchanged } from './reuse-unchanged.ts'
import { NO_RUN, useStore, type Change, update } from '../store.ts'
import { SILENCE_MS, Watchdog } from './watchdog.ts'
import { amended } from '../mode.ts'
import { awaitedPart, releaseOwner } from './filters.ts'

/** The page gives up on a run after this many engine failures without a frame between them. */
const MAX_DEATHS = 3

/** These questions report their progress, so silence means a dead engine. Others may take long without a word. */
const SEARCHES: ReadonlySet<Question['type']> = new Set(['jump', 'decision', 'until'])

/** A request that is answered by a frame, without the numbers that the client adds. */
type Request = ToEngine extends infer M ? (M extends { turn: number } ? Omit<M, 'run' | 'turn'> : never) : never

const withReusedParts = (before: Frame | null, frame: Frame): Frame => ({
  ...frame,
  world: reuseUnchanged(before?.world, frame.world),
  view: reuseUnchanged(before?.view, frame.view),
  ...(frame.opened && { opened: reuseUnchanged(before?.opened, frame.opened) }),
})

const withoutAside = () => amended(useStore.getState().mode, { aside: null })

/** A shared run becomes the user's own when they change it. */
function originAfterEdit() {
  const { origin } = useStore.getState()
  return origin === 'shared' ? 'page' : origin
}

/**
 * The page's end of the engine protocol. It numbers requests, drops outdated answers, and replaces a failed engine with
 * a new one that restores the run.
 */
export class EngineClient {
  #port: Port
  #asked = 0
  #answers = new Map<number, (answer: Answer) => void>()
  /** The latest question for an outline. In a large cluster it may take longer than the watchdog waits. */
  #outlining = 0
  #waiting = false
  /** The number of the last frame request. */
  #turn = 0
  /** Updates that arrived before their frame. They are applied together with it. */
  #told: Change = {}
  /** A command is pending, so the displayed moment does not include it yet. */
  #acting = false
  readonly #watchdog = new Watchdog(() => this.#died(`no answer for ${SILENCE_MS / 1000} s`))
  #deaths = 0
  #expectations: readonly Expectation[] = []
  #window: Record<string, number> = {}
  #choice: ServerChoice | undefined
  readonly #onFrame = new Set<(moment: Moment) => void>()

  constructor() {
    this.#port = this.#open()
  }

  /** Ends the engine, on a page that shows no run of its own. */
  close(): void {
    this.#port.close()
  }

  get window(): Record<string, number> {
    return this.#window
  }

  /** The expectations of the current scenario. */
  get expectations(): readonly Expectation[] {
    return this.#expectations
  }

  /** The number of the last frame request. */
  get turn(): number {
    return this.#turn
  }

  /** Whether a requested frame is still pending. */
  get waiting(): boolean {
    return this.#waiting
  }

  /** Whether a question is still unanswered. */
  get isAsked(): boolean {
    return this.#answers.size > 0
  }

  /** Whether the frame of a command is still pending. */
  get isActing(): boolean {
    return this.#acting
  }

  /** Opens a run at an instant. For a run that was shown before, `how` says how far its script and steps had come. */
  open(
    run: AnyRun,
    script: Script,
    expectations: readonly Expectation[],
    at: Micros,
    how: { fired?: readonly Fired[]; steps?: number; stopAtPart?: number; tree?: Tree } = {},
  ): void {
    releaseOwner()
    this.#expectations = expectations
    this.#window = {}
    // `enterLab` clears the run and sets the origin. Without it, the new run replaces one at the same address.
    const before = useStore.getState()
    const origin = before.run === null ? before.origin : 'setup'
    this.#change(
      { type: 'open', value: run, script, fired: [], expectations, at, ...how, window: this.#window },
      { ...NO_RUN, mode: withoutAside(), origin, run, script, fired: how.fired ?? [], tree: how.tree ?? NO_RUN.tree },
    )
  }

  /** Shows this frame until the run that was just opened has one. */
  keepPicture(frame: Frame | null): void {
    update({ frame })
  }

  /** Goes on as a free run with these commands. The picture stays until the next frame. */
  dropScript(run: AnyRun, { at, steps }: { at: Micros; steps?: number }, tree: Tree = NO_RUN.tree): void {
    this.#expectations = []
    const plan = { script: [], fired: [], expectations: [], tree }
    this.#change(
      { type: 'open', value: run, ...plan, at, ...(steps !== undefined && { steps }), window: this.#window },
      { run, ...plan, rewound: null, mode: withoutAside(), reached: at },
    )
  }

  /**
   * Requests the frame at an instant. Playback, unlike a jump, stops at a violation if the user chose so, and waits
   * before a part that a presenter triggers. Both stop at script part `part`, which defaults to the next lesson step.
   */
  show(at: Micros, jump = false, part?: number): void {
    const stopAtViolation = !jump && useStore.getState().stopAtViolation
    const wait = jump || part !== undefined ? undefined : awaitedPart()
    const stopAtPart = part ?? nextStop(useStore.getState(), jump)
    const stop = wait !== undefined ? { waitBefore: wait } : stopAtPart !== undefined ? { stopAtPart } : {}
    const end = Math.min(at, haltOf(useStore.getState(), jump))
    this.#send({ type: 'show', at: end, window: this.#window, stopAtViolation, ...stop })
  }

  /** Shows a moment that is known, to the step. */
  showMoment({ at, steps }: Moment): void {
    this.#send({ type: 'show', at, steps, window: this.#window })
  }

  /** Changes the visible part of long content, for the displayed frame or the pending one. */
  look(change: Record<string, number>): void {
    this.#window = Object.fromEntries(Object.entries({ ...this.#window, ...change }).filter(([, value]) => value >= 0))
    this.#send({ type: 'look', window: this.#window })
  }

  /** Opens a server in the displayed frame and all later ones. */
  choose(choice: ServerChoice | undefined): void {
    if (choice === this.#choice) return
    this.#choice = choice
    this.#port.post({ type: 'choose', choice })
    if (choice !== undefined && (this.#waiting || useStore.getState().frame !== null)) this.look({})
  }

  step(by: 1 | -1): void {
    this.#send({ type: 'step', by, window: this.#window })
  }

  /** Does something at a moment; whatever was known of the time after it is out of date. */
  command(command: Command<LabTypes>, at: Moment, also: readonly Command<LabTypes>[] = []): void {
    const place = this.#acting ? null : at
    this.#acting = true
    const { reached, tree } = useStore.getState()
    // Until the engine has answered, the cursor runs ahead of the moment at which it applies further commands.
    const keeps = place !== null && reached > at.at
    const rewound = { newestId: Math.max(0, ...tree.branches.map(({ id }) => id)), isBack: false }
    this.#change(
      { type: 'command', at: place, command, also, keeps, window: this.#window },
      { origin: originAfterEdit(), reached: place?.at ?? reached, ...(keeps && { rewound }) },
    )
  }

  /** Repeats a command of the run's owner at its exact moment. */
  repeat(command: Command<LabTypes>, at: Moment): void {
    this.#change({ type: 'command', at, command, window: this.#window }, { reached: at.at })
  }

  /** Replaces the commands from the instant `from` on, as one step of undo. */
  rewrite(commands: AnyRun['commands'], from: Micros, shown: { at: Micros; reached: Micros }): void {
    this.#change(
      { type: 'rewrite', commands, ...shown, window: this.#window },
      { origin: originAfterEdit(), reached: from },
    )
  }

  /** Takes back the last thing that was done, or does it again. */
  turnBack(what: 'undo' | 'redo'): void {
    this.#change({ type: what, window: this.#window }, { origin: originAfterEdit(), reached: 0 })
  }

  /** Switches to another branch. */
  switchTo(branch: number): void {
    const { rewound: was } = useStore.getState()
    const rewound = was !== null && branch > was.newestId ? { ...was, isBack: !was.isBack } : null
    this.#change({ type: 'switch', branch, window: this.#window }, { reached: 0, rewound })
  }

  prune(branch: number): void {
    this.#send({ type: 'prune', branch, window: this.#window })
  }

  restore(): void {
    this.#send({ type: 'restore', window: this.#window })
  }

  rename(branch: number | null, name: string): void {
    this.#send({ type: 'rename', branch, name, window: this.#window })
  }

  ask(question: Question): Promise<Answer> {
    const id = ++this.#asked
    if (question.type === 'outline') this.#outlining = id
    this.#port.post({ type: 'ask', run: useStore.getState().generation, id, question })
    this.#arm(SEARCHES.has(question.type))
    return new Promise((resolve) => this.#answers.set(id, resolve))
  }

  cancel(): void {
    for (const id of this.#answers.keys()) this.#port.post({ type: 'cancel', id })
  }

  /** Calls the listener for every frame of the current run. Returns an unsubscribe function. */
  onFrame(listener: (moment: Moment) => void): () => void {
    this.#onFrame.add(listener)
    return () => this.#onFrame.delete(listener)
  }

  #open(): Port {
    const port: Port = openPort({
      hear: (message) => port === this.#port && this.#hear(message),
      died: (why) => port === this.#port && this.#died(why),
      replaced: () => this.#dropQuestions('the program changed'),
    })
    return port
  }

  /** Sends a change of the run before it updates the store, so that a listener's question is about the changed run. */
  #change(request: Request, change: Change): void {
    this.#told = {}
    const generation = useStore.getState().generation + 1
    this.#send(request, generation)
    update({ ...change, generation, mode: amended(change.mode ?? useStore.getState().mode, { wrong: null }) })
  }

  #send(request: Request, run = useStore.getState().generation): void {
    this.#waiting = true
    this.#port.post({ ...request, run, turn: ++this.#turn })
    this.#arm()
  }

  #hear(message: FromEngine): void {
    this.#watchdog.rest()
    if (message.type === 'loading') {
      update({ loading: message.loading })
      this.#arm()
      return
    }
    const { generation, frame, reached } = useStore.getState()
    if (message.type === 'answer') {
      this.#answers.get(message.id)?.(message.answer)
      this.#answers.delete(message.id)
      this.#arm()
      return
    }
    if (message.run < generation) return this.#arm()
    switch (message.type) {
      case 'frame':
        this.#waiting = message.turn < this.#turn
        this.#acting = false
        this.#deaths = 0
        update({
          ...this.#told,
          frame: withReusedParts(frame, message),
          reached: Math.max(reached, message.moment.at, message.reached),
          progress: null,
        })
        this.#told = {}
        for (const listener of this.#onFrame) listener(message.moment)
        break
      case 'chronicle':
        this.#told = { ...this.#told, ...mergeChronicle({ ...useStore.getState(), ...this.#told }, message) }
        break
      case 'run':
        this.#told = { ...this.#told, run: message.value, fired: message.fired, tree: message.tree }
        break
      case 'progress':
        update({ progress: { at: message.at, target: message.target } })
        break
      case 'broken':
        this.#died(message.text)
        break
      case 'surveyed':
      case 'hunted':
      case 'searched':
      case 'studying':
      case 'studied':
      case 'tested':
      case 'marked':
      case 'comparing':
      case 'compared':
      case 'twins':
      case 'strode':
        break
    }
    this.#arm()
  }

  #dropQuestions(why: string): void {
    for (const resolve of this.#answers.values()) resolve({ type: 'error', text: why })
    this.#answers.clear()
  }

  /** Replaces a failed engine and restores the run at the last displayed moment. */
  #died(why: string): void {
    this.#watchdog.rest()
    this.#port.close()
    this.#dropQuestions(why)
    this.#told = {}
    const { run, script, fired, frame, notices, tree } = useStore.getState()
    this.#deaths++
    const last = this.#deaths >= MAX_DEATHS
    const at = this.#deaths === 1 ? (frame?.moment.at ?? 0) : 0
    const place = this.#deaths === 1 ? 'where it was' : 'at its start'
    const outcome = last || run === null ? 'The run could not be brought back.' : `The run is back ${place}.`
    const change = {
      playing: false,
      progress: null,
      loading: true,
      notices: { ...notices, bad: `The engine stopped: ${why}. ${outcome}` },
    }
    this.#port = this.#open()
    this.#port.post({ type: 'choose', choice: this.#choice })
    this.#waiting = false
    this.#acting = false
    if (last || run === null) {
      update({ ...change, generation: useStore.getState().generation + 1 })
      return
    }
    const expectations = this.#expectations
    this.#change({ type: 'open', value: run, script, fired, expectations, at, tree, window: this.#window }, change)
  }

  /** Starts the watchdog if an answer is pending. Loading code has no time limit. */
  #arm(isSearch = false): void {
    const isAsked = [...this.#answers.keys()].some((id) => id !== this.#outlining)
    if (!useStore.getState().loading && (isSearch || this.#waiting || isAsked)) this.#watchdog.expect()
  }
}
