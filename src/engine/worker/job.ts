import type { AnyLab, LabLoaders } from '../../features/definition/definition.ts'
import type { Dot } from '../../features/survey/survey.ts'
import { must } from '../../base/assert.ts'
import type { Comparer } from '../compare/comparer.ts'
import type { FromEngine, JobMessage } from '../messages.ts'

/** Background work that is independent of the displayed run. */
export interface Job {
  /** Does one slice of work, so that the host stays responsive. Returns true when finished. */
  goOn(): boolean
  /** Asks it to end with its next slice. */
  cancel?(): void
  /** Set by comparison jobs, to answer queries afterwards. */
  readonly comparer?: Comparer
}

/** What the session lends to a job. */
export interface Host {
  labs: LabLoaders
  /** In microseconds. */
  clock: () => number
  post: (message: FromEngine) => void
}

type Begin<Type = JobMessage['type']> = (message: JobMessage & { type: Type }, host: Host) => Promise<Job>

/** Starts a job. Rejects if there is no such lab. */
export function beginJob(message: JobMessage, host: Host): Promise<Job> {
  const begin = JOBS[message.type] as Begin
  return begin(message, host)
}

/** Steps per compared run between checks for incoming messages. */
const STRETCH = 200

const JOBS: { [Type in JobMessage['type']]: Begin<Type> } = {
  /** Plays one seed per slice. */
  async survey({ run, job, from, to }, { labs, post }) {
    const [lab, { surveyPlayer }] = await Promise.all([loadLab(labs, job.run.lab), import('../survey/play.ts')])
    const play = await surveyPlayer(lab, job)
    const dots: Dot[] = []
    let next = from
    return {
      goOn() {
        dots.push(play(next++))
        if (next >= to) post({ type: 'surveyed', run, dots })
        return next >= to
      },
    }
  },
  async search({ run, job }, { labs, clock, post }) {
    const [lab, { searchInSlices }] = await Promise.all([loadLab(labs, job.run.lab), import('../search/searching.ts')])
    return await searchInSlices(lab, job, clock, (news) => post({ type: 'searched', run, news }))
  },
  /** Keeps both runs for later queries. */
  async compare({ run, job }, { labs, post }) {
    const name = job.sides[0].value.lab
    const [lab, { Comparer }] = await Promise.all([loadLab(labs, name), import('../compare/comparer.ts')])
    const comparer = new Comparer(lab, job)
    return {
      comparer,
      goOn() {
        const comparison = comparer.goOn(STRETCH)
        if (comparison === null) post({ type: 'comparing', run, at: comparer.at, until: job.until })
        else post({ type: 'compared', run, comparison })
        return comparison !== null
      },
    }
  },
  async hunt({ run, huntTarget, task }, { labs, post }) {
    const [lab, { beginHunt }] = await Promise.all([loadLab(labs, huntTarget.lab), import('../search/hunting.ts')])
    const hunt = await beginHunt(lab, huntTarget, task)
    return stepByStep(hunt, { onEnd: (answer) => post({ type: 'hunted', run, answer }) })
  },
  /** An invalid request is reported as refused; any other error is a bug and is thrown. */
  async study({ run, lab, name, request }, { labs, clock, post }) {
    const { studies } = await loadLab(labs, lab)
    const begin = await must(studies?.[name], `a study called ${name}`)()
    const study = stepByStep(begin(request as never, clock), {
      onStep: (progress) => post({ type: 'studying', run, progress }),
      onEnd: (value) => post({ type: 'studied', run, outcome: { ok: true, value } }),
    })
    return {
      goOn() {
        try {
          return study.goOn()
        } catch (error) {
          if (!(error instanceof RangeError)) throw error
          post({ type: 'studied', run, outcome: { ok: false, error: error.message } })
          return true
        }
      },
    }
  },
  async test({ run, lab, code, exercise }, { labs, post }) {
    const [open, { beginTests }] = await Promise.all([loadLab(labs, lab), import('../search/exercise-tests.ts')])
    return stepByStep(await beginTests(open, exercise, code), {
      onStep: (news) => post({ type: 'tested', run, news }),
      onEnd: () => post({ type: 'tested', run, news: { type: 'over' } }),
    })
  },
  async mark({ run, job }, { labs, post }) {
    const { beginMarking } = await import('../search/mark-answer.ts')
    return stepByStep(await beginMarking(labs, job), { onStep: (news) => post({ type: 'marked', run, news }) })
  },
  async whatIf({ run, job }, { labs, post }) {
    const name = 'run' in job ? job.run.lab : job.sides[0].value.lab
    const [lab, { beginWhatIf }] = await Promise.all([loadLab(labs, name), import('../what-if/what-if.ts')])
    return stepByStep(await beginWhatIf(lab, job), {
      onStep(news) {
        if (typeof news !== 'number') post({ type: 'twins', run, news })
      },
      onEnd: () => post({ type: 'twins', run, news: { type: 'done' } }),
    })
  },
}

/** A job that takes one step of a generator per slice. */
const stepByStep = <Step, End>(
  steps: Iterator<Step, End>,
  { onStep, onEnd }: { onStep?: (value: Step) => void; onEnd?: (result: End) => void },
): Job => ({
  goOn() {
    const step = steps.next()
    if (step.done === true) onEnd?.(step.value)
    else onStep?.(step.value)
    return step.done === true
  },
})

const loadLab = (labs: LabLoaders, name: string): Promise<AnyLab> => must(labs[name], `a lab called ${name}`)()
