import { replayBranch } from '../compare/branch-replay.ts'
import type { LabLoaders, Window } from '../../features/definition/definition.ts'
import { pageRecorders } from '../timeline/recorders.ts'
import { answerPlain } from './answers.ts'
import { change, type Change } from '../timeline/change.ts'
import { brokenBy } from './broken.ts'
import type { Comparer } from '../compare/comparer.ts'
import type { Answer, FromEngine, JobMessage, Question, ToEngine, ToldStep, TrialJob } from '../messages.ts'
import { goOn, recallTask, showTask, stopOf, type Task } from './task.ts'
import {
  beginJob,
  type Finder,
  type FoundQuestion,
  loadFinder,
  loadOpener,
  loadReplay,
  loadSearch,
  loadTrials,
  tellStep,
} from './on-demand.ts'
import { type Stop, FrameSender } from './frame-sender.ts'
import type { ServerChoice } from '../../features/rules/opened-server.ts'
import type { ServerOpener } from '../rules/server-opener.ts'
import type { TrialStream } from '../what-if/trial-stream.ts'
import { Timeline } from '../timeline/timeline.ts'
import { readCondition } from '../../features/conditions/condition-names.ts'

/** Steps between checks of the clock and the inbox. */
const SLICE = 500

/**
 * An engine behind one message channel. It handles messages in order and skips all but the last of several `show`
 * requests. It works in slices, so that its host (worker, page or test) controls scheduling.
 */
export class Session {
  readonly #labs: LabLoaders
  readonly #post: (message: FromEngine) => void
  readonly #sender: FrameSender
  readonly #clock: () => number
  readonly #inbox: ToEngine[] = []
  #timeline: Timeline | null = null
  #run = 0
  #turn = 0
  #task: Task | null = null
  /** Interval queries being replayed. They alternate with the current task. */
  #replays: { id: number; goOn(steps: number): Answer | null }[] = []
  #replayIsNext = false
  #opening = false
  /** The most recent comparison. */
  #comparer: Comparer | null = null
  #choice: ServerChoice | undefined
  #opener: ServerOpener | null = null
  /** Each lab's code for the questions that are asked often, so that only the first of a type waits for it. */
  readonly #finders = new Map<string, Finder>()
  #trials: TrialStream | null = null

  /** @param clock The host's clock, in microseconds. Only jobs use it, to time their own work. */
  constructor(labs: LabLoaders, post: (message: FromEngine) => void, clock: () => number = () => 0) {
    this.#labs = labs
    this.#post = post
    this.#sender = new FrameSender(post)
    this.#clock = clock
  }

  receive(message: ToEngine): void {
    this.#inbox.push(message)
  }

  /** Whether there is work to do. False while a lab is loading; `ready` signals the end of that. */
  get busy(): boolean {
    return !this.#opening && (this.#inbox.length > 0 || this.#task !== null || this.#replays.length > 0)
  }

  /** Called when code has loaded and work can continue. */
  ready: () => void = () => {}

  /** Does one slice of work. */
  work(): void {
    try {
      if (this.#loadsOpener()) return
      const message = this.#inbox.shift()
      if (message !== undefined) this.#take(message)
      else if (this.#task !== null && !(this.#replayIsNext && this.#replays.length > 0)) this.#goOn(this.#task)
      else this.#replayOn()
    } catch (error) {
      this.#break(error)
    }
  }

  /** Begins to load the rules of a chosen server if they are missing, so that no frame goes without them. */
  #loadsOpener(): boolean {
    const timeline = this.#timeline
    if (timeline === null || this.#choice === undefined || this.#opener?.timeline === timeline) return false
    this.#await(loadOpener(timeline), (opener) => (this.#opener = opener))
    return true
  }

  /** Replays one slice of the oldest interval query. */
  #replayOn(): void {
    this.#replayIsNext = false
    const [first] = this.#replays
    const answer = first?.goOn(SLICE) ?? null
    if (first === undefined || answer === null) return
    this.#replays.shift()
    this.#answer(first.id, answer)
  }

  /** Switches to a new run number and fails the pending interval queries. */
  #nowRuns(run: number): void {
    if (run === this.#run) return
    this.#run = run
    for (const { id } of this.#replays.splice(0)) this.#answer(id, { type: 'error', text: 'the run has changed' })
  }

  #take(message: ToEngine): void {
    if ('turn' in message) this.#turn = message.turn
    if (message.type === 'cancel') this.#cancel(message.id)
    else if (message.type === 'choose') this.#choice = message.choice
    else if (message.type === 'open') this.#open(message)
    else if (message.type === 'stride') {
      const { run, from, by } = message
      this.#post({ type: 'strode', run, by, stride: this.#comparer?.stride(from, by) ?? null })
    } else if (message.type === 'ask' || 'turn' in message) {
      if (this.#timeline !== null && message.run >= this.#run) this.#takeOf(this.#timeline, message)
    } else this.#beginJob(message)
  }

  #takeOf(timeline: Timeline, message: OfRun): void {
    this.#nowRuns(message.run)
    switch (message.type) {
      case 'ask':
        this.#ask(timeline, message.id, message.question)
        return
      case 'show':
        if (this.#inbox.some((later) => later.type === 'show')) return
        this.#interrupt()
        this.#task = showTask(message)
        return
      case 'look':
        if (this.#task === null || this.#task.type === 'job') this.#show(timeline, message.window)
        else this.#task = { ...this.#task, window: message.window }
        return
      case 'step':
        this.#interrupt()
        if (message.by === 1) timeline.stepForward()
        else timeline.stepBack()
        this.#await(tellStep(timeline), (stepped) => this.#show(timeline, message.window, stepped && { stepped }))
        return
      default:
        this.#change(timeline, message)
    }
  }

  #change(timeline: Timeline, message: Change): void {
    if (!['prune', 'restore', 'rename'].includes(message.type)) this.#interrupt()
    this.#sender.commandsChanged()
    const back = change(timeline, message)
    if (back === null) this.#show(timeline, message.window)
    else this.#task = recallTask(timeline, back, message.window)
  }

  #open(message: Extract<ToEngine, { type: 'open' }>): void {
    const { value, script, fired, expectations, tree } = message
    this.#interrupt()
    this.#nowRuns(message.run)
    this.#timeline = null
    this.#opener = null
    this.#trials = null
    const load = this.#labs[value.lab]
    if (load === undefined) {
      this.#post({ type: 'broken', run: this.#run, text: `there is no lab called ${value.lab}`, at: 0 })
      return
    }
    this.#await(load(), (lab) => {
      const rest = { recorders: pageRecorders, metrics: true, overview: true, ...(tree && { tree }) }
      this.#timeline = new Timeline(lab, value, { script, fired, expectations, ...rest })
      this.#sender.startAgain()
      this.#task = showTask(message)
    })
  }

  #beginJob(message: JobMessage): void {
    this.#await(beginJob(message, { labs: this.#labs, clock: this.#clock, post: this.#post }), (job) => {
      this.#comparer = job.comparer ?? null
      this.#task = { type: 'job', job }
    })
  }

  /** Suspends message processing until the promise has settled and `use` has run. */
  #await<T>(coming: Promise<T>, use: (value: T) => void): void {
    this.#opening = true
    this.#post({ type: 'loading', loading: true })
    coming
      .finally(() => this.#post({ type: 'loading', loading: false }))
      .then(use)
      .catch((error: unknown) => this.#break(error))
      .finally(() => {
        this.#opening = false
        this.ready()
      })
  }

  #ask(timeline: Timeline, id: number, question: Question): void {
    switch (question.type) {
      case 'lanes':
      case 'stretch':
      case 'metrics':
      case 'move':
        this.#askFinder(timeline, id, question)
        return
      case 'trials':
        this.#askTrials(timeline, id, question.job)
        return
      case 'cuts':
      case 'result':
      case 'outline':
      case 'outcomes':
      case 'summary':
      case 'test':
        this.#await(loadReplay(timeline, question), (next) => this.#replays.push({ id, goOn: next }))
        return
      case 'branch': {
        const branch = timeline.branches.tree.branches.find((one) => one.id === question.id)
        if (branch === undefined) this.#answer(id, { type: 'error', text: 'there is no such branch' })
        else this.#replays.push({ id, goOn: replayBranch(timeline.lab, timeline.run(), branch, question.from) })
        return
      }
      case 'jump':
      case 'decision':
        this.#interrupt()
        this.#await(loadSearch(timeline, question), (search) => {
          this.#task = { type: 'jump', id, search, window: question.window }
        })
        return
      case 'holds':
      case 'until':
        this.#askCondition(timeline, id, question)
        return
      default: {
        const answer = answerPlain(timeline, question)
        if ('then' in answer) this.#await(answer, (found) => this.#answer(id, found))
        else this.#answer(id, answer)
      }
    }
  }

  #askFinder(timeline: Timeline, id: number, question: FoundQuestion): void {
    const key = `${timeline.lab.id} ${question.type}`
    const begin = (finder: Finder) => {
      this.#finders.set(key, finder)
      this.#replays.push({ id, goOn: finder(timeline, question) })
    }
    const known = this.#finders.get(key)
    if (known === undefined) this.#await(loadFinder(timeline.lab, question.type), begin)
    else begin(known)
  }

  #askTrials(timeline: Timeline, id: number, job: TrialJob | undefined): void {
    const proceed = (trials: TrialStream) => {
      this.#trials = trials
      this.#replays.push({ id, goOn: trials })
    }
    if (job !== undefined) this.#await(loadTrials(timeline, job), proceed)
    else if (this.#trials !== null) proceed(this.#trials)
    else this.#answer(id, { type: 'error', text: 'the run has changed' })
  }

  #askCondition(timeline: Timeline, id: number, question: Extract<Question, { type: 'holds' | 'until' }>): void {
    const read = readCondition(question.condition, timeline.known())
    if (!read.ok) this.#answer(id, { type: 'error', text: read.error })
    else if (question.type === 'holds') this.#answer(id, { type: 'holds', holds: timeline.holds(read.value) })
    else {
      this.#interrupt()
      const { window } = question
      this.#task = { type: 'until', id, condition: read.value, end: timeline.moment.at + question.limit, window }
    }
  }

  #goOn(task: Task): void {
    this.#replayIsNext = true
    if (task.type === 'job') {
      if (task.job.goOn()) this.#task = null
      return
    }
    const timeline = this.#timeline
    if (timeline === null) {
      this.#task = null
      return
    }
    if (task.type === 'jump') {
      this.#jumpOn(timeline, task)
      return
    }
    if (!goOn(timeline, task, SLICE)) {
      const target = task.type === 'show' ? task.at : task.end
      this.#post({ type: 'progress', run: this.#run, at: timeline.moment.at, target })
      return
    }
    this.#task = null
    this.#show(timeline, task.window, task.type === 'show' ? stopOf(timeline, task) : {})
    if (task.type === 'until') {
      this.#answer(task.id, { type: 'until', found: timeline.holds(task.condition), at: timeline.moment.at })
    }
  }

  #jumpOn(timeline: Timeline, { id, search, window }: Extract<Task, { type: 'jump' }>): void {
    const found = search.goOn(SLICE)
    if (found === null) {
      this.#post({ type: 'progress', run: this.#run, at: search.at, target: search.target })
      return
    }
    this.#task = null
    const arrive = (stepped?: ToldStep) => {
      // The rule that decided is for single steps. Here the phases have its place.
      this.#show(timeline, window, stepped && { stepped: { ...stepped, hint: '' } })
      const { process } = search
      this.#answer(id, { type: 'jump', found, at: timeline.moment.at, ...(process && { process }) })
    }
    if (found && search.isTold === true) this.#await(tellStep(timeline), arrive)
    else arrive()
  }

  #show(timeline: Timeline, window: Window, stop: Stop = {}): void {
    const opened = this.#choice && this.#opener?.open(this.#choice, this.#run)
    this.#sender.show(timeline, { run: this.#run, turn: this.#turn }, window, opened ? { ...stop, opened } : stop)
  }

  #answer(id: number, answer: Answer): void {
    this.#post({ type: 'answer', id, answer })
  }

  /** Cancels the current task. A running search is answered with an error. */
  #interrupt(): void {
    if (this.#task?.type === 'jump') this.#task.search.end?.()
    if (this.#task?.type === 'until' || this.#task?.type === 'jump')
      this.#answer(this.#task.id, { type: 'error', text: 'stopped: something else was asked' })
    this.#task = null
  }

  #cancel(id: number): void {
    const task = this.#task
    if (task?.type === 'job') task.job.cancel?.()
    if ((task?.type !== 'until' && task?.type !== 'jump') || task.id !== id) return
    this.#interrupt()
    if (this.#timeline !== null) this.#show(this.#timeline, task.window)
  }

  #break(error: unknown): void {
    const at = this.#timeline?.moment.at ?? 0
    this.#task = null
    this.#timeline = null
    this.#post(brokenBy(error, this.#run, at))
  }
}

/** Messages about the displayed run. */
type OfRun = Exclude<ToEngine, JobMessage | { type: 'open' | 'cancel' | 'choose' | 'stride' }>
