import { memo, useEffect, useMemo, useSyncExternalStore } from 'react'
import { type LabProps, Tool } from '../../../../ui/index.ts'
import type { WorkbenchConfig } from '../../protocol/config.ts'
import type { Exchange, WorkbenchView } from '../../view-model/view-types.ts'
import { useBench } from '../bench-store.ts'
import { focusOf } from '../cluster/focus.ts'
import { failedLines } from '../editor/failed-lines.ts'
import type { Mark } from '../editor/mark-handler.ts'
import { ProgramEditor } from '../editor/ProgramEditor.tsx'
import { problemsOf } from '../editor/use-problems.ts'
import { addExercise, overwrite, startTests, usePrograms, write } from '../program-store.ts'
import { failureOf, notesOn } from './first-steps.ts'
import { Hint, Task } from './Task.tsx'
import { TestList } from './TestList.tsx'
import { useWorkspace, type Workspace } from './use-workspace.ts'
import { scoreOf, verdictOf } from './verdict.ts'
import './bench.css'

/** The exercise, the program that all servers run, and its tests. */
export function Bench({ view, world, programs }: LabProps<WorkbenchView>) {
  const { exercise, code } = world.config as WorkbenchConfig
  // A program may ignore the replies of other servers.
  const [warning = null] = view.servers.flatMap(({ id, unhandled }) =>
    unhandled.filter((type) => !type.endsWith('_ok')).map((type) => `${id} has no handler for ${type}`),
  )
  const isReplay = useBench(({ replay }) => replay?.code === code && Boolean(replay.failure))
  const { exchange } = focusOf(view, null, isReplay)
  useSimplestRun(code, exchange)
  const handled = isReplay && exchange ? handledText(exchange, view.servers.length) : null
  const showsCrash = useBench((bench) => bench.showsCrash)
  const handler = exchange?.request.split(' ')[0] ?? ''
  const hasRepeated = view.clients.some(({ exchanges }) => exchanges.filter(({ reply }) => reply === '1').length > 1)
  const marks = useMemo(
    () => (handled === null ? notesOn(code, showsCrash, hasRepeated) : [{ handler, note: handled }]),
    [handler, handled, code, showsCrash, hasRepeated],
  )
  return <Card {...{ exercise, code, programs, warning, marks }} />
}

const handledText = ({ request, server, verdict }: Exchange, servers: number): string =>
  servers === 1 ? `${request} arrives here` : `${server} ${verdict === 'ok' ? 'handled' : 'gets'} ${request} here`

/** The first exercise's single request is judged as it plays. */
function useSimplestRun(code: string, exchange: Exchange | undefined): void {
  const { replay, tools } = useBench()
  const failure = failureOf(exchange, tools?.violations()[0]?.text)
  useEffect(() => {
    if (replay?.isSimplest && replay.code === code && replay.failure !== failure && tools?.hasActed() === false)
      useBench.setState({ replay: { ...replay, failure } })
  }, [replay, tools, code, failure])
}

interface CardProps extends Pick<WorkbenchConfig, 'exercise' | 'code'> {
  programs: LabProps<WorkbenchView>['programs']
  warning: string | null
  marks: readonly Mark[]
}

/** It has plain props, so that it does not render with every frame. */
const Card = memo(function Card(props: CardProps) {
  const workspace = useWorkspace(props, props.programs)
  return workspace === null ? <div className="bench" /> : <Desk {...props} workspace={workspace} />
})

const EDITED = {
  text: 'The program has changed.',
  hint: 'Run the tests again. Does the same run pass now?',
  why: 'The servers keep the old program until you run the tests. Then the run that failed is repeated with the same requests and faults, so only your edit can change the result.',
  control: 'run-tests',
}
const NONE: readonly never[] = []
/** The editor marks them all. */
const MAX_PROBLEMS = 3

function Desk({ workspace, warning, marks }: CardProps & { workspace: Workspace }) {
  const { tools, exercise, text, running, problems, tests, isTheirs, ran } = workspace
  const { title } = exercise
  useOpenedFile(workspace)
  useVerdict(workspace)
  const violations = useSyncExternalStore(tools.subscribe, tools.violations)
  const failed = useMemo(
    () => failedLines(text, running === text ? violations : NONE, tests),
    [text, running, violations, tests],
  )
  const restore = () => write(title, { text: usePrograms.getState().drafts[title]?.text ?? '', ran })
  const run = () => void workspace.run('here')
  const marked = problems.length > 0 ? problems : failed
  return (
    <section className="bench" aria-label="Exercise" data-theme="night" data-short={isShort(exercise) || undefined}>
      <Task exercise={exercise} tools={tools} />
      <div className="bench-code">
        {isTheirs && (
          <p className="bench-note">
            This program came with the run.{' '}
            <button type="button" className="link-button" onClick={restore}>
              Back to what you wrote
            </button>
          </p>
        )}
        <ProgramEditor
          key={title}
          id={title}
          text={text}
          problems={marked}
          marks={running === text ? marks : NONE}
          onChange={workspace.edit}
          onRun={run}
        />
        <ul className="plain-list bench-problems" aria-live="polite">
          {marked.slice(0, MAX_PROBLEMS).map((one) => (
            <li key={`${one.from} ${one.text}`}>{`Line ${one.line}: ${one.text}`}</li>
          ))}
          {warning !== null && running === text && <li>{warning}</li>}
        </ul>
        <Hint exercise={exercise} />
        <Tool className="button primary bench-run" disabled={workspace.refusal} onClick={run}>
          Run tests
        </Tool>
      </div>
      <TestList workspace={workspace} />
    </section>
  )
}

/** Hands the result to the caption, which is outside the stage. */
function useVerdict({ text, running, tests, replay }: Workspace): void {
  const isEdited = text !== running && replay !== null && replay.failure !== null
  useEffect(() => {
    const own = tests?.code === running ? tests : null
    const isSolved = own !== null && scoreOf(own).tone === 'good'
    useBench.setState({ verdict: isEdited ? EDITED : verdictOf(own, replay), isSolved, isEdited })
  }, [tests, replay, running, isEdited])
}

/** A short program is set in large type, with its tests below it. */
const isShort = ({ starter, tests }: Workspace['exercise']): boolean =>
  tests.length <= 3 && starter.trim().split('\n').length <= 11

/** Stores and tests a program that was opened from a file. It is already running. */
function useOpenedFile({ tools, exercise: current, running }: Workspace): void {
  const opened = useSyncExternalStore(tools.subscribe, tools.opened)
  useEffect(() => {
    if (opened === null || taken === opened) return
    taken = opened
    const { code, follows } = opened
    const exercise = opened.exercise === undefined ? current : addExercise(opened.exercise)
    // Opening an exercise again keeps the work on it.
    const isStarter = opened.exercise !== undefined && follows === undefined
    const text = isStarter ? (usePrograms.getState().drafts[exercise.title]?.text ?? code) : code
    const store = follows !== undefined && opened.exercise === undefined ? write : overwrite
    store(exercise.title, { text, ran: [code, running] })
    if (code === exercise.starter) return
    void problemsOf(code).then((problems) => problems.length === 0 && startTests(tools, exercise, code))
  }, [opened, tools, current, running])
}
let taken: object | null = null
