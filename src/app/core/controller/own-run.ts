import type { Micros } from '../../../base/units.ts'
import type { AnyRun, Expectation, Fired, Frame, Moment, Script, Tree } from '../../../engine/messages.ts'
import type { ServerChoice } from '../../../features/rules/opened-server.ts'
import type { Command } from '../../../kernel/command.ts'
import type { TimedCommand } from '../../../kernel/run.ts'
import type { LabTypes } from '../../../kernel/types.ts'
import { newId } from '../../../storage/new-id.ts'
import type { Identity } from '../keep/kept-runs.ts'
import { amended } from '../mode.ts'
import type { PageState } from '../state.ts'
import { type Change, NO_RUN, type PageStore } from '../store.ts'
import { haltOf, nextStop } from '../time/next-stop.ts'
import { EngineClient, type Opening, type Request, type ShownRun } from '../worker/engine-client.ts'
import { awaitedPart, releaseOwner } from '../worker/filters.ts'
import type { Host } from './host.ts'

/** The page gives up on a run after this many engine failures without a frame between them. */
const MAX_DEATHS = 3

/** More steps than any run has. A moment with this many shows all steps of its instant. */
const ALL_STEPS = 1e12

interface How extends Omit<Opening, 'at'> {
  /** For a run that was shown before: which one it is, and how far its script had come. */
  identity?: Identity | undefined
  fired?: readonly Fired[]
  /** What changes with the run, such as the mode. Made beforehand, it would be saved with the run that is replaced. */
  change?: Change
}

/** The commands that have gone to the engine since the last frame. */
interface Unanswered {
  /** The moment of the first. The others follow it at once. */
  at: Moment
  /** How far the run had been played before. */
  reached: Micros
  commands: readonly Pick<TimedCommand<LabTypes>, 'command' | 'joined'>[]
}

/** The engine of the page's own run. It writes each frame to the store, and restores the run if the engine fails. */
export class OwnRun extends EngineClient {
  /** Each is called just before `open` replaces a run at the same address. */
  readonly beforeRestart = new Set<() => void>()
  readonly #get: () => PageState
  readonly #update: PageStore['update']
  readonly #onFrame = new Set<(moment: Moment) => void>()
  #identity: Identity = { id: newId() }
  #expectations: readonly Expectation[] = []
  #unanswered: Unanswered | null = null
  #restartsAt: Moment | null = null
  #deaths = 0
  #choice: ServerChoice | undefined

  constructor(host: Host, { use, update }: PageStore) {
    super(host, {
      shown: (shown, tree) => this.#show(shown, tree),
      failed: (why) => this.#recover(why),
      busy: update,
    })
    this.#get = use.getState
    this.#update = update
  }

  /** Under which the run on screen is stored. It changes only in `open`, together with the run. */
  get identity(): Identity {
    return this.#identity
  }

  /** The expectations of the current scenario. */
  get expectations(): readonly Expectation[] {
    return this.#expectations
  }

  /** Null unless the frame of a command is pending. The store does not have these commands yet. */
  get unanswered(): Unanswered | null {
    return this.#unanswered
  }

  /** Where a restart in place opens. Null unless its first frame is pending. */
  get restartsAt(): Moment | null {
    return this.#get().run === null ? null : this.#restartsAt
  }

  /** Opens a run at an instant. Without an `identity`, it is a new run. */
  open(run: AnyRun, script: Script, expected: readonly Expectation[], at: Micros, how: How = {}): void {
    const { fired = [], identity = { id: newId() }, change, ...opening } = how
    // `enter` clears the run and sets the origin. Without it, the new run replaces one at the same address.
    const isRestart = this.#get().run !== null
    if (isRestart) for (const listener of this.beforeRestart) listener()
    releaseOwner()
    this.#identity = identity
    this.#expectations = expected
    this.#unanswered = null
    this.#restartsAt = isRestart && how.stopAtPart === undefined ? { at, steps: how.steps ?? ALL_STEPS } : null
    this.window = {}
    this.load({ run, script, fired, expected }, { at, ...opening })
    const origin = isRestart ? 'setup' : this.#get().origin
    const mode = this.#withoutAside(change?.mode)
    this.#changed({ ...NO_RUN, ...change, mode, origin, run, script, fired, tree: how.tree ?? NO_RUN.tree })
  }

  /** Shows this frame until the run that was just opened has one. */
  keepPicture(frame: Frame | null): void {
    this.#update({ frame })
  }

  /** Goes on as a free run with these commands. The picture stays until the next frame. */
  dropScript(run: AnyRun, { at, steps }: { at: Micros; steps?: number }, tree: Tree = NO_RUN.tree): void {
    const free = { run, script: [], fired: [] }
    this.#expectations = []
    this.#unanswered = null
    this.load({ ...free, expected: [] }, { at, ...(steps !== undefined && { steps }), tree })
    this.#changed({ ...free, expectations: [], tree, rewound: null, mode: this.#withoutAside(), reached: at })
  }

  /**
   * Requests the frame at an instant. Playback, unlike a jump, stops at a violation if the user chose so, and waits
   * before a part that a presenter triggers. Both stop at script part `part`, which defaults to the next lesson step.
   */
  show(at: Micros, jump = false, part?: number): void {
    const state = this.#get()
    const stopAtViolation = !jump && state.stopAtViolation
    const wait = jump || part !== undefined ? undefined : awaitedPart()
    const stopAtPart = part ?? nextStop(state, jump)
    const stop = wait !== undefined ? { waitBefore: wait } : stopAtPart !== undefined ? { stopAtPart } : {}
    this.request({ type: 'show', at: Math.min(at, haltOf(state, jump)), stopAtViolation, ...stop })
  }

  /** Shows a moment that is known, to the step. */
  showMoment({ at, steps }: Moment): void {
    this.request({ type: 'show', at, steps })
  }

  /** Changes the visible part of long content, for the displayed frame or the pending one. */
  look(change: Record<string, number>): void {
    this.window = Object.fromEntries(Object.entries({ ...this.window, ...change }).filter(([, value]) => value >= 0))
    this.request({ type: 'look' })
  }

  /** Opens a server in the displayed frame and all later ones. */
  choose(choice: ServerChoice | undefined): void {
    if (choice === this.#choice) return
    this.#choice = choice
    this.start().post({ type: 'choose', choice })
    if (choice !== undefined && (this.waiting || this.#get().frame !== null)) this.look({})
  }

  /** Does something at a moment; whatever was known of the time after it is out of date. */
  command(command: Command<LabTypes>, at: Moment, also: readonly Command<LabTypes>[] = []): void {
    const { reached, tree } = this.#get()
    const place = this.#unanswered === null ? at : null
    const before = this.#unanswered ?? { at, reached, commands: [] }
    const joined = also.map((next) => ({ command: next, joined: true }))
    this.#unanswered = { ...before, commands: [...before.commands, { command }, ...joined] }
    // Until the engine has answered, the cursor runs ahead of the moment at which it applies further commands.
    const keeps = place !== null && reached > at.at
    const rewound = { newestId: Math.max(0, ...tree.branches.map(({ id }) => id)), isBack: false }
    this.#edit(
      { type: 'command', at: place, command, also, keeps },
      { reached: place?.at ?? reached, ...(keeps && { rewound }) },
    )
  }

  /** Repeats a command of the run's owner at its exact moment. */
  repeat(command: Command<LabTypes>, at: Moment): void {
    this.change({ type: 'command', at, command })
    this.#changed({ reached: at.at })
  }

  /** Replaces the commands from the instant `from` on, as one step of undo. */
  rewrite(commands: AnyRun['commands'], from: Micros, shown: { at: Micros; reached: Micros }): void {
    this.#edit({ type: 'rewrite', commands, ...shown }, { reached: from })
  }

  /** Takes back the last thing that was done, or does it again. */
  turnBack(what: 'undo' | 'redo'): void {
    this.#edit({ type: what }, { reached: 0 })
  }

  /** Switches to another branch. */
  switchTo(branch: number): void {
    const { rewound: was } = this.#get()
    const rewound = was !== null && branch > was.newestId ? { ...was, isBack: !was.isBack } : null
    this.change({ type: 'switch', branch })
    this.#changed({ reached: 0, rewound })
  }

  /** Calls the listener for every frame of the current run. Returns an unsubscribe function. */
  onFrame(listener: (moment: Moment) => void): () => void {
    this.#onFrame.add(listener)
    return () => this.#onFrame.delete(listener)
  }

  #withoutAside(mode = this.#get().mode) {
    return amended(mode, { aside: null })
  }

  /** A shared run becomes the user's own when they change it. */
  #edit(request: Request, change: Change): void {
    const { origin } = this.#get()
    this.change(request)
    this.#changed({ ...change, origin: origin === 'shared' ? 'page' : origin })
  }

  /** Call it after the engine has been told, so that a listener's question is about the changed run. */
  #changed(change: Change): void {
    const mode = amended(change.mode ?? this.#get().mode, { wrong: null })
    this.#update({ ...change, generation: this.generation, mode })
  }

  #show(report: ShownRun & { frame: Frame }, tree: Tree | undefined): void {
    const { script: _, expected: __, ...shown } = report
    const { moment, reached } = shown.frame
    this.#unanswered = null
    this.#restartsAt = null
    this.#deaths = 0
    this.#update({
      ...shown,
      ...(tree && { tree }),
      reached: Math.max(this.#get().reached, moment.at, reached),
      progress: null,
    })
    for (const listener of this.#onFrame) listener(moment)
  }

  /** Starts another engine, and restores the run at the last displayed moment. */
  #recover(why: string): void {
    const { run, script, fired, frame, notices, tree } = this.#get()
    const isFirst = ++this.#deaths === 1
    const isLost = this.#deaths >= MAX_DEATHS || run === null
    const place = isFirst ? 'where it was' : 'at its start'
    const outcome = isLost ? 'The run could not be brought back.' : `The run is back ${place}.`
    const at = isFirst ? (frame?.moment.at ?? 0) : 0
    this.#unanswered = null
    this.#restartsAt = null
    this.start().post({ type: 'choose', choice: this.#choice })
    if (!isLost) this.load({ run, script, fired, expected: this.#expectations }, { at, tree })
    const bad = `The engine stopped: ${why}. ${outcome}`
    this.#changed({ playing: false, progress: null, loading: true, notices: { ...notices, bad } })
  }
}
